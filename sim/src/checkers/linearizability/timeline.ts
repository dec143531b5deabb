import type { History, Operation } from './model.js';

/** The index of the linked list's head. A link that points to it marks the end of the list. */
export const HEAD = 0;

/**
 * A doubly linked list of the calls and returns of operations with known outcomes, in time order.
 * Entry 0 is the head. The search unlinks an operation to linearize it and relinks it to backtrack.
 * Operations are numbered by call time. Based on G. Lowe, "Testing for linearizability" (2017).
 */
export class Timeline {
  /** The number of operations. The list has two entries for each. */
  readonly size: number;
  /** For each entry, the number of its operation. */
  readonly owner: Int32Array;
  /** For each entry, 1 if it is a call and 0 if it is a return. */
  readonly isCall: Uint8Array;
  /** The time of each entry. */
  readonly atMs: Float64Array;
  /** For each entry, the entry after it in the list. */
  readonly next: Int32Array;
  readonly #previous: Int32Array;
  /** For each operation, the entry of its call. */
  readonly callOf: Int32Array;
  readonly #returnOf: Int32Array;

  /** Takes the operations with known outcomes, sorted by call time. */
  constructor(operations: History<unknown, unknown>) {
    this.size = operations.length;
    const entries = this.size * 2 + 1;
    this.owner = new Int32Array(entries);
    this.isCall = new Uint8Array(entries);
    this.atMs = new Float64Array(entries);
    this.next = new Int32Array(entries);
    this.#previous = new Int32Array(entries);
    this.callOf = new Int32Array(this.size);
    this.#returnOf = new Int32Array(this.size);
    this.#merge(
      Float64Array.from(operations, ({ callMs }) => callMs),
      Float64Array.from(operations, ({ returnMs }) => returnMs ?? Infinity),
    );
  }

  /**
   * Merges the calls and returns in time order. At equal times, calls come first, so that the
   * operations count as concurrent.
   */
  #merge(callMs: Float64Array, returnMs: Float64Array): void {
    const byReturn = Uint32Array.from(callMs, (_, number) => number).sort(
      (a, b) => (returnMs[a] as number) - (returnMs[b] as number) || a - b,
    );
    let call = 0;
    for (const number of byReturn) {
      const atMs = returnMs[number] as number;
      while (call < this.size && (callMs[call] as number) <= atMs) {
        this.callOf[call] = this.#append(call, callMs[call] as number, 1);
        call += 1;
      }
      this.#returnOf[number] = this.#append(number, atMs, 0);
    }
  }

  #append(number: number, atMs: number, isCall: 0 | 1): number {
    // While the list is built, the head's "previous" link points to the last entry.
    const last = this.#previous[HEAD] as number;
    const entry = last + 1;
    this.owner[entry] = number;
    this.isCall[entry] = isCall;
    this.atMs[entry] = atMs;
    this.#previous[entry] = last;
    this.next[last] = entry;
    this.#previous[HEAD] = entry;
    return entry;
  }

  /** Removes the call and the return of the operation with this number. */
  unlink(number: number): void {
    this.#remove(this.callOf[number] as number);
    this.#remove(this.#returnOf[number] as number);
  }

  /** Undoes `unlink`. Call it in reverse order, because removed entries keep their links. */
  relink(number: number): void {
    this.#restore(this.#returnOf[number] as number);
    this.#restore(this.callOf[number] as number);
  }

  #remove(entry: number): void {
    const before = this.#previous[entry] as number;
    const after = this.next[entry] as number;
    this.next[before] = after;
    if (after !== HEAD) this.#previous[after] = before;
  }

  #restore(entry: number): void {
    const before = this.#previous[entry] as number;
    const after = this.next[entry] as number;
    this.next[before] = entry;
    if (after !== HEAD) this.#previous[after] = entry;
  }
}

/** Orders operations by call time, and then by id. */
export function byCall(a: Operation<unknown, unknown>, b: Operation<unknown, unknown>): number {
  return a.callMs - b.callMs || a.id - b.id;
}
