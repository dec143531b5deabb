import type { Intervened } from '@raftd/client';
import type { ElectionHistory, ElectionRecord } from '@raftd/protocol';

/** The election's state before the command, or undefined if it did not exist. */
export type Found = Pick<ElectionRecord, 'holders' | 'paused'> | undefined;

/** Reports that a leadership ended, and how long the successor waits or the old leader may work. */
export function describeEnd(found: Found, { waitMs, overlapMs }: Intervened): string {
  if (overlapMs > 0) {
    return `the leadership ended, but its holder may keep working for up to ${overlapMs} ms`;
  }
  if (waitMs === 0) return 'the leadership ended';
  const next = found?.paused === true ? 'its holder may keep working for' : 'the successor waits';
  return `the current token is now refused; ${next} at most ${waitMs} ms`;
}

/** Describes the result of `election transfer`, including for a vacant or paused election. */
export function describeTransfer(found: Found, to: string, ended: Intervened): string {
  const end = found?.holders.length === 0 ? 'there was no leader' : describeEnd(found, ended);
  const when = found?.paused === true ? ', but the election is paused' : '';
  return `${end}; ${to} is next${when}`;
}

/**
 * Describes the result of `election pause`. Pausing again keeps the first reason, so a stored
 * reason that differs from the given one means that the election was already paused.
 */
export function describePause(
  current: ElectionHistory['pause'],
  { waitMs, reason = '' }: Intervened & { readonly reason?: string | undefined },
): string {
  const when = waitMs > 0 ? `the holder stops within ${waitMs} ms; no leader` : 'no leader';
  const rest = `${when} until the election is resumed`;
  if (current === undefined || current.reason === reason) return `paused; ${rest}`;
  const why = current.reason === '' ? 'without a reason' : `with the reason '${current.reason}'`;
  return `paused already, since ${new Date(current.sinceWallMs).toISOString()} ${why}; ${rest}`;
}
