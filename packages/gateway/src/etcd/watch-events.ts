import type { KeyRange } from '@raftd/coordinator';
import type { ChangeEvent, Changes } from '@raftd/protocol';
import type { LocalNode } from '../local-node.js';
import { recordBytes } from './response-size.js';
import { keyBytes, keyValue } from './responses.js';
import { type Slice, slicesOf } from './rows.js';

type KeyEvent = Extract<ChangeEvent, { readonly type: 'put' | 'delete' }>;

/** Event types, indexed by the values of etcd's EventType and FilterType enums. */
export const EVENT_TYPES: readonly ChangeEvent['type'][] = ['put', 'delete'];

/** Decides which events of a revision a watch gets, and in what form. */
export interface Selection extends KeyRange {
  /** The event types to leave out, as indexes into `EVENT_TYPES`. */
  readonly filters: readonly number[];
  /** Whether each event includes the key's previous record. */
  readonly previous: boolean;
}

interface Converted {
  readonly selection: Selection;
  readonly revision: number;
  readonly slices: readonly Slice[];
}

/** A revision with fewer bytes of events is cheap to convert for each watch. */
const SHARED_BYTES_MIN = 16 * 1024;

/** Caches each node's last large converted revision, until garbage collection frees it. */
const lastConverted = new WeakMap<LocalNode, WeakRef<Converted>>();

/**
 * Converts a revision's events to slices of etcd events. For a large revision, watches with equal
 * selections share the slices.
 */
export function eventSlices(
  node: LocalNode,
  selection: Selection,
  { revision, events }: Changes,
): readonly Slice[] {
  if (events.length === 0) return [];
  const last = lastConverted.get(node)?.deref();
  if (last?.revision === revision && isSame(last.selection, selection)) return last.slices;
  const shown = events.filter((event): event is KeyEvent => {
    const type = EVENT_TYPES.indexOf(event.type);
    return type >= 0 && !selection.filters.includes(type);
  });
  const slices = slicesOf(shown, eventBytes, (event) => toEvent(event, revision));
  if ((slices[0]?.bytes ?? 0) >= SHARED_BYTES_MIN)
    lastConverted.set(node, new WeakRef({ selection, revision, slices }));
  return slices;
}

function isSame(one: Selection, other: Selection): boolean {
  return (
    one.start === other.start &&
    one.end === other.end &&
    one.previous === other.previous &&
    one.filters.join() === other.filters.join()
  );
}

function toEvent(event: KeyEvent, revision: number): object {
  const { type, previous } = event;
  const kv =
    type === 'put' ? keyValue(event.record) : { key: keyBytes(event.key), mod_revision: revision };
  return { type: EVENT_TYPES.indexOf(type), kv, prev_kv: previous && keyValue(previous) };
}

function eventBytes(event: KeyEvent): number {
  const previousBytes = event.previous ? recordBytes(event.previous) : 0;
  return recordBytes(event.type === 'put' ? event.record : event) + previousBytes;
}
