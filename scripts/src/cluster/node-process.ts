import { type ChildProcess, spawn } from 'node:child_process';
import { channel } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { FREEZE_UNSUPPORTED_REASON } from '../platform.js';

const RAFTD_BIN: string = fileURLToPath(
  new URL('../bin/raftd.js', import.meta.resolve('@raftd/cli')),
);

export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

export interface NodeOptions {
  readonly id: string;
  /** HOST:PORT, as peers and clients reach it. */
  readonly address: string;
  readonly directory: string;
  /** Further `raftd` flags. */
  readonly flags: readonly string[];
  /** Command and arguments put before `node raftd.js`, e.g. a system-call counter. */
  readonly wrapper: readonly string[];
  /** The `raftd` script. Default: this checkout's. */
  readonly bin?: string | undefined;
}

/** A `raftd` child process. */
export class NodeProcess {
  readonly options: NodeOptions;
  readonly exited: Promise<Exit>;
  readonly #child: ChildProcess;
  readonly #hasWrapper: boolean;
  #stdout = '';
  #stderr = '';
  #exit: Exit | undefined;

  constructor(options: NodeOptions) {
    this.options = options;
    const { id, directory, flags, wrapper, bin = RAFTD_BIN } = options;
    const args = [bin, '--id', id, '--data-dir', directory, ...flags];
    const [command, ...before] = [...wrapper, process.execPath];
    if (command === undefined) throw new Error('no command to run');
    this.#hasWrapper = wrapper.length > 0;
    this.#child = spawn(command, [...before, ...args], {
      stdio: ['ignore', 'pipe', 'pipe'],
      // A wrapper may not forward signals, so they are sent to the whole process group.
      detached: this.#hasWrapper,
    });
    this.#child.stdout?.on('data', (bytes: Buffer) => {
      this.#stdout += bytes.toString();
    });
    this.#child.stderr?.on('data', (bytes: Buffer) => {
      this.#stderr = (this.#stderr + bytes.toString()).slice(-64 * 1024);
    });
    this.exited = once(this.#child, 'close').then(([code, signal]) => {
      this.#exit = { code: code as number | null, signal: signal as NodeJS.Signals | null };
      return this.#exit;
    });
    // Announce the process to test/suites/node-crashes.ts, which watches for nodes that crash.
    channel('raftd:node-process').publish(this);
  }

  get id(): string {
    return this.options.id;
  }

  get pid(): number {
    if (this.#child.pid === undefined) throw new Error(`${this.id} was never started`);
    return this.#child.pid;
  }

  get running(): boolean {
    return this.#exit === undefined;
  }

  /** The last 64 KiB of the node's log. */
  get stderr(): string {
    return this.#stderr;
  }

  /** Resolves once the ready line is on stdout; rejects with the log if the process ends first. */
  async ready(): Promise<void> {
    while (!this.#stdout.includes('\n')) {
      const stdout = this.#child.stdout;
      if (stdout === null) throw new Error('stdout is not piped');
      const data = once(stdout, 'data').then(() => undefined);
      const exit = await Promise.race([data, this.exited]);
      if (exit !== undefined) throw new NodeExited(this.id, exit, this.#stderr);
    }
  }

  /** Resumes the node if it is frozen. */
  thaw(): void {
    if (FREEZE_UNSUPPORTED_REASON === undefined) this.kill('SIGCONT');
  }

  kill(signal: NodeJS.Signals): void {
    if (!this.running) return;
    if (this.#hasWrapper) killGroup(this.pid, signal);
    else this.#child.kill(signal);
  }
}

/** Like `ChildProcess.kill`, does nothing if the process has already exited. */
function killGroup(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(-pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/** A node exited before it was ready. */
export class NodeExited extends Error {
  readonly exit: Exit;
  /** The last line of the node's log. */
  readonly reason: string;

  constructor(id: string, exit: Exit, stderr: string) {
    super(`${id} exited with ${exit.code ?? exit.signal} before it was ready:\n${stderr}`);
    this.exit = exit;
    this.reason = stderr.trimEnd().split('\n').at(-1) ?? '';
  }
}
