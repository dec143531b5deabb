/**
 * If there are at most this many prefixes of one length, they are compared one by one instead of
 * looked up in a map.
 */
const COMPARED_MAX = 8;

/** A multimap keyed by prefix. Lookup time depends on the number of distinct prefix lengths. */
export class PrefixMap<V> {
  readonly #byLength = new Map<number, Map<string, Set<V>>>();

  add(prefix: string, value: V): void {
    let prefixes = this.#byLength.get(prefix.length);
    if (prefixes === undefined) {
      prefixes = new Map();
      this.#byLength.set(prefix.length, prefixes);
    }
    addTo(prefixes, prefix, value);
  }

  remove(prefix: string, value: V): void {
    const prefixes = this.#byLength.get(prefix.length);
    if (prefixes === undefined) return;
    removeFrom(prefixes, prefix, value);
    if (prefixes.size === 0) this.#byLength.delete(prefix.length);
  }

  get(prefix: string): ReadonlySet<V> | undefined {
    return this.#byLength.get(prefix.length)?.get(prefix);
  }

  /** Visits the values stored under each prefix that `name` starts with. */
  forEach(name: string, visit: (value: V) => void): void {
    for (const [length, prefixes] of this.#byLength) {
      if (length > name.length) continue;
      if (prefixes.size > COMPARED_MAX) prefixes.get(name.slice(0, length))?.forEach(visit);
      else
        for (const [prefix, values] of prefixes) if (name.startsWith(prefix)) values.forEach(visit);
    }
  }
}

export function addTo<V>(map: Map<string, Set<V>>, name: string, value: V): void {
  const values = map.get(name);
  if (values === undefined) map.set(name, new Set([value]));
  else values.add(value);
}

export function removeFrom<V>(map: Map<string, Set<V>>, name: string, value: V): void {
  const values = map.get(name);
  if (values?.delete(value) === true && values.size === 0) map.delete(name);
}
