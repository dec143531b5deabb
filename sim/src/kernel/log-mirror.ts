import {
  type Configuration,
  configurationOf,
  decodeConfiguration,
  type Entry,
  type LogIndex,
} from '@raftd/raft';
import type { CoreView } from './core-view.js';

/**
 * The hash of a log prefix, including payloads. Equal hashes mean equal prefixes, so a log matching
 * check compares two numbers.
 */
export type ChainHash = number;

/** The hash of an empty log. */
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

  /** The hash of the committed log up to `index`, or `UNKNOWN_CHAIN` past its end. */
  chainAt(index: number): ChainHash {
    return index === 0 ? EMPTY_CHAIN : (this.#chains[index - 1] ?? UNKNOWN_CHAIN);
  }

  /** The committed configurations, in log order. */
  get configurations(): readonly ConfigurationAt[] {
    return this.#configurations;
  }

  /** Appends the next committed entry. `configuration` is undefined unless the entry sets one. */
  add(term: number, chain: ChainHash, configuration: ConfigurationAt | undefined): void {
    this.#terms.push(term);
    this.#chains.push(chain);
    if (configuration !== undefined) this.#configurations.push(configuration);
  }
}

const MIX = 0x01000193;

/** Returns the hash of the log that results from appending `entry` to a log with hash `chain`. */
export function extendChain(chain: ChainHash, entry: Entry): ChainHash {
  let hash = Math.imul(chain ^ entry.term, MIX);
  hash = Math.imul(hash ^ (entry.kind === 'command' ? 1 : 2), MIX);
  hash = Math.imul(hash ^ entry.clusterTimeMs, MIX);
  hash = Math.imul(hash ^ entry.payload.length, MIX);
  const { payload } = entry;
  for (let at = 0; at < payload.length; at += 1) hash = Math.imul(hash ^ (payload[at] ?? 0), MIX);
  return (hash ^ (hash >>> 15)) >>> 0;
}

/** What changed in a log since it was last seen. */
export interface LogChange {
  /** First index that was removed; undefined when the old log is a prefix of the new one. */
  readonly truncatedFrom: LogIndex | undefined;
  /** How many entries the truncation removed. */
  readonly removed: number;
  /**
   * The first new index, or lastIndex + 1 if nothing was added. New entries up to the log's base
   * came in a snapshot and cannot be read from the log.
   */
  readonly appendedFrom: LogIndex;
  /** Whether the log now starts from a snapshot that covers entries it did not have. */
  readonly isReplaced: boolean;
}

/** The fields of a core view that a mirror reads. */
type LogView = Pick<CoreView, 'lastIndex' | 'commitIndex' | 'base' | 'entryAt'>;

/** A copy of a log's terms, chain hashes and configurations, including compacted entries. */
export class LogMirror {
  readonly #committed: CommittedLog;
  readonly #terms: number[] = [];
  readonly #chains: ChainHash[] = [];
  /** The configurations in log order, starting with the cluster's initial one. */
  readonly #configurations: ConfigurationAt[];
  /** The cached result of `follow` for an unchanged log. */
  #unchanged: LogChange = unchangedAfter(0);

  constructor(
    founding: Configuration = configurationOf([]),
    committed: CommittedLog = new CommittedLog(),
  ) {
    this.#committed = committed;
    this.#configurations = [{ index: 0 as LogIndex, configuration: founding }];
  }

  /** Replaces the configuration that applies before the log's first configuration entry. */
  setInitialConfiguration(configuration: Configuration): void {
    this.#configurations[0] = { index: 0 as LogIndex, configuration };
  }

  get lastIndex(): number {
    return this.#terms.length;
  }

  termAt(index: LogIndex): number | undefined {
    // Reading a negative array index is slow.
    return index < 1 ? undefined : this.#terms[index - 1];
  }

  /** The hash of the log up to `index`; undefined past its end. */
  chainAt(index: LogIndex): ChainHash | undefined {
    return index === 0 ? EMPTY_CHAIN : this.#chains[index - 1];
  }

  /** The active configuration: the last one in the log, committed or not (§4.1). */
  get configuration(): ConfigurationAt {
    return this.#configurations.at(-1) as ConfigurationAt;
  }

  /** Returns the configuration that is active at `index`, and all later ones. */
  configurationsFrom(index: number): readonly ConfigurationAt[] {
    if (this.configuration.index <= index) return this.#configurations.slice(-1);
    const first = this.#configurations.findLastIndex((one) => one.index <= index);
    return this.#configurations.slice(first);
  }

