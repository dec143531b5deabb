/**
 * An insertion-ordered map for short-lived values, such as requests in flight. A plain `Map` with
 * constant insertions and deletions keeps replacing its hash table. V8 frees the old tables only in
 * a full garbage collection, and until then they keep their values alive. This class avoids that by
 * storing the values in an array and only their positions in the hash table.
 */
export class TransientMap<Value> {
  /** For each key, the index of its value in `#values`. */
  readonly #slots = new Map<number, number>();
  #values: (Value | undefined)[] = [];
  #freeSlots: number[] = [];

  get size(): number {
    return this.#slots.size;
  }

  get(key: number): Value | undefined {
    const slot = this.#slots.get(key);
    return slot === undefined ? undefined : this.#values[slot];
  }

  set(key: number, value: Value): void {
    const slot = this.#slots.get(key) ?? this.#freeSlots.pop() ?? this.#values.length;
    this.#values[slot] = value;
    this.#slots.set(key, slot);
  }

  delete(key: number): boolean {
    const slot = this.#slots.get(key);
    if (slot === undefined) return false;
    this.#slots.delete(key);
    this.#values[slot] = undefined;
    this.#freeSlots.push(slot);
    return true;
  }

  clear(): void {
    this.#slots.clear();
    this.#values = [];
    this.#freeSlots = [];
  }

  /** As with `Map`, entries may be added and deleted during the iteration. */
  *values(): Generator<Value, void> {
    for (const slot of this.#slots.values()) yield this.#values[slot] as Value;
  }
}
