import type { Intervened } from '@raftd/client';
import type { ElectionHistory, ElectionRecord } from '@raftd/protocol';

/** The election's state before the command, or undefined if it did not exist. */
export type ElectionBefore = Pick<ElectionRecord, 'holders' | 'paused'> | undefined;

/**
 * Builds the message that a leadership ended. It says how long the next leader must wait, or how
 * long the old leader may still be working.
 */
export function describeEnd(found: ElectionBefore, { waitMs, overlapMs }: Intervened): string {
  if (overlapMs > 0) {
    return `the leadership ended, but its holder may keep working for up to ${overlapMs} ms`;
  }
  if (waitMs === 0) return 'the leadership ended';
  const next = found?.paused === true ? 'the holder may keep working for' : 'the successor waits';
  return `the holder's token is no longer valid; ${next} at most ${waitMs} ms`;
}

/** Describes the result of `election transfer`, including for a vacant or paused election. */
export function describeTransfer(found: ElectionBefore, to: string, ended: Intervened): string {
  const end = found?.holders.length === 0 ? 'there was no leader' : describeEnd(found, ended);
  const when = found?.paused === true ? ', but the election is paused' : '';
  return `${end}; ${to} is next${when}`;
}

/**
 * Describes the result of `election pause`. If the stored reason differs from the given one, the
 * election was already paused, because a second pause does not replace the reason.
 */
export function describePause(
  current: ElectionHistory['pause'],
  { waitMs, reason = '' }: Intervened & { readonly reason?: string | undefined },
): string {
  const when = waitMs > 0 ? `the holder stops within ${waitMs} ms; ` : '';
  const rest = `${when}no leader is elected until the election is resumed`;
  if (current === undefined || current.reason === reason) return `paused; ${rest}`;
  const why = current.reason === '' ? 'without a reason' : `with the reason '${current.reason}'`;
  const since = new Date(current.sinceWallMs).toISOString();
  return `the election was already paused at ${since} ${why}; ${rest}`;
}
