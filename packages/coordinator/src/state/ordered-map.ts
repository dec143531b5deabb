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

/** What a visitor may return to end a walk with a value, or to delete the visited key. */
type Visit<K, V, R> = (key: K, value: V, at: number) => { break?: R; delete?: boolean } | undefined;

/**
 * A map sorted by key, in code-unit order (byte order for byte strings). It does not name the type
 * of sorted-btree, because the client package has these declarations but not that dependency.
 */
export interface OrderedMap<K extends string, V> {
  readonly size: number;
  get(key: K): V | undefined;
  has(key: K): boolean;
  /** Returns true if the key is new. */
  set(key: K, value: V): boolean;
  delete(key: K): boolean;
  /** Returns a copy-on-write clone. Takes constant time. */
  clone(): OrderedMap<K, V>;
  maxKey(): K | undefined;
  nextHigherKey(key: K): K | undefined;
  /** Returns the entry for `key`, or else the entry with the next lower key. */
  getPairOrNextLower(key: K): [K, V] | undefined;
  keys(first?: K): IterableIterator<K>;
  values(first?: K): IterableIterator<V>;
  entries(first?: K): IterableIterator<[K, V]>;
  entriesReversed(last?: K): IterableIterator<[K, V]>;
  /** Visits the entries from `low` to `high` in key order. */
  forRange<R>(low: K, high: K, includesHigh: boolean, visit: Visit<K, V, R>): R | number;
  /** Like `forRange`, but `visit` may change or delete the entry. */
  editRange<R>(low: K, high: K, includesHigh: boolean, visit: Visit<K, V, R>): R | number;
  deleteRange(low: K, high: K, includesHigh: boolean): number;
}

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

/** A node of sorted-btree. In an inner node, `keys` has the highest key of each child. */
interface TreeNode {
  readonly keys: readonly string[];
  readonly children?: readonly TreeNode[];
  size(): number;
}

/**
 * The number of keys that are less than `key`, in logarithmic time. sorted-btree keeps the size of
 * every subtree, but its public methods count a range leaf by leaf.
 */
export function countBelow<K extends string, V>(map: OrderedMap<K, V>, key: K): number {
  let count = 0;
  let node: TreeNode | undefined = (map as unknown as { readonly _root: TreeNode })._root;
  while (node !== undefined) {
    const { keys, children }: TreeNode = node;
    let at = 0;
    for (; at < keys.length && (keys[at] as string) < key; at += 1)
      count += children?.[at]?.size() ?? 1;
    node = children?.[at];
  }
  return count;
}
