/**
 * The data as one write sees it. Values are copied in both directions, so that changing an object
 * cannot change the data without a commit.
 */
export class Transaction<Key, Value> {
  readonly #data: ReadonlyMap<Key, Value>;
  /** The write's uncommitted changes, by key. The value `undefined` marks a deleted key. */
  readonly #changes: Map<Key, { value: Value } | undefined>;
  /** Throws if the write's callback has settled or a newer token has been stored. */
  readonly #assertUsable: () => void;

  constructor(
    data: ReadonlyMap<Key, Value>,
    changes: Map<Key, { value: Value } | undefined>,
    assertUsable: () => void,
  ) {
    this.#data = data;
    this.#changes = changes;
    this.#assertUsable = assertUsable;
  }

  get(key: Key): Value | undefined {
    this.#assertUsable();
    const changes = this.#changes;
    return structuredClone(changes.has(key) ? changes.get(key)?.value : this.#data.get(key));
  }

  has(key: Key): boolean {
    this.#assertUsable();
    return this.#changes.has(key) ? this.#changes.get(key) !== undefined : this.#data.has(key);
  }

  keys(): Key[] {
    this.#assertUsable();
    const keys = new Set([...this.#data.keys(), ...this.#changes.keys()]);
    return [...keys].filter((key) => this.has(key));
  }

  set(key: Key, value: Value): void {
    this.#assertUsable();
    this.#changes.set(key, { value: structuredClone(value) });
  }

  /** Returns whether the key existed. */
  delete(key: Key): boolean {
    const existed = this.has(key);
    this.#changes.set(key, undefined);
    return existed;
  }
}
