import type { CampaignId, LeaseId } from '@raftd/protocol';
import type { CallOptions } from '../calls/call.js';
import { command, controlCommand, dataCommand, type SubmitOptions } from '../calls/caller.js';
import type { ClientCore } from '../core.js';
import { RaftdError } from '../errors.js';
import { pause } from '../pause.js';
import type { HeldLease } from './held-lease.js';
import { LeaseShare } from './lease-share.js';

export interface CandidacyName {
  readonly election: string;
  readonly lease: LeaseId;
  readonly campaignId: CampaignId;
}

export interface WithdrawResult {
  /** `ending`: refused from now on; the successor waits at most `waitMs` for the holder. */
  readonly outcome: 'not-found' | 'removed' | 'resigned' | 'ending';
  readonly waitMs: number;
}

/**
 * Whose word an end is to the cluster. By the holder's, of whom it takes it that the work has
 * stopped, the successor leads at once; by anybody's it waits for that word, or for the lease.
 */
export type Speaker = 'holder' | 'anybody';

/** A lease belongs to the session that it was granted in: that of the control lane. */
const SAID_BY = { holder: controlCommand, anybody: dataCommand } as const;

export interface RevokedLease {
  /** `ending`: its grants are refused from now on; successors wait at most `waitMs`. */
  readonly outcome: 'revoked' | 'ending';
  readonly waitMs: number;
}

/**
 * Answers to a repeated or late release that mean: there is nothing left to release. Also
 * REPLY_DROPPED: it was applied, only its answer is gone.
 */
function isGone(error: unknown): boolean {
  if (!(error instanceof RaftdError)) return false;
  const { code } = error;
  return code === 'LEASE_NOT_FOUND' || code === 'REPLY_DROPPED' || code === 'CAMPAIGN_WITHDRAWN';
}

/** How a client gives back what it holds, unless its caller says otherwise (rule 17). */
export function own(core: ClientCore, { signal, timeoutMs }: CallOptions = {}): SubmitOptions {
  return { signal, timeoutMs: timeoutMs ?? core.options.releaseTimeoutMs, vital: true };
}

/**
 * Takes a candidacy back, whatever it has come to: queued, granted, ending or still in flight.
 * Has a deadline of its own: the caller's signal may be the reason why we are here (rule 17).
 */
export async function withdraw(
  core: ClientCore,
  name: CandidacyName,
  options: SubmitOptions = own(core),
  speaker: Speaker = 'holder',
): Promise<WithdrawResult> {
  const asked = SAID_BY[speaker]({ type: 'withdraw', ...name });
  try {
    const { outcome, waitMs } = await command(core.requests, 'withdraw', asked, options);
    return { outcome, waitMs };
  } catch (error) {
    if (!isGone(error)) throw error;
    return { outcome: 'not-found', waitMs: 0 };
  }
}

/** Rejects with LEASE_NOT_FOUND where there is none. */
export async function revokeLease(
  core: ClientCore,
  lease: LeaseId,
  options: CallOptions,
  speaker: Speaker = 'holder',
): Promise<RevokedLease> {
  const asked = SAID_BY[speaker]({ type: 'lease-revoke', lease });
  const { outcome, waitMs } = await command(core.requests, 'lease-revoke', asked, options);
  return { outcome, waitMs };
}

/** As above, where there may be nothing to revoke. */
export async function revoke(
  core: ClientCore,
  lease: LeaseId,
  options: CallOptions = {},
): Promise<void> {
  try {
    await revokeLease(core, lease, own(core, options));
  } catch (error) {
    if (!isGone(error)) throw error;
  }
}

const WITHDRAW_AGAIN_MS = 250;

/**
 * Cleans up after a withdrawal. A campaign's own lease is revoked. A shared lease would keep the
 * campaign alive, so a failed withdrawal is repeated for as long as that lease is renewed.
 */
export async function afterWithdrawal(
  core: ClientCore,
  lease: HeldLease,
  name: CandidacyName,
  withdrawal: Promise<unknown>,
): Promise<void> {
  if (!(lease instanceof LeaseShare)) {
    await withdrawal.finally(() => revoke(core, name.lease));
    return;
  }
  for (let attempt = withdrawal; ; attempt = withdraw(core, name)) {
    try {
      await attempt;
      return;
    } catch (error) {
      if (!lease.whole.check()) throw error;
    }
    await pause(core.ports.timers, WITHDRAW_AGAIN_MS, [core.closing]);
  }
}
