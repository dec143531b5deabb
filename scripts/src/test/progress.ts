import type { Reporter, TestSpecification } from 'vitest/node';

const LINES = 10;

/** A vitest reporter that prints ten lines in all, to show that a quiet run goes on. */
export class ProgressReporter implements Reporter {
  #files = 0;
  #ended = 0;

  onTestRunStart(specifications: readonly TestSpecification[]): void {
    this.#files = specifications.length;
  }

  onTestModuleEnd(): void {
    const step = (): number => Math.floor((LINES * this.#ended) / this.#files);
    const before = step();
    this.#ended += 1;
    if (step() > before) process.stdout.write(` ${this.#ended} of ${this.#files} files\n`);
  }
}
