import { avalanche } from '../../kernel/random.js';
import type { StateWriter } from './state-writer.js';

/** The load factor at which the table grows. */
const LOAD_MAX = 0.625;
const SLOTS_AT_FIRST = 1 << 12;

/**
 * An open-addressing set of 64-bit fingerprints in a typed array, because a JavaScript Set holds
 * only about 2^24 items. A collision would merge two states; among 10^7 states its chance is about
 * 3 in 10^6.
 */
export class FingerprintTable {
  #slots = new Int32Array(2 * SLOTS_AT_FIRST);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get bytes(): number {
    return this.#slots.byteLength;
  }

  /** Adds the fingerprint of an encoded state. Returns true if it is new. */
  add(written: StateWriter): boolean {
    let first = 0x9e3779b9 | 0;
    let second = 0x7f4a7c15 | 0;
    const { length } = written;
    for (let at = 0; at < length; at += 1) {
      const word = written.at(at);
      first = mix(first ^ word, 0x85ebca6b);
      second = mix(second + Math.imul(word, 0x27d4eb2f), 0xc2b2ae35);
    }
    first = avalanche(first ^ length);
    // The second word must not be 0, because zeros mark an empty slot.
    second = avalanche(second ^ length) || 1;
    const isNew = insert(this.#slots, first, second);
    if (!isNew) return false;
    this.#size += 1;
    if (this.#size > (this.#slots.length / 2) * LOAD_MAX) this.#grow();
    return true;
  }

  #grow(): void {
    const old = this.#slots;
    const slots = new Int32Array(2 * old.length);
    for (let at = 0; at < old.length; at += 2) {
      const second = old[at + 1] as number;
      if (second !== 0) insert(slots, old[at] as number, second);
    }
    this.#slots = slots;
  }
}

function insert(slots: Int32Array, first: number, second: number): boolean {
  const mask = slots.length / 2 - 1;
  for (let slot = first & mask; ; slot = (slot + 1) & mask) {
    const known = slots[2 * slot + 1] as number;
    if (known === 0) {
      slots[2 * slot] = first;
      slots[2 * slot + 1] = second;
      return true;
    }
    if (known === second && slots[2 * slot] === first) return false;
  }
}

function mix(hash: number, factor: number): number {
  const product = Math.imul(hash, factor);
  return product ^ (product >>> 15);
}
