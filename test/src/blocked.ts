import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

export const BLOCKED_SCRIPT: string = fileURLToPath(
  new URL('../dist/blocked-main.js', import.meta.url),
);

export interface BlockedTask {
  readonly election: string;
  readonly ttlMs: number;
  /** Which thread renews the lease. */
  readonly keepAlive: 'main' | 'worker';
  readonly blockedMaxMs: number;
  /** How long the main thread blocks. Default: forever. */
  readonly blockMs?: number;
  readonly onStuck?: 'exit';
  /** Blocks forever in this way, instead of in `Atomics.wait`. */
  readonly blockIn?: 'loop' | 'read' | 'write to stderr';
  /** Listens for this signal, as some clean-up libraries do. */
  readonly listensFor?: NodeJS.Signals | undefined;
}

/** A leader process whose main thread blocks. */
export class Blocked {
  readonly #process: ChildProcess;
  readonly token: bigint;
  /** The signal that ended it, or its exit code. */
  readonly end: Promise<string | number>;

  private constructor(child: ChildProcess, token: bigint) {
    this.#process = child;
    this.token = token;
    this.end = once(child, 'exit').then(([code, signal]) => (signal ?? code) as string | number);
  }

  /** Resolves once the process is elected and blocks. */
  static async start(
    endpoints: string,
    task: BlockedTask,
    [program, ...args]: readonly [string, ...string[]] = [process.execPath, BLOCKED_SCRIPT],
  ): Promise<Blocked> {
    const child = spawn(program, [...args, endpoints, JSON.stringify(task)], {
      stdio: ['pipe', 'inherit', task.blockIn === 'write to stderr' ? 'pipe' : 'inherit', 'ipc'],
    });
    const [{ token }] = (await once(child, 'message')) as [{ token: string }];
    return new Blocked(child, BigInt(token));
  }

  get pid(): number {
    return this.#process.pid ?? 0;
  }

  /** The state of the grant that the process sees immediately after it unblocks. */
  async finding(): Promise<{ readonly held: boolean; readonly state: string }> {
    const [found] = (await once(this.#process, 'message')) as [{ held: boolean; state: string }];
    return found;
  }

  kill(): void {
    this.#process.kill('SIGKILL');
  }

  [Symbol.dispose](): void {
    this.kill();
  }
}
