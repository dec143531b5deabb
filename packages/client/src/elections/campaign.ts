import type { CampaignId } from '@raftd/protocol';
import { type BackOffOptions, backOffMs, DEFAULT_BACK_OFF } from '../calls/back-off.js';
import { Candidacy, type CandidacyFacts } from './candidacy.js';
import { checkCall } from '../calls/check-call.js';
import type { LeaseContext } from '../contexts.js';
import { invalidArgument, RaftdError } from '../errors.js';
import { checkGrace } from '../leases/grace.js';
import type { Grant, SuspectPolicy } from './grant.js';
import { grantLease } from '../leases/grant-lease.js';
import { checkHealth, type HealthOptions, keepHealthy, untilHealthy } from '../leases/health.js';
import { checkCallback, checkName } from '../keys/keys.js';
import { checkSpan } from '../leases/deadline.js';
import { heldLeaseOf, type Lease, TTL_DEFAULT_MS } from '../leases/lease.js';
import { LeaseShare } from '../leases/lease-share.js';
import { encodeMetadata, type Metadata } from './metadata.js';
import type { WaitingCampaign } from '../metrics.js';
import { checkWait, type WaitLimit, sharedWaitLimit } from '../calls/wait-limit.js';
import { pause } from '../pause.js';
import { afterWithdrawal, type CandidacyName, withdraw } from '../leases/release.js';
import { traced, type TracedOperation } from '../tracing.js';
import { whenAborted } from '../when-aborted.js';

export interface CampaignOptions extends HealthOptions {
  /** A display name, which need not be unique. Default: the client's `label`. */
  readonly candidate?: string | undefined;
  /**
   * An existing lease to use instead of a new one, so that many leaderships share its renewals. The
   * leadership then lasts until it is resigned or the lease ends. One lease allows at most 10,000
   * campaigns over its lifetime.
   */
  readonly onLease?: Lease | undefined;
  /** How long leadership lasts after the last renewal, from 500 ms to 24 h. Default: 10,000. */
  readonly ttlMs?: number | undefined;
  /**
   * Ends the lease this long after its connection closes, for fast failover after a crash. The
   * holder also loses the lease if no node answers for this long, so use 2,000 or more to survive a
   * Raft failover. Must be at least 200 and less than the TTL. Default: none.
   */
  readonly graceMs?: number | undefined;
  readonly metadata?: Metadata | undefined;
  /**
   * Candidates with a higher priority go first in the queue, but never preempt the leader. From 0
   * (default) to 1,000,000.
   */
  readonly priority?: number | undefined;
  /**
   * Called with the initial queue position (1 is next), and after a reconnect if the position has
   * changed. If it throws, the campaign fails.
   */
  readonly onQueued?: ((position: number) => void) | undefined;
  /**
   * What to do while lease renewals are not acknowledged. With `pause` (default), `assertHeld()`
   * throws the retryable LEADERSHIP_SUSPECT. With `continue-fenced`, it does not throw. With
   * `abort`, the client gives up the leadership at once.
   */
  readonly onSuspect?: SuspectPolicy | undefined;
  /**
   * Prevents an unstable connection from repeatedly pausing and resuming work. A leadership is
   * `suspect` while its renewals are not acknowledged. If it becomes `suspect` three times within
   * `2 * calmMs`, it stays so until renewals have been stable for `calmMs`. With 0, it recovers at
   * once. Default: the TTL.
   */
  readonly calmMs?: number | undefined;
  /** Withdraws the campaign. If it has already won, the leadership's signal aborts. */
  readonly signal?: AbortSignal | undefined;
  /**
   * The maximum wait; 0 tries once. Default: no limit. On timeout, the campaign is withdrawn, which
   * can take up to `releaseTimeoutMs` longer. The call then fails with TIMEOUT, or UNAVAILABLE if
   * the cluster did not answer. The error is `indeterminate` if the withdrawal was not confirmed.
   */
  readonly timeoutMs?: number | undefined;
}

/**
 * Internal options. `shared` requests a read lock. `reclaims` is a leadership that the client gave
 * up locally, for example after a pause, and that `run()` now asks the cluster to give back.
 */
export interface GrantOptions extends CampaignOptions {
  readonly shared?: boolean | undefined;
  readonly reclaims?: Grant | undefined;
}

const SUSPECT_POLICIES: ReadonlySet<SuspectPolicy> = new Set<SuspectPolicy>([
  'pause',
  'continue-fenced',
  'abort',
]);

