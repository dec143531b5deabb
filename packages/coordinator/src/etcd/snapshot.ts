import type { ChangeEvent } from '../commands/events.js';
import { leaderBytes, recordBytes } from '../state/sizes.js';
import type { EtcdState } from './types.js';

/**
 * If the events of the latest revision exceed this size, a snapshot omits them all, because they
 * must fit in one network frame. All replicas must use the same limit, so changing it requires
 * raising `FEATURE_LEVEL`.
 */
const LAST_CHANGES_BYTES_MAX = 1024 * 1024;

/** An upper bound on the total length of the names and ids in one event. */
const NAMES_BYTES = 800;

/**
 * Returns the etcd API state to store in a snapshot. Omits `lastChanges` (the events of the latest
 * revision) if their size exceeds `LAST_CHANGES_BYTES_MAX`.
 */
export function storedEtcdState(etcd: EtcdState): EtcdState {
  const bytes = etcd.lastChanges?.events.reduce((sum, event) => sum + eventBytes(event), 0) ?? 0;
  return bytes <= LAST_CHANGES_BYTES_MAX ? etcd : { ...etcd, lastChanges: undefined };
}

function eventBytes(event: ChangeEvent): number {
  if ('leader' in event) return leaderBytes(event.leader);
  if ('election' in event) return NAMES_BYTES;
  const previous = event.previous === undefined ? 0 : recordBytes(event.previous);
  return (
    NAMES_BYTES + previous + (event.type === 'put' ? recordBytes(event.record) : event.key.length)
  );
}
