import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

/** A program that answers each line on its stdin with one line. Disposing kills it. */
export class LineWorker {
  readonly child: ChildProcess;
  readonly #lines: AsyncIterator<string, undefined>;

  constructor(cwd: string, [program = '', ...args]: readonly string[]) {
    const child = spawn(program, args, { cwd, stdio: ['pipe', 'pipe', 'inherit'] });
    this.child = child;
    this.#lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  }

  async next(): Promise<string | undefined> {
    return (await this.#lines.next()).value;
  }

  write(line: string): Promise<string | undefined> {
    this.child.stdin?.write(`${line}\n`);
    return this.next();
  }

  [Symbol.dispose](): void {
    this.child.kill('SIGKILL');
  }
}

/**
 * Freezes the worker that leads with `token`, until `second` has taken over and written. Returns
 * whether the token grew, and the answers to a write before, during and after the freeze.
 */
export async function freezeAndWake(
  first: LineWorker,
  token: bigint,
  second: LineWorker,
): Promise<readonly unknown[]> {
  const before = await first.write('first');
  first.child.kill('SIGSTOP');
  const hasGrown = BigInt((await second.next()) ?? 0) > token;
  const during = await second.write('second');
  first.child.kill('SIGCONT');
  return [hasGrown, before, during, await first.write('stale')];
}
