import {
  type ChildProcessWithoutNullStreams,
  spawn,
  type SpawnOptionsWithoutStdio,
} from 'node:child_process';
import { expect } from 'vitest';

/** Options for `expect.poll` that allow for a heavily loaded machine. */
export const EVENTUALLY = { timeout: 120_000, interval: 50 };

/** A child process whose stdout and stderr are collected. Disposing of it kills it. */
export class Program {
  readonly child: ChildProcessWithoutNullStreams;
  readonly exit: Promise<number | null>;
  output = '';

  constructor(path: string, args: readonly string[], options: SpawnOptionsWithoutStdio = {}) {
    // Without the other variables, so that proxy and client settings have no effect.
    const env = { PATH: process.env['PATH'], ...options.env };
    this.child = spawn(path, args, { ...options, env });
    const collect = (chunk: unknown): void => {
      this.output += String(chunk);
    };
    for (const stream of [this.child.stdout, this.child.stderr]) stream.on('data', collect);
    this.child.on('error', collect);
    this.exit = new Promise((resolve) => this.child.once('close', resolve));
  }

  async prints(pattern: string | RegExp): Promise<void> {
    await expect.poll(() => this.output, EVENTUALLY).toMatch(pattern);
  }

  /** Returns the output, or rejects with it if the exit code is not 0. */
  async finish(input?: string): Promise<string> {
    this.child.stdin.end(input);
    if ((await this.exit) !== 0) throw new Error(this.output);
    return this.output.trim();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.child.kill('SIGKILL');
    await this.exit;
  }
}
