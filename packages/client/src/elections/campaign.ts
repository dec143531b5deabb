import type { CampaignId } from '@raftd/protocol';
import { type BackOffOptions, backOffMs, DEFAULT_BACK_OFF } from '../calls/back-off.js';
import { Candidacy, type CandidacyFacts } from './candidacy.js';
import { checkCall } from '../calls/check-call.js';
import type { ClientCore } from '../core.js';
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
import { checkWait, type Patience, patience } from '../calls/patience.js';
import { pause } from '../pause.js';
import { afterWithdrawal, type CandidacyName, withdraw } from '../leases/release.js';
import { traced, type TracedOperation } from '../tracing.js';

export interface CampaignOptions extends HealthOptions {
  /** A display name. Default: the client's `label`. The random campaign id is the identity. */
  readonly candidate?: string | undefined;
  /**
   * Campaigns on this lease instead of a new one, so that many grants share its renewals. The
   * grant then lasts until it is resigned or the lease ends. A lease takes 10,000 campaigns in all.
   */
  readonly onLease?: Lease | undefined;
  /**
   * How long leadership outlives its last renewal, whole ms; default 10,000. From 500 to a day,
   * unless the cluster is set otherwise.
   */
  readonly ttlMs?: number | undefined;
  /**
   * Ends the lease so long after the cluster saw its connection close, instead of after the TTL:
   * for a fast fail-over when a process dies. From 200 whole ms to below the TTL; default: none.
   * The holder then also loses the lease when its node is silent for that long and no other one
   * renews it: with less than a Raft fail-over takes, a second or so, it does not outlive one.
   */
  readonly graceMs?: number | undefined;
  readonly metadata?: Metadata | undefined;
  /**
   * The higher, the earlier its turn among those who wait; first come, first served within one.
   * An integer from 0, the default, to 1,000,000. Nobody loses a grant over it.
   */
  readonly priority?: number | undefined;
  /**
   * Called with the place in line, 1 for the next one, once the cluster has given one, and again
   * where it is another one after a reconnect. Not called at every step ahead. What it throws ends
   * the campaign.
   */
  readonly onQueued?: ((position: number) => void) | undefined;
  /**
   * While renewals are not acknowledged: `pause` (default) lets `assertHeld()` throw the retryable
   * LEADERSHIP_SUSPECT, `continue-fenced` lets it pass, `abort` gives leadership up at once.
   */
  readonly onSuspect?: SuspectPolicy | undefined;
  /**
   * For a connection that comes and goes: the third doubt to begin within twice this time lasts
   * until there was none for so long, ms, instead of until the next renewal, so that work is not
   * started and stopped each time. The lease ends no later for it. Default: the TTL, which is what
   * a fail-over would cost; 0: never.
   */
  readonly calmMs?: number | undefined;
  /** Ends the campaign, which is then withdrawn; a leadership already won stops its work. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Longest wait, ms; default: none, waiting is what a candidate does. 0 asks once: won at once or
   * not at all. Then the candidacy is withdrawn, for which `releaseTimeoutMs` more may pass, and
   * TIMEOUT tells by its class whether that is known: `rejected`, or `indeterminate`: it may stand
   * until its lease ends. UNAVAILABLE instead: no leader answered, so nobody may be before it.
   */
  readonly timeoutMs?: number | undefined;
}

/**
 * What is not for every caller. A grant to be held beside others of its kind is a lock's affair:
 * nobody leads by it. To take a grant back is that of `run`, which knows that its work has ended.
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

/** What can never be right is refused before anything is created; of limits the cluster judges. */
export function checkCampaign(core: ClientCore, election: string, options: CampaignOptions): void {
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
    throw invalidArgument('onSuspect', `is none of ${policies}: ${String(onSuspect)}`);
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
  throw invalidArgument('priority', 'is not an integer from 0');
}

/**
 * Waits in line until the state machine grants leadership. Once it has stood there it goes on
 * through outages until it is told to stop (C23): where its lease did not outlive one it stands
 * anew, with another lease under another id (K-044).
 */
export function campaign(
  core: ClientCore,
  election: string,
  options: GrantOptions,
): Promise<Grant> {
  const describe = (): TracedOperation => ({ operation: 'campaign', election });
  return traced('election', describe, () => untilGranted(core, election, options));
}