/** Validates a campaign's arguments. Limits that are cluster settings are left to the cluster. */
export function checkCampaign(
  core: LeaseContext,
  election: string,
  options: CampaignOptions,
): void {
  checkCall(options);
  const { onQueued, onSuspect = 'pause', candidate = core.options.label, onLease } = options;
  if (onLease !== undefined) heldLeaseOf(core, onLease);
  if (onLease !== undefined && (options.ttlMs ?? options.graceMs) !== undefined) {
    throw invalidArgument('onLease', 'cannot be combined with ttlMs or graceMs');
  }
  checkHealth(options);
  checkCallback('onQueued', onQueued);
  if (!SUSPECT_POLICIES.has(onSuspect)) {
    const policies = [...SUSPECT_POLICIES].join(', ');
    throw invalidArgument('onSuspect', `must be one of ${policies}, not ${String(onSuspect)}`);
  }
  for (const [field, name] of Object.entries({ election, candidate })) {
    checkName(field, name);
  }
  checkWait('timeoutMs', options.timeoutMs);
  checkWait('calmMs', options.calmMs);
  const { ttlMs = TTL_DEFAULT_MS, priority = 0 } = options;
  checkSpan('ttlMs', ttlMs);
  if (options.graceMs !== undefined) checkGrace(core, options.graceMs, ttlMs);
  encodeMetadata(options.metadata);
  if (Number.isSafeInteger(priority) && priority >= 0) return;
  throw invalidArgument('priority', 'must be an integer of at least 0');
}

/**
 * Waits until this candidate wins the election. Once queued, the campaign survives outages: if its
 * lease expires, it queues again with a new lease and campaign id (K-044).
 */
export function campaign(
  core: LeaseContext,
  election: string,
  options: GrantOptions,
): Promise<Grant> {
  const describe = (): TracedOperation => ({ operation: 'campaign', election });
  return traced('election', describe, () => untilGranted(core, election, options));
}

async function untilGranted(
  core: LeaseContext,
  election: string,
  options: GrantOptions,
): Promise<Grant> {
  core.assertOpen();
  checkCampaign(core, election, options);
  const { onLease, ttlMs = onLease?.ttlMs ?? TTL_DEFAULT_MS } = options;
  const { candidate = core.options.label, onSuspect = 'pause', onQueued } = options;
  const { graceMs, shared = false, priority = 0, reclaims, calmMs = ttlMs } = options;
  const metadata = encodeMetadata(options.metadata);
  const who = { election, candidate, metadata, shared, priority, onSuspect, calmMs, reclaims };
  const startedAtMs = core.ports.clock.monotonicMs();
  const stop = sharedWaitLimit(core, election, options);
  const waiting = core.metrics.wait({ election, candidate });
  const line: Line = {
    stop,
    ttlMs,
    graceMs,
    onQueued,
    onLease,
    waiting,
    wasQueued: false,
    isUnanswered: false,
    unconfirmed: new Map(),
  };
  try {
    for (let failures = 0; ; failures += 1) {
      try {
        // Skip the `await` if there is no health check, so that campaigns without one are sent in
        // the order of their calls.
        if (options.health !== undefined) await untilHealthy(core, options, line);
        const grant = await campaignOnce(core, line, who);
        if (options.health !== undefined) {
          void keepHealthy(core, options, {
            name: election,
            ttlMs: grant.lease.ttlMs,
            signal: grant.signal,
            giveUp: (cause) => grant.stop('unhealthy', { renew: false, cause }),
          });
        }
        core.metrics.follow(grant, core.ports.clock.monotonicMs() - startedAtMs);
        return grant;
      } catch (error) {
        if (core.closing.aborted) throw core.closing.reason;
        if (stop.signal.aborted || !line.wasQueued || !isOutage(error)) throw error;
        if (isLeaseUnusable(options, error)) throw error;
        core.ports.log.warn(
          { event: 'queue_position_lost', err: error, election },
          'lost the queue position; campaigning again',
        );
        await pauseAfter(core, error, failures, stop.signal);
        stop.signal.throwIfAborted();
      }
    }
  } catch (error) {
    throw error === stop.late ? await notGranted(core, line, stop.late) : error;
  } finally {
    core.metrics.waited(waiting);
    stop.unlink();
  }
}

interface Line {
  readonly stop: WaitLimit;
  readonly ttlMs: number;
  readonly graceMs: number | undefined;
  readonly onQueued: CampaignOptions['onQueued'];
  readonly onLease: Lease | undefined;
  readonly waiting: WaitingCampaign;
  /** Whether this campaign has ever been queued. */
  wasQueued: boolean;
  /** Whether the current attempt is still waiting for its first reply. */
  isUnanswered: boolean;
  /**
   * Withdrawals that the cluster has not confirmed. Each value is the pending request, or undefined
   * if the request failed.
   */
  readonly unconfirmed: Map<CandidacyName, Promise<void> | undefined>;
}

/**
 * Campaigns once. Withdraws the campaign on any failure, even if the outcome is unknown (K-051,
 * K-053).
 */
