// The name `x` in the namespace `shop` is the cluster's `shop/x`. `prefix` is then `shop/`.

import { type ByteString, type KeySpan, prefixEnd } from '@raftd/protocol';
import { invalidArgument } from '../base/errors.js';
import type { ByteRange } from '../keys/keys.js';

/**
 * Nodes look for checkpoints and jobs under these prefixes, and their keys contain an election's
 * name. So the namespace goes after them. They are sorted.
 */
export const ROOTS: readonly string[] = ['checkpoint/', 'schedule/', 'shards/'];
const EDGES = ROOTS.flatMap((root) => [root, `${root.slice(0, -1)}0`]) as ByteString[];

/** The prefix of a namespace's names. It is empty for `/`, which is the whole cluster. */
export function prefixOf(namespace: unknown, field = 'namespace'): string {
  if (namespace === '/') return '';
  if (typeof namespace !== 'string' || !/^\w[\w.-]{0,63}$/.test(namespace))
    throw invalidArgument(field, 'must be 1 to 64 letters, digits or _.-, and not start with .-');
  if (ROOTS.includes(`${namespace}/`)) throw invalidArgument(field, `cannot be "${namespace}"`);
  return `${namespace}/`;
}

const rootOf = (key: string): string => ROOTS.find((root) => key.startsWith(root)) ?? '';

export function fullKey(prefix: string, key: string, root: string = rootOf(key)): ByteString {
  return (root + prefix + key.slice(root.length)) as ByteString;
}

/** A name from outside gets a leading slash, as when an operator has bound a key from there. */
export function shortName(prefix: string, name: string): string {
  return name.startsWith(prefix) ? name.slice(prefix.length) : `/${name}`;
}

export function shortKey(prefix: string, key: string): ByteString {
  const root = rootOf(key);
  return (root + shortName(prefix, key.slice(root.length))) as ByteString;
}

/** Splits a range into the parts that are in one piece among the cluster's keys. */
export function splitAtRoots({ start, end }: ByteRange): ByteRange[] {
  const cuts = EDGES.filter((edge) => edge > start && (end === undefined || edge < end));
  return [start, ...cuts].map((from, at) => ({ start: from, end: cuts[at] ?? end }));
}

/** The cluster's ranges for a range in the namespace, in the order of the short keys. */
export function fullRanges(prefix: string, range: ByteRange): [KeySpan, ...KeySpan[]] {
  return splitAtRoots(range).map(({ start, end }): KeySpan => {
    const root = rootOf(start);
    const from = fullKey(prefix, start, root);
    if (end !== undefined && end <= start) return { start: from, end: from };
    if (end?.startsWith(root)) return { start: from, end: fullKey(prefix, end, root) };
    return { start: from, end: prefixEnd((root + prefix) as ByteString) as ByteString };
  }) as [KeySpan, ...KeySpan[]];
}
