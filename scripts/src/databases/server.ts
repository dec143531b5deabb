import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process';
import { chownSync, existsSync, mkdtempSync, rmSync, statfsSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';

import { allocatePorts } from '../cluster/ports.js';

type CommandLine = readonly [program: string, ...args: string[]];

/** How to initialize, start and kill one kind of database server. */
export interface ServerSpec {
  /** Returns the command line that creates the folder `data` in `directory`. */
  readonly initialize?: (directory: string) => CommandLine;
  /**
   * The name of a cached `data` folder. In one test run, servers with the same name start from
   * copies of it.
   */
  readonly template?: string;
  /** Whether a test run may keep the data in memory, where it outlasts a crash of the server. */
  readonly mayBeInMemory?: boolean;
  /** Returns the command line that starts the server. */
  readonly run: (directory: string, port: number) => CommandLine;
  readonly url: (port: number) => string;
  /** Variables in addition to this process's own. */
  readonly environment?: Readonly<Record<string, string>>;
  /**
   * Runs the server as the current user, even if that is root. Another user might not be able to
   * read the directory of its program.
   */
  readonly keepsUser?: boolean;
  /** Runs after each start. */
  readonly prepare?: (url: string) => Promise<void>;
  /** Runs when the server has been stopped for good. */
  readonly afterStop?: () => Promise<unknown>;
  /** Matches the log once the server accepts connections. */
  readonly ready: RegExp;
  /** Ends the server and its child processes without a clean shutdown. */
  readonly killSignal: NodeJS.Signals;
}

const START_TIMEOUT_MS = 90_000;

const MEMORY = '/dev/shm';
/** A container has only 64 MiB there by default. */
const MEMORY_BYTES_MIN = 4 * 2 ** 30;

const execute = promisify(execFile);

/** A database server on a free loopback port, with its data in a temporary directory. */
export class DatabaseServer {
  /** Holds the data and the Unix socket. `pg` accepts it as `host`, together with `port`. */
  readonly directory: string;
  readonly #spec: ServerSpec;
  readonly #user: { uid: number; gid: number } | undefined;
  readonly #options: { cwd: string; env: NodeJS.ProcessEnv };
  #port = 0;
  #child: ChildProcess | undefined;
  #closed: Promise<unknown> | undefined;

  private constructor(spec: ServerSpec) {
    this.directory = mkdtempSync(join(parentFor(spec), 'raftd-db-'));
    this.#spec = spec;
    this.#user = spec.keepsUser === true ? undefined : unprivilegedUser();
    const env = { ...process.env, LC_ALL: 'C', ...spec.environment };
    this.#options = { ...this.#user, cwd: this.directory, env };
    process.once('exit', this.#remove);
  }

  static async start(spec: ServerSpec): Promise<DatabaseServer> {
    const server = new DatabaseServer(spec);
    try {
      await server.#initialize();
      return server;
    } catch (error) {
      await server.stop();
      throw error;
    }
  }

  get port(): number {
    return this.#port;
  }

  get url(): string {
    return this.#spec.url(this.#port);
  }

  /** Crashes the server and starts it again with the same data and port. */
  async restart(): Promise<void> {
    await this.#kill();
    await this.#spawn();
  }

  /** Stops the server and deletes its data. */
  async stop(): Promise<void> {
    await this.#kill();
    process.off('exit', this.#remove);
    this.#remove();
    await this.#spec.afterStop?.();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  /**
   * Kills the server and deletes its directory synchronously, so that it can run at process exit.
   */
  readonly #remove = (): void => {
    this.#child?.kill(this.#spec.killSignal);
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  };

  async #kill(): Promise<void> {
    this.#child?.kill(this.#spec.killSignal);
    await this.#closed;
  }

  async #initialize(): Promise<void> {
    if (this.#user !== undefined) chownSync(this.directory, this.#user.uid, this.#user.gid);
    await this.#createData();
    for (let attempt = 1; ; attempt += 1) {
      [this.#port = 0] = await allocatePorts(1);
      try {
        return await this.#spawn();
      } catch (error) {
        if (attempt === 5 || !/already in use/.test(String(error))) throw error;
      }
    }
  }

  async #createData(): Promise<void> {
    const [program, ...args] = this.#spec.initialize?.(this.directory) ?? [];
    if (program === undefined) return;
    const [run, { template }] = [process.env['RAFTD_TEST_DIRECTORY'], this.#spec];
    const saved = run && template && join(run, template);
    const data = join(this.directory, 'data');
    if (saved && existsSync(saved)) return void (await execute('cp', ['-a', saved, data]));
    await execute(program, args, this.#options);
    if (!saved) return;
    const copy = `${saved}-${basename(this.directory)}`;
    await execute('cp', ['-a', data, copy]);
    // The rename fails if another server has already saved the template, which is harmless.
    await rename(copy, saved).catch(() => undefined);
  }

  async #spawn(): Promise<void> {
    const [program, ...args] = this.#spec.run(this.directory, this.#port);
    const child = spawn(program, args, this.#options);
    this.#child = child;
    this.#closed = new Promise((resolve) => child.once('close', resolve));
    const timer = setTimeout(() => void this.#kill(), START_TIMEOUT_MS);
    let log = '';
    await new Promise<void>((resolve, reject) => {
      const onData = (chunk: Buffer): void => {
        log = log.slice(-4_000) + chunk.toString();
        if (this.#spec.ready.test(log)) resolve();
      };
      child.stdout.on('data', onData);
      child.stderr.on('data', onData);
      child.once('error', reject);
      child.once('close', () => reject(new Error(`${program} did not start:\n${log}`)));
    }).finally(() => clearTimeout(timer));
    await this.#spec.prepare?.(this.url);
  }
}

/** Tests change their schemas all the time, and each change would wait for the disk. */
function parentFor({ mayBeInMemory }: ServerSpec): string {
  if (!mayBeInMemory || !process.env['RAFTD_TEST_DIRECTORY'] || !existsSync(MEMORY))
    return tmpdir();
  const { bavail, bsize } = statfsSync(MEMORY);
  return bavail * bsize < MEMORY_BYTES_MIN ? tmpdir() : MEMORY;
}

/**
 * Returns the user to run a server as if this process is root, because PostgreSQL and MariaDB
 * refuse to run as root.
 */
export function unprivilegedUser(): { uid: number; gid: number } | undefined {
  if (process.getuid?.() !== 0) return undefined;
  const id = (flag: string): number => Number(execFileSync('id', [flag, 'nobody']).toString());
  return { uid: id('-u'), gid: id('-g') };
}
