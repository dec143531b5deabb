import { mix } from './value.js';

/**
 * The checker's progress in finding a linearization: the operations that it has linearized so far,
 * and the model state after them. The checker modifies the arrays in place.
 */
export interface Configuration<State> {
  /** The XOR of `bitKey` over the placed operations with known outcomes. */
  readonly placedHash: number;
  /** Bit n is set if the n-th operation with a known outcome, in call order, is linearized. */
  readonly placed: Int32Array;
  /** All words of `placed` below this index have every bit set. */
  readonly lowWord: number;
  /** All words of `placed` above this index are zero. */
  readonly highWord: number;
  /** Bit n is set if the n-th operation with an unknown outcome has taken effect. */
  readonly taken: Int32Array;
  readonly state: State;
}

const NONE = -1;

/** The offsets of one configuration's fields in `#index`. */
const NEXT = 0;
const HASH = 1;
const OFFSET = 2;
const LOW_WORD = 3;
const HIGH_WORD = 4;
const FIELDS = 5;

/**
 * Lowe's cache of visited configurations: a set of linearized operations and a state. A set is
 * stored from its first gap to its last member, so memory depends on concurrency, not history
 * length.
 * A configuration also counts as visited if a cached one used a subset of its unknown outcomes, or
 * has a state that covers it. Every continuation is then possible from the cached one, so no
 * solution is lost.
 */
export class Configurations<State extends object | string | number> {
  readonly #covers: (state: State, other: State) => boolean;
  readonly #hash: (state: State) => number;
  /** The hash table: the first configuration of each bucket, or `NONE`. */
  #heads: Int32Array = new Int32Array(64).fill(NONE);
  /** `FIELDS` integers for each cached configuration. */
  #index: Int32Array = new Int32Array(64 * FIELDS);
  /** The `placed` and `taken` bit sets of all cached configurations, one after another. */
  #words: Int32Array = new Int32Array(256);
  #wordsUsed = 0;
  /** The number of words compared, which dominates the cost of an undecided search. */
  compared = 0;
  /** The approximate size of one model state, in 32-bit words. */
  readonly #stateWords: number;
  readonly #states: State[] = [];

  constructor(
    model: {
      covers(state: State, other: State): boolean;
      hash(state: State): number;
    },
    stateWords: number,
  ) {
    this.#covers = (state, other) => model.covers(state, other);
    this.#hash = (state) => model.hash(state);
    this.#stateWords = stateWords;
  }

  /** The approximate size of the cache, in 32-bit words. */
  get wordsUsed(): number {
    return this.#wordsUsed + this.#states.length * (FIELDS + this.#stateWords);
  }

  /** Returns false if this configuration, or one that covers it, was already visited. */
  add(configuration: Configuration<State>): boolean {
    const hash = mix(configuration.placedHash, this.#hash(configuration.state));
    const slot = hash & (this.#heads.length - 1);
    for (let at = this.#heads[slot] as number; at !== NONE; at = this.#field(at, NEXT)) {
      this.compared += 1;
      if (this.#field(at, HASH) === hash && this.#isCovered(at, configuration)) return false;
    }
    this.#append(configuration, hash);
    return true;
  }

  #field(at: number, field: number): number {
    return this.#index[at * FIELDS + field] as number;
  }

  #isCovered(at: number, configuration: Configuration<State>): boolean {
    const { lowWord, highWord, placed, taken, state } = configuration;
    if (this.#field(at, LOW_WORD) !== lowWord || this.#field(at, HIGH_WORD) !== highWord) {
      return false;
    }
    this.compared += highWord - lowWord + 1 + taken.length;
    let word = this.#field(at, OFFSET);
    for (let known = lowWord; known <= highWord; known += 1, word += 1) {
      if (this.#words[word] !== placed[known]) return false;
    }
    for (let unknown = 0; unknown < taken.length; unknown += 1, word += 1) {
      if (((this.#words[word] as number) & ~(taken[unknown] as number)) !== 0) return false;
    }
    this.compared += this.#stateWords;
    return this.#covers(this.#states[at] as State, state);
  }

  #append(configuration: Configuration<State>, hash: number): void {
    const { lowWord, highWord, placed, taken, state } = configuration;
    const at = this.#states.length;
    this.#ensureCapacity(at, highWord - lowWord + 1 + taken.length);
    const slot = hash & (this.#heads.length - 1);
    const base = at * FIELDS;
    this.#index[base + NEXT] = this.#heads[slot] as number;
    this.#index[base + HASH] = hash;
    this.#index[base + OFFSET] = this.#wordsUsed;
    this.#index[base + LOW_WORD] = lowWord;
    this.#index[base + HIGH_WORD] = highWord;
    this.#heads[slot] = at;
    for (let known = lowWord; known <= highWord; known += 1) {
      this.#words[this.#wordsUsed++] = placed[known] as number;
    }
    for (let unknown = 0; unknown < taken.length; unknown += 1) {
      this.#words[this.#wordsUsed++] = taken[unknown] as number;
    }
    this.#states.push(state);
  }

  #ensureCapacity(count: number, words: number): void {
    if (this.#wordsUsed + words > this.#words.length) {
      this.#words = grown(this.#words, this.#wordsUsed + words);
    }
    if ((count + 1) * FIELDS > this.#index.length) {
      this.#index = grown(this.#index, (count + 1) * FIELDS);
    }
    if (count >= this.#heads.length) this.#rehash();
  }

  #rehash(): void {
    this.#heads = new Int32Array(this.#heads.length * 4).fill(NONE);
    for (let at = 0; at < this.#states.length; at += 1) {
      const slot = this.#field(at, HASH) & (this.#heads.length - 1);
      this.#index[at * FIELDS + NEXT] = this.#heads[slot] as number;
      this.#heads[slot] = at;
    }
  }
}

function grown(words: Int32Array, least: number): Int32Array {
  const larger = new Int32Array(Math.max(words.length * 2, least));
  larger.set(words);
  return larger;
}
