import { QueueMap } from './queue-map.js';

/** An insertion-ordered set that reaches its oldest item in constant time. See `QueueMap`. */
export class QueueSet<T> {
  readonly #items = new QueueMap<T, undefined>();

  get size(): number {
    return this.#items.size;
  }

  has(item: T): boolean {
    return this.#items.has(item);
  }

  add(item: T): void {
    this.#items.set(item, undefined);
  }

  delete(item: T): boolean {
    return this.#items.delete(item);
  }

  clear(): void {
    this.#items.clear();
  }

  [Symbol.iterator](): Generator<T, void> {
    return this.#items.keys();
  }
}
