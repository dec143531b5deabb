import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';

import { buildGo } from '../load/generator.js';
import type { Target } from '../load/job.js';

const MAIN = fileURLToPath(new URL('./worker-main.js', import.meta.url));

/** The election in which a `Worker` campaigns, its lease settings, and how it connects. */
export interface Candidacy extends Target {
  readonly election: string;
  readonly ttlMs: number;
  readonly graceMs?: number | undefined;
}

/**
 * A process that campaigns in one election. Its argument is a `Candidacy` as JSON. It prints
 * `connected` and then `leading`, and reads one command.
 */
export class Worker {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #lines: AsyncIterator<string>;
  readonly #errors: Promise<string>;

  constructor(candidacy: Candidacy) {
    const argument = JSON.stringify(candidacy);
    this.#child =
      candidacy.protocol === 'raftd'
        ? spawn(process.execPath, [MAIN, argument])
        : spawn(buildGo(), [argument]);
    this.#lines = createInterface(this.#child.stdout)[Symbol.asyncIterator]();
    this.#errors = text(this.#child.stderr);
  }

  /**
   * Waits until the worker prints `state`, and resolves to the time at which that line was read.
   * Rejects if the process ends first.
   */
  async until(state: 'connected' | 'leading'): Promise<number> {
    for (;;) {
      const line = await this.#lines.next();
      if (line.done === true)
        throw new Error(`a worker ended before it was ${state}\n${await this.#errors}`);
      if (line.value === state) return performance.now();
    }
  }

  send(command: 'resign' | 'throw'): void {
    this.#child.stdin.write(`${command}\n`);
  }

  kill(signal: 'SIGKILL' | 'SIGSTOP'): void {
    this.#child.kill(signal);
  }
}
