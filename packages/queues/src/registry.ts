interface Link<T> {
  item: T | undefined;
  previous: Link<T> | undefined;
  next: Link<T> | undefined;
}

/** An insertion-ordered collection of short-lived items, each of which its owner removes. */
export class Registry<T extends object> {
  #last: Link<T> | undefined;

  get isEmpty(): boolean {
    return this.#last === undefined;
  }

  /** Appends an item, and returns a function that removes it. That is safe to call twice. */
  add(item: T): () => void {
    const link: Link<T> = { item, previous: this.#last, next: undefined };
    if (this.#last !== undefined) this.#last.next = link;
    this.#last = link;
    return () => this.#remove(link);
  }

  /** Leaves out the items that are added during the iteration, or removed before their turn. */
  *[Symbol.iterator](): Generator<T, void> {
    const links: Link<T>[] = [];
    for (let link = this.#last; link !== undefined; link = link.previous) links.push(link);
    for (const { item } of links.reverse()) if (item !== undefined) yield item;
  }

  #remove(link: Link<T>): void {
    const { item, previous, next } = link;
    if (item === undefined) return;
    if (previous !== undefined) previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
    link.item = link.previous = link.next = undefined;
  }
}
