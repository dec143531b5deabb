/**
 * Each random number is `hash(seed, stream, counter)`, so the named streams are independent.
 * Removing a command from a run leaves the numbers of the other streams unchanged. The simulator
 * relies on this when it shrinks a failing run to fewer commands.
 */

const UINT32 = 0x1_0000_0000;

/** Hashes a name with FNV-1a over UTF-16 units. */
export function hashName(name: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < name.length; at += 1) {
    hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193);
  }
  return hash >>> 0;
}

/** The MurmurHash3 finalizer. Each input bit affects every output bit. */
export function avalanche(word: number): number {
  let hash = word;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}

/** A choice and its relative weight. */
export type Weighted<Choice> = readonly [weight: number, choice: Choice];

/** A named RNG stream. Its n-th number depends only on the seed, the name and n. */
export class RandomStream {
  readonly #base: number;
  #counter = 0;

  constructor(seed: number, name: string) {
    this.#base = avalanche(seed ^ hashName(name));
  }

  /** The n-th number of the stream, in [0, 1). */
  at(counter: number): number {
    return (avalanche(this.#base + Math.imul(counter + 1, 0x9e3779b1)) >>> 0) / UINT32;
  }

  /** The next number, in [0, 1). */
  next(): number {
    const drawn = this.at(this.#counter);
    this.#counter += 1;
    return drawn;
  }

  /** The next number, in [low, high). */
  between(low: number, high: number): number {
    return low + (high - low) * this.next();
  }

  /** True with the given chance, 0 to 100. */
  percent(chance: number): boolean {
    return this.next() * 100 < chance;
  }

  /** An integer from `low` to `high`, inclusive. */
  whole(low: number, high: number): number {
    return low + Math.floor(this.next() * (high - low + 1));
  }

  /** A number in [low, high), skewed toward small values. */
  skewed(low: number, high: number): number {
    const drawn = this.next();
    return low + (high - low) * drawn * drawn * drawn;
  }

  /** Picks one choice, each with equal probability. Throws if there is none. */
  pick<Choice>(choices: readonly Choice[]): Choice {
    const picked = choices[Math.floor(this.next() * choices.length)];
    if (picked === undefined) throw new Error('nothing to pick from');
    return picked;
  }

  /** Picks one choice with a probability that is proportional to its weight. */
  weighted<Choice>(choices: readonly Weighted<Choice>[]): Choice {
    const total = choices.reduce((sum, [weight]) => sum + weight, 0);
    let left = this.next() * total;
    for (const [weight, choice] of choices) {
      left -= weight;
      if (left < 0) return choice;
    }
    throw new Error('nothing to choose from');
  }

  /** The integers from 0 to `count - 1`, in random order. */
  shuffled(count: number): number[] {
    const order = Array.from({ length: count }, (_, at) => at);
    for (let at = count - 1; at > 0; at -= 1) {
      const other = this.whole(0, at);
      const moved = order[at];
      const swapped = order[other];
      if (moved === undefined || swapped === undefined) throw new Error('out of range');
      order[at] = swapped;
      order[other] = moved;
    }
    return order;
  }
}

/** An independent random stream for one aspect of a plan. */
export class Rng extends RandomStream {
  constructor(seed: number, theme: string) {
    super(seed, `plan/${theme}`);
  }
}
