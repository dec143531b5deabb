import sortedBtree from 'sorted-btree';
import { bulkLoad } from 'sorted-btree/extended/bulkLoad.js';

/**
 * sorted-btree is CommonJS with `exports.default`. Its default import is the exports object in
 * Node.js, and the class itself in bundlers that honor `__esModule`. TypeScript infers one type or
 * the other, depending on the user's `moduleResolution`.
 */
type DefaultOf<Module> = Module extends { default: infer Default } ? Default : Module;
const loaded: unknown = sortedBtree;
const BTree: DefaultOf<typeof sortedBtree> =
  typeof loaded === 'function' ? (loaded as typeof sortedBtree.default) : sortedBtree.default;

/** A map sorted by key, in code-unit order (byte order for byte strings). `clone()` is O(1). */
export type OrderedMap<K extends string, V> = InstanceType<typeof BTree<K, V>>;

/** Compares strings. Faster than sorted-btree's comparator, which checks types on every call. */
export function byCodeUnits(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

export function createOrderedMap<K extends string, V>(): OrderedMap<K, V> {
  return new BTree<K, V>(undefined, byCodeUnits);
}

const NODE_SIZE = 32;

/** Builds a map from keys in ascending order. This is several times faster than inserting them. */
export function orderedMapOf<K extends string, V>(keys: K[], values: V[]): OrderedMap<K, V> {
  return bulkLoad<K, V>(keys, values, NODE_SIZE, byCodeUnits);
}
