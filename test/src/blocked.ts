import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

export const BLOCKED_SCRIPT: string = fileURLToPath(
  new URL('../dist/blocked-main.js', import.meta.url),
);

export interface BlockedTask {
  readonly election: string;
  readonly ttlMs: number;
  /** Who renews its lease. */
  readonly keepAlive: 'main' | 'worker';
  readonly blockedMaxMs: number;
  /** How long its main thread stands still, ms; for good without it. */
  readonly blockMs?: number;
  readonly onStuck?: 'exit';
  /** Blocks for good in this way, instead of in `Atomics.wait`. */
  readonly blockIn?: 'loop' | 'read' | 'write to stderr';
  /** Listens for this signal, as some clean-up libraries do. */
  readonly listensFor?: NodeJS.Signals | undefined;
}

/** A process that leads while its main thread stands still. */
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

  /** Resolves once it leads, and blocks. */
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

  /** What it finds of its grant in the very turn in which it goes on. */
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