async function untilGranted(
  core: ClientCore,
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
  const stop = patience(core, election, options);
  const waiting = core.metrics.wait({ election, candidate });
  const line: Line = {
    stop,
    ttlMs,
    graceMs,
    onQueued,
    onLease,
    waiting,
    stood: false,
    isUnanswered: false,
    owed: new Map(),
  };
  try {
    for (let failures = 0; ; failures += 1) {
      try {
        // Without it nothing is put off: what is asked first goes out first.
        if (options.health !== undefined) await untilHealthy(core, options, line);
        const grant = await stand(core, line, who);
        void keepHealthy(core, options, {
          name: election,
          ttlMs: grant.lease.ttlMs,
          signal: grant.signal,
          giveUp: (cause) => grant.stop('unhealthy', { renew: false, cause }),
        });
        core.metrics.follow(grant, core.ports.clock.monotonicMs() - startedAtMs);
        return grant;
      } catch (error) {
        if (core.closing.aborted) throw core.closing.reason;
        if (stop.signal.aborted || !line.stood || !isOutage(error)) throw error;
        if (isLeaseSpent(options, error)) throw error;
        core.ports.log.warn(
          { err: error, election },
          'the place in line is lost: campaigning anew',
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
  readonly stop: Patience;
  readonly ttlMs: number;
  readonly graceMs: number | undefined;
  readonly onQueued: CampaignOptions['onQueued'];
  readonly onLease: Lease | undefined;
  readonly waiting: WaitingCampaign;
  /** The cluster has had a candidacy of this campaign in its queue. */
  stood: boolean;
  /** It was asked for a place, and has not answered yet. */
  isUnanswered: boolean;
  /** Withdrawals not known to be done; undefined: tried in vain. */
  readonly owed: Map<CandidacyName, Promise<void> | undefined>;
}

/**
 * One candidacy. However it ends without a grant it is withdrawn, also when nobody knows whether
 * it was ever created (K-051, K-053).
 */
async function stand(
  core: ClientCore,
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
  let told: number | undefined;
  const onQueued = (position?: number): void => {
    line.stood = true;
    line.isUnanswered = false;
    if (position !== undefined) line.waiting.place = { campaignId, position };
    line.stop.onQueued();
    if (position === undefined || position === told || signal.aborted) return;
    told = position;
    try {
      line.onQueued?.(position);
    } catch (error) {
      candidacy.fail(error);
    }
  };
  const candidacy = new Candidacy(core, { ...who, campaignId }, { lease, onQueued });
  const onAbort = (): void => candidacy.fail(signal.reason);
  signal.addEventListener('abort', onAbort, { once: true });
  void candidacy.start(signal);
  try {
    return await candidacy.outcome;
  } catch (error) {
    lease.lose('resigned');
    const name = { election, lease: lease.id, campaignId };
    // The withdrawal first: it beats a campaign in flight.
    core.background(afterWithdrawal(core, lease, name, giveBack(core, line, name)));
    throw error;
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
}

function giveBack(core: ClientCore, line: Line, name: CandidacyName): Promise<void> {
  const withdrawal = withdraw(core, name).then(
    () => {
      line.owed.delete(name);
    },
    (error: unknown) => {
      line.owed.set(name, undefined);
      throw error;
    },
  );
  line.owed.set(name, withdrawal);
  return withdrawal;
}

/**
 * Whether a wait that is over can still end in a grant, only the cluster can tell. Where it never
 * said that others are before this one, nobody may take the outage for a lock that is held.
 */
async function notGranted(core: ClientCore, line: Line, late: RaftdError): Promise<RaftdError> {
  const withdrawals = [...line.owed].map(([name, under]) => under ?? giveBack(core, line, name));
  await Promise.allSettled(withdrawals);
  const isWithdrawn = line.owed.size === 0;
  const end = isWithdrawn
    ? 'the request was withdrawn'
    : 'the withdrawal is not confirmed, it may yet be granted until its lease ends';
  const options = { class: isWithdrawn ? 'rejected' : 'indeterminate' } as const;
  const why = line.stood ? ' because it is held, paused or being handed over' : '';
  if (!line.isUnanswered)
    return new RaftdError('TIMEOUT', `${late.message}${why}: ${end}`, options);
  const message = `${late.message}, and no leader told who has it: ${end}`;
  const { troubles } = core.requests;
  return new RaftdError('UNAVAILABLE', message, { ...options, attempts: troubles });
}

/** Whether the caller's own lease can take no further campaign, so that retrying is useless. */
export function isLeaseSpent(
  { onLease }: Pick<CampaignOptions, 'onLease'>,
  error: unknown,
): boolean {
  const isFull = error instanceof RaftdError && error.details['what'] === 'withdrawalsPerLeaseMax';
  return onLease !== undefined && (isFull || !onLease.held);
}

/** Time alone may mend it; nobody meant this candidate to go. */
function isOutage(error: unknown): boolean {
  if (!(error instanceof RaftdError) || error.code === 'CLIENT_CLOSED') return false;
  if (error.code === 'LEASE_LOST') return error.details['reason'] === 'expired';
  return error.code === 'LEASE_NOT_FOUND' || error.retryable || error.class === 'indeterminate';
}

/** A full queue empties slowly, and every try is four entries of the log. */
const CROWDED: BackOffOptions = { floorMs: 100, baseMs: 500, capMs: 10_000 };

/** The pause before the next try, cut short by the signal and by the client's end. */
export function pauseAfter(
  core: ClientCore,
  error: unknown,
  failures: number,
  signal: AbortSignal | undefined,
): Promise<void> {
  const crowded = error instanceof RaftdError && error.code === 'CAPACITY_REACHED';
  const options = crowded ? CROWDED : DEFAULT_BACK_OFF;
  const delayMs = backOffMs(failures, core.ports.random, options);
  return pause(core.ports.timers, delayMs, [signal, core.closing]);
}
