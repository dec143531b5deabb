import type { Intervened } from '@raftd/client';
import type { ElectionHistory, ElectionRecord } from '@raftd/protocol';

/** The election's state before the command, or undefined if it did not exist. */
export type Found = Pick<ElectionRecord, 'holders' | 'paused'> | undefined;

/** Describes how the grant ended, including any wait or overlap. */
export function describeEnd(found: Found, { waitMs, overlapMs }: Intervened): string {
  if (overlapMs > 0) {
    return `ended; overlap is possible: the last holder may act for up to ${overlapMs} ms more`;
  }
  if (waitMs === 0) return 'ended';
  const next = found?.paused === true ? 'its holder may act for' : 'the successor waits';
  return `refused from now on; ${next} at most ${waitMs} ms`;
}

/** Describes a transfer, which may have found the election vacant or paused. */
export function describeTransfer(found: Found, to: string, ended: Intervened): string {
  const end = found?.holders.length === 0 ? 'there was no leader' : describeEnd(found, ended);
  const when = found?.paused === true ? ', but the election is paused' : '';
  return `${end}; ${to} is next${when}`;
}

/** A repeated pause keeps the first reason, so a different reason means it was already paused. */
export function describePause(
  current: ElectionHistory['pause'],
  { waitMs, reason = '' }: Intervened & { readonly reason?: string | undefined },
): string {
  const when = waitMs > 0 ? `the holder stops within ${waitMs} ms; no leader` : 'no leader';
  const rest = `${when} until it is resumed`;
  if (current === undefined || current.reason === reason) return `paused; ${rest}`;
  const why = current.reason === '' ? 'without a reason' : `with the reason '${current.reason}'`;
  return `paused already, since ${new Date(current.sinceWallMs).toISOString()} ${why}; ${rest}`;
}
