import { type ChildProcess, fork } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import { loaderFlags } from '../host/plug-n-play.js';
import { STOP_MAX_MS } from '../host/stop-limit.js';
import { checkOptions } from './check-options.js';
import { bundledMessage, type Launch, type Ready, type Report } from './messages.js';
import { NodeError } from './node-error.js';
import type { NodeOptions } from './options.js';

/** A running member of the cluster. Like a server, it keeps the application alive until closed. */
export interface EmbeddedNode {
  readonly id: string;
  /** The HOST:PORT at which clients reach this node. */
  readonly address: string;
  /** This node and those in `peers` or `join`, in the form that `connect` takes. */
  readonly endpoints: string;
  /** The id of the node's process. */
  readonly pid: number;
  /**
   * Resolves once the node has released its port and its data directory: with the error that
   * stopped it, or with undefined after an orderly `close`. It never rejects.
   */
  readonly closed: Promise<NodeError | undefined>;
  /** Transfers the Raft leadership if this node has it, then stops the node. It never rejects. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

/**
 * Starts a member of a cluster in a child process that ends with the application. Resolves once the
 * node is listening, which may be before the cluster has formed or has a leader. With `join` or
 * `rejoin`, a node without data first waits until it has joined. With `autoRejoin`, a node that
 * joins an existing cluster waits until it is a voter.
 *
 * @throws A `NodeError`, or the reason of `options.signal`. The node's process has then exited.
 */
export async function startNode(options: NodeOptions): Promise<EmbeddedNode> {
  if (arguments[1] !== undefined)
    throw new NodeError('INVALID_VALUE', 'startNode takes one argument, which has all options');
  requireNode(process.versions);
  const launch = checkOptions(options, process.env);
  const { signal, onError = warn, execArgv = [] } = options;
  signal?.throwIfAborted();
  const child = new NodeProcess(launch, execArgv);
  // Every step of the start is crash-safe.
  const cancel = (): void => child.kill();
  signal?.addEventListener('abort', cancel);
  const started = await child.started;
  signal?.removeEventListener('abort', cancel);
  if (signal?.aborted === true) {
    await child.closed;
    throw signal.reason;
  }
  if (started instanceof NodeError) throw started;
  const { closed, pid } = child;
  void closed
    .then((error) => error && onError(error))
    // An exception from the handler must not end the application.
    .catch(async (thrown: unknown) => warn(await closed, thrown));
  const close = (): Promise<void> => child.close();
  const { id, address, endpoints } = started;
  return { id, address, endpoints, pid, closed, close, [Symbol.asyncDispose]: close };
}

/** Earlier releases of Node.js crash on a client's certificate with certain keys. */
const OLDEST_NODE = '26.12.1';

function requireNode({ node, bun, deno }: NodeJS.ProcessVersions): void {
  if (bun || deno || node.localeCompare(OLDEST_NODE, 'en', { numeric: true }) >= 0) return;
  const message = `raftd needs Node.js ${OLDEST_NODE} or later, but this is ${node}`;
  throw new NodeError('INVALID_VALUE', message);
}

function warn(error: NodeError | undefined, thrown?: unknown): void {
  process.emitWarning(`the embedded node has stopped: ${error?.code}: ${error?.message}`, {
    type: 'RaftdWarning',
    code: 'RAFTD_NODE_STOPPED',
    detail: thrown === undefined ? undefined : `onError threw ${inspect(thrown)}`,
  });
}

/** The application's side of the node's process. */
class NodeProcess {
  /**
   * Resolves when the node is ready, or with the error of a failed start once its process exits.
   */
  readonly started: Promise<Ready | NodeError>;
  readonly closed: Promise<NodeError | undefined>;
  readonly #child: ChildProcess;
  /** The first error that the process reported, or the error from starting the process. */
  #failure: NodeError | undefined;
  #isClosing = false;
  #hasTimedOut = false;

  constructor(launch: Launch, execArgv: readonly string[]) {
    const program = programPath();
    const child = fork(/* turbopackIgnore: true */ program, [], {
      execArgv: [...loaderFlags(program), ...execArgv],
      // NODE_OPTIONS may load the application's hooks or open its inspector port again. With the
      // default of four threads, slow name look-ups could hold up fsync.
      env: {
        ...process.env,
        NODE_OPTIONS: undefined,
        RAFTD_URL: undefined,
        UV_THREADPOOL_SIZE: '16',
      },
      // The node writes its log directly, so a blocked application does not delay it.
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    this.#child = child;
    // After an asynchronous `send`, as on Windows, the channel no longer keeps the application
    // alive, which could then exit before `close` is emitted. Bun's channel has no `ref`.
    (child.channel as { ref?(): void } | undefined)?.ref?.();
    // If the process could not start or has exited, `closed` reports that.
    if (child.connected) child.send(launch, () => undefined);
    child.on('error', (cause) => {
      const message = `could not run the node's process: ${cause.message}`;
      this.#failure ??= new NodeError('CRASHED', message, { cause });
    });
    // Unlike `exit`, `close` comes after the last message.
    this.closed = new Promise((resolve) => {
      child.once('close', () => resolve(this.#outcome()));
    });
    this.started = new Promise((resolve) => {
      child.on('message', (report: Report) => {
        if (report.type === 'ready') resolve(report);
        if (report.type === 'failed') this.#failure ??= new NodeError(report.code, report.message);
      });
      void this.closed.then((error) => error && resolve(error));
    });
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  kill(): void {
    this.#child.kill('SIGKILL');
  }

  async close(): Promise<void> {
    // Sending fails only if the process has exited, which `closed` reports.
    if (!this.#isClosing) this.#child.send('close', () => undefined);
    this.#isClosing = true;
    const timer = setTimeout(() => {
      this.#hasTimedOut = true;
      this.kill();
    }, STOP_MAX_MS);
    await this.closed;
    clearTimeout(timer);
  }

  #outcome(): NodeError | undefined {
    const { exitCode, signalCode } = this.#child;
    if (this.#failure !== undefined) return this.#failure;
    if (this.#isClosing && exitCode === 0) return undefined;
    if (this.#hasTimedOut) {
      const message = `the node did not stop within ${STOP_MAX_MS / 1_000} s and was killed`;
      return new NodeError('STOP_TIMED_OUT', message);
    }
    const how = signalCode === null ? `exited with code ${exitCode}` : `was ended by ${signalCode}`;
    return new NodeError('CRASHED', `the node's process ${how}; stderr may show the cause`);
  }
}

/** The program that the build makes from `main.ts`. */
function programPath(): string {
  // In a CommonJS bundle, `import.meta.url` is undefined.
  const url = import.meta.url as string | undefined;
  if (url?.startsWith('file:')) {
    const path = join(fileURLToPath(url), '../../../dist/embedded/raftd-node.cjs');
    // A file tracer may have copied the program without the bundle that it loads.
    const bundle = join(fileURLToPath(url), '../../../dist/server.cjs');
    if (existsSync(path) && existsSync(bundle)) return path;
  }
  throw new NodeError('BUNDLED', bundledMessage("the node's program"));
}
