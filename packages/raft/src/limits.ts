import { bytesBetween, entryBytes, lastIndex } from './log.js';
import type { RaftState } from './state.js';

/**
 * Proposals marked `urgent`, such as lease renewals, may exceed `uncommittedBytesMax` by this
 * factor.
 */
const UNCOMMITTED_HEADROOM = 1.25;

/**
 * The log may exceed `logBytesMax` by this factor on a follower, and for urgent proposals on the
 * leader.
 */
const LOG_HEADROOM = 1.125;

/** The name of the limit that a new entry would exceed. */
export type MetLimit = 'uncommittedBytesMax' | 'logBytesMax';

/**
 * Returns the limit that appending `payload` would exceed, if any. Urgent entries, such as lease
 * renewals, have higher limits. They still need a limit, because the log takes disk space.
 */
export function metLimit(
  state: RaftState,
  payload: Uint8Array,
  isUrgent: boolean,
): MetLimit | undefined {
  const { log, commitIndex, options, logBytesMax } = state;
  const bytes = entryBytes(payload);
  const uncommittedBytes = bytesBetween(log, commitIndex, lastIndex(log)) + bytes;
  const uncommittedHeadroom = isUrgent ? UNCOMMITTED_HEADROOM : 1;
  if (uncommittedBytes > options.limits.uncommittedBytesMax * uncommittedHeadroom) {
    return 'uncommittedBytesMax';
  }
  const isOverLog = logBytes(state) + bytes > logBytesMax * (isUrgent ? LOG_HEADROOM : 1);
  return isOverLog ? 'logBytesMax' : undefined;
}

/**
 * Whether a follower's log is at its size limit, so that it must reject entries until it has taken
 * a snapshot. Only committed entries count, because only they can be compacted. If uncommitted ones
 * counted, followers with full logs could reject a new leader's first entry after a full cluster
 * restart, and nothing would ever commit.
 */
export function isLogFull(state: RaftState): boolean {
  const { log, start, commitIndex, logBytesMax } = state;
  const committedBytes = bytesBetween(log, start?.snapshot.index ?? log.base.index, commitIndex);
  return committedBytes >= logBytesMax * LOG_HEADROOM;
}

/** Size of the log after the last snapshot, excluding the tail kept for lagging followers. */
export function logBytes({ log, start }: Readonly<RaftState>): number {
  return bytesBetween(log, start?.snapshot.index ?? log.base.index, lastIndex(log));
}

/** The part of `logBytes` that is applied, which a snapshot taken now would cover. */
export function appliedLogBytes({ log, start, appliedIndex }: Readonly<RaftState>): number {
  return Math.max(0, bytesBetween(log, start?.snapshot.index ?? log.base.index, appliedIndex));
}