async function campaignOnce(
  core: LeaseContext,
  line: Line,
  who: Omit<CandidacyFacts, 'campaignId'>,
): Promise<Grant> {
  const { ttlMs, graceMs } = line;
  const { signal } = line.stop;
  const { election } = who;
  line.waiting.place = undefined;
  line.isUnanswered = true;
  line.onLease?.signal.throwIfAborted();
  const lease =
    line.onLease === undefined
      ? await grantLease(core, { ttlMs, graceMs, signal })
      : new LeaseShare(core.ports, heldLeaseOf(core, line.onLease));
  const campaignId = core.ports.randomId() as CampaignId;
  let reported: number | undefined;
  const onQueued = (position?: number): void => {
    line.wasQueued = true;
    line.isUnanswered = false;
    if (position !== undefined) line.waiting.place = { campaignId, position };
    line.stop.onQueued();
    if (position === undefined || position === reported || signal.aborted) return;
    reported = position;
    try {
      line.onQueued?.(position);
    } catch (error) {
      candidacy.fail(error);
    }
  };
  const candidacy = new Candidacy(core, { campaignId, ...who }, { lease, onQueued });
  const onAbort = (): void => candidacy.fail(signal.reason);
  const unlisten = whenAborted(signal, onAbort);
  void candidacy.start(signal);
  try {
    return await candidacy.outcome;
  } catch (error) {
    lease.lose('resigned');
    const name = { election, lease: lease.id, campaignId };
    // Withdraw before revoking the lease, because a withdrawal also cancels a campaign request that
    // has not reached the cluster yet.
    core.background(afterWithdrawal(core, lease, name, startWithdrawal(core, line, name)));
    throw error;
  } finally {
    unlisten();
  }
}

function startWithdrawal(core: LeaseContext, line: Line, name: CandidacyName): Promise<void> {
  const withdrawal = withdraw(core, name).then(
    () => {
      line.unconfirmed.delete(name);
    },
    (error: unknown) => {
      line.unconfirmed.set(name, undefined);
      throw error;
    },
  );
  line.unconfirmed.set(name, withdrawal);
  return withdrawal;
}

/**
 * Builds the error for a campaign that timed out: UNAVAILABLE if no Raft leader answered, otherwise
 * TIMEOUT.
 */
async function notGranted(core: LeaseContext, line: Line, late: RaftdError): Promise<RaftdError> {
  const withdrawals = [...line.unconfirmed].map(
    ([name, under]) => under ?? startWithdrawal(core, line, name),
  );
  await Promise.allSettled(withdrawals);
  const isWithdrawn = line.unconfirmed.size === 0;
  const end = isWithdrawn
    ? 'the request was withdrawn'
    : 'the withdrawal is not confirmed, so the request may still be granted until its lease ends';
  const options = { class: isWithdrawn ? 'rejected' : 'indeterminate' } as const;
  const why = line.wasQueued ? ' because it is held, paused or changing holders' : '';
  if (!line.isUnanswered)
    return new RaftdError('TIMEOUT', `${late.message}${why}: ${end}`, options);
  const message = `${late.message} because no Raft leader answered: ${end}`;
  const { connectionErrors } = core.requests;
  return new RaftdError('UNAVAILABLE', message, { ...options, attempts: connectionErrors });
}

/**
 * Whether retrying the campaign is certain to fail, because the lease passed as `onLease` is lost
 * or allows no more campaigns.
 */
export function isLeaseUnusable(
  { onLease }: Pick<CampaignOptions, 'onLease'>,
  error: unknown,
): boolean {
  const isFull = error instanceof RaftdError && error.details['what'] === 'withdrawalsPerLeaseMax';
  return onLease !== undefined && (isFull || !onLease.held);
}

/** Whether the failure is temporary, rather than a deliberate withdrawal or revocation. */
function isOutage(error: unknown): boolean {
  if (!(error instanceof RaftdError) || error.code === 'CLIENT_CLOSED') return false;
  if (error.code === 'LEASE_LOST') return error.details['reason'] === 'expired';
  return error.code === 'LEASE_NOT_FOUND' || error.retryable || error.class === 'indeterminate';
}

/**
 * The backoff after finding an election's queue full. It is long, because each attempt adds four
 * entries to the Raft log.
 */
const LIMIT_BACK_OFF: BackOffOptions = { floorMs: 100, baseMs: 500, capMs: 10_000 };

/** Waits before a retry. Returns early if the signal aborts or the client closes. */
export function pauseAfter(
  core: LeaseContext,
  error: unknown,
  failures: number,
  signal: AbortSignal | undefined,
): Promise<void> {
  const crowded = error instanceof RaftdError && error.code === 'CAPACITY_REACHED';
  const options = crowded ? LIMIT_BACK_OFF : DEFAULT_BACK_OFF;
  const delayMs = backOffMs(failures, core.ports.random, options);
  return pause(core.ports.timers, delayMs, [signal, core.closing]);
}
