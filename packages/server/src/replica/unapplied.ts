/**
 * A queue of items that each belong to a proposed entry, such as the entry's size. An item is kept
 * until its entry is applied.
 */
export class Unapplied<Item extends { readonly index: number }> {
  /** In log order. */
  readonly #items: Item[] = [];
  readonly #onApplied: (item: Item) => void;

  constructor(onApplied: (item: Item) => void) {
    this.#onApplied = onApplied;
  }

  /** The log index of the oldest item, or Infinity if there is no item. */
  get firstIndex(): number {
    return this.#items[0]?.index ?? Number.POSITIVE_INFINITY;
  }

  add(item: Item): void {
    this.#items.push(item);
  }

  /** Removes the items up to `appliedIndex`, and calls `#onApplied` for each. */
  settle(appliedIndex: number): void {
    let count = 0;
    for (const item of this.#items) {
      if (item.index > appliedIndex) break;
      this.#onApplied(item);
      count += 1;
    }
    if (count > 0) this.#items.splice(0, count);
  }
}
