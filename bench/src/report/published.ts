import { existsSync, readFileSync, writeFileSync } from 'node:fs';

import { type Figure, Figures } from './figures.js';

interface Samples {
  readonly machine: string;
  readonly parts: Readonly<Record<string, readonly Figure[]>>;
}

/**
 * The stored samples from which docs/benchmarks.md is generated. Each part of the benchmark is
 * stored with its results for the other systems, so it can be measured again on its own.
 */
export class Published {
  readonly #file: string | URL;
  readonly #machine: string;
  readonly #parts: Map<string, readonly Figure[] | undefined>;

  /** Ignores samples from another machine or from other versions of the peers. */
  constructor(file: string | URL, machine: string, names: readonly string[]) {
    this.#file = file;
    this.#machine = machine;
    const saved = existsSync(file)
      ? (JSON.parse(readFileSync(file, 'utf8')) as Samples)
      : undefined;
    const parts = saved?.machine === machine ? saved.parts : {};
    this.#parts = new Map(names.map((name) => [name, parts[name]]));
  }

  /** The names of the benchmark parts that have no stored samples. */
  get missing(): string[] {
    return [...this.#parts.keys()].filter((name) => this.#parts.get(name) === undefined);
  }

  get figures(): Figures {
    const figures = new Figures();
    for (const part of this.#parts.values()) figures.all.push(...(part ?? []));
    return figures;
  }

  /** Replaces the samples of the part `name`, and rewrites the file. */
  replace(name: string, figures: readonly Figure[]): void {
    this.#parts.set(name, figures);
    const samples = { machine: this.#machine, parts: Object.fromEntries(this.#parts) };
    const text = JSON.stringify(samples, (_, value: unknown) =>
      typeof value === 'number' ? Number(value.toPrecision(6)) : value,
    );
    writeFileSync(this.#file, `${text.replaceAll('{"table"', '\n$&')}\n`);
  }
}