  /**
   * The configurations that may apply: the last one and, unless that is known to be committed, its
   * predecessor.
   */
  possibleConfigurations(commitIndex: number): readonly ConfigurationAt[] {
    return this.#configurations.slice(this.configuration.index > commitIndex ? -2 : -1);
  }

  /** Whether this log contains every entry that any node has committed. */
  get hasAllCommitted(): boolean {
    const { lastIndex, lastChain } = this.#committed;
    return this.chainAt(lastIndex as LogIndex) === lastChain;
  }

  /** Updates the mirror from `view`. The cost depends on the change, not on the log length. */
  follow(view: LogView): LogChange {
    const change = this.#isUnchanged(view) ? this.#unchanged : this.#change(view);
    this.#noteCommitted(view.commitIndex);
    return change;
  }

  #isUnchanged(view: LogView): boolean {
    const last = this.#terms.length;
    if (last !== view.lastIndex || !this.#has(view.base)) return false;
    return last === 0 || this.#terms[last - 1] === termIn(view, last);
  }

  #change(view: LogView): LogChange {
    const oldLast = this.#terms.length;
    const { base, lastIndex } = view;
    const isReplaced = !this.#has(base);
    const common = isReplaced
      ? this.#commonPrefixWithCommitted(Math.min(oldLast, base.index))
      : this.#commonPrefixWith(view);
    this.#truncateAfter(common);
    for (let index = common + 1; index <= base.index; index += 1)
      this.#copyCommittedEntry(index, base);
    for (let index = this.lastIndex + 1; index <= lastIndex; index += 1)
      this.#copyEntry(view, index);
    this.#unchanged = unchangedAfter(lastIndex);
    return {
      truncatedFrom: common < oldLast ? ((common + 1) as LogIndex) : undefined,
      removed: oldLast - common,
      appendedFrom: (common + 1) as LogIndex,
      isReplaced,
    };
  }

  #commonPrefixWith(view: LogView): number {
    let common = Math.min(this.#terms.length, view.lastIndex);
    // Within one log, an equal term at an index means an equal prefix (log matching, S11).
    while (common > view.base.index && this.#terms[common - 1] !== termIn(view, common))
      common -= 1;
    return common;
  }

  /** Whether the mirror has an entry with this index and term. Index 0 always matches. */
  #has({ index, term }: LogView['base']): boolean {
    return index === 0 || this.#terms[index - 1] === term;
  }

  #commonPrefixWithCommitted(bound: number): number {
    let common = bound;
    while (common > 0 && this.#chains[common - 1] !== this.#committed.chainAt(common)) common -= 1;
    return common;
  }

  #truncateAfter(index: number): void {
    if (index === this.#terms.length) return;
    this.#terms.length = index;
    this.#chains.length = index;
    while (this.configuration.index > index) this.#configurations.pop();
  }

  /** Copies an entry from the committed log, because the node received it only in a snapshot. */
  #copyCommittedEntry(index: number, base: LogView['base']): void {
    const term = this.#committed.termAt(index) ?? base.term;
    const isTrue = index < base.index || term === base.term;
    this.#terms.push(isTrue ? term : base.term);
    this.#chains.push(isTrue ? this.#committed.chainAt(index) : UNKNOWN_CHAIN);
    const brought = this.#committed.configurations.find((one) => one.index === index);
    if (brought !== undefined) this.#configurations.push(brought);
  }

  #copyEntry(view: LogView, index: number): void {
    const entry = view.entryAt(index as LogIndex);
    if (entry === undefined) throw new Error(`log has no entry ${index} of ${view.lastIndex}`);
    this.#terms.push(entry.term);
    this.#chains.push(extendChain(this.#chains[index - 2] ?? EMPTY_CHAIN, entry));
    if (entry.kind !== 'configuration') return;
    const configuration = decodeConfiguration(entry.payload);
    this.#configurations.push({ index: entry.index, configuration });
  }

  #noteCommitted(commitIndex: number): void {
    const through = Math.min(commitIndex, this.lastIndex);
    for (let index = this.#committed.lastIndex + 1; index <= through; index += 1) {
      const [term, chain] = [this.#terms[index - 1] ?? 0, this.#chains[index - 1] ?? UNKNOWN_CHAIN];
      const brought = this.#configurations.find((one) => one.index === index);
      this.#committed.add(term, chain, brought);
    }
  }
}

/** Returns the term at `index`, which may be the log's base. */
function termIn(view: LogView, index: number): number | undefined {
  return index === view.base.index ? view.base.term : view.entryAt(index as LogIndex)?.term;
}

function unchangedAfter(lastIndex: number): LogChange {
  const appendedFrom = (lastIndex + 1) as LogIndex;
  return { truncatedFrom: undefined, removed: 0, appendedFrom, isReplaced: false };
}
