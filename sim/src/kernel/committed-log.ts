import type { Configuration, LogIndex } from '@raftd/raft';

/**
 * The hash of a log prefix, including payloads. Equal hashes mean equal prefixes, so a log matching
 * check compares two numbers.
 */
export type ChainHash = number;

export const EMPTY_CHAIN: ChainHash = 0x811c9dc5;

/** The hash for a position at which nothing was committed. */
export const UNKNOWN_CHAIN: ChainHash = 0;

/** The configuration from entry `index` on. Index 0 is the initial one. */
export interface ConfigurationAt {
  readonly index: LogIndex;
  readonly configuration: Configuration;
}

/** All entries ever committed. Log mirrors use it to fill in entries that a snapshot covers. */
export class CommittedLog {
  readonly #terms: number[] = [];
  readonly #chains: ChainHash[] = [];
  readonly #configurations: ConfigurationAt[] = [];

  get lastIndex(): number {
    return this.#terms.length;
  }

  /** The hash of the whole committed log. */
  get lastChain(): ChainHash {
    return this.#chains.at(-1) ?? EMPTY_CHAIN;
  }

  termAt(index: number): number | undefined {
    return this.#terms[index - 1];
  }

  chainAt(index: number): ChainHash {
    return index === 0 ? EMPTY_CHAIN : (this.#chains[index - 1] ?? UNKNOWN_CHAIN);
  }

  /** The committed configurations, in log order. */
  get configurations(): readonly ConfigurationAt[] {
    return this.#configurations;
  }

  add(term: number, chain: ChainHash, configuration: ConfigurationAt | undefined): void {
    this.#terms.push(term);
    this.#chains.push(chain);
    if (configuration !== undefined) this.#configurations.push(configuration);
  }
}
