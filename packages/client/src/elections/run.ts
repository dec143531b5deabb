import { checkOptions } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkFunction } from '../arguments/values.js';
import { backOffMs, type BackOffOptions } from '../calls/back-off.js';
import type { LeaseContext } from '../core/contexts.js';
import {
  hasCode,
  isStuck,
  isTransient,
  type LeadershipLostError,
  RaftdError,
  someCause,
} from '../base/errors.js';
import { runLastingBody } from '../warnings/returned-at-once.js';
import { enterLoop, within } from '../warnings/self-wait.js';
import { isCausedByAbort, warnOfError } from '../warnings/unhandled-errors.js';
import { eitherSignal, pause } from '../time/waiting.js';
import {
  campaign,
  type CampaignOptions,
  checkCampaign,
  type GrantOptions,
  isLeaseUnusable,
  pauseAfter,
} from './campaign.js';
import { CrashHandOver } from './crash-loop.js';
import type { Grant } from './grant.js';
import { checkKillSwitch } from './kill-switch.js';
import { Leadership } from './leadership.js';
import type { RunCall } from './run-call.js';
import { isInvoluntary, standingOf } from './standing.js';
import { isEndedBy, type ReclaimOptions, type Settled, work, type WorkOptions } from './work.js';

export interface RunOptions
  extends Omit<CampaignOptions, 'timeoutMs'>,
    WorkOptions,
    ReclaimOptions {}

/**
 * The backoff after repeatedly losing leadership soon after winning it. Without it, the client
 * would fill the Raft log with campaigns.
 */
const SHORT_LEADERSHIP_BACK_OFF: BackOffOptions = { floorMs: 10, baseMs: 25, capMs: 5_000 };

export type RunBody = (leadership: Leadership) => Promise<void> | void;

/**
 * Runs `body` while leading, and campaigns again if leadership is lost. Resolves when `signal`
 * aborts or `body` returns while still leading. See `stepAfter` for the errors of `body`.
 */
export async function run(
  core: LeaseContext,
  election: string,
  options: RunOptions,
  body: RunBody,
  call: RunCall,
): Promise<void> {
  call.isFatal = true;
  checkOptions(core, shapes.RUN, options);
  checkCampaign(core, election, options);
  checkFunction('body', body);
  checkKillSwitch(core, options);
  core.shutdown.signal.throwIfAborted();
  const { signal, unlink } = eitherSignal(core.shutdown.signal, options.signal);
  const worker = options.candidate ?? core.options.label;
  const leave = enterLoop(core, { method: 'election.run', name: election, worker, signal });
  /**
   * The previous leadership, if this client considers it lost but the cluster may not have ended it
   * yet. The next campaign tries to regain it.
   */
  let reclaims: Grant | undefined;
  /** The number of consecutive leaderships that were shorter than one TTL. */
  let shortLived = 0;
  try {
    while (!signal.aborted) {
      const won = await untilElected(core, election, { ...options, signal, reclaims });
      if (won === undefined) return;
      const { grant, crash } = won;
      const wonAtMs = core.ports.clock.monotonicMs();
      const release = (end: Settled<void>): Promise<void> => {
        const isUnhandled = end.type === 'threw' && !call.isHandled;
        const isCrash =
          isUnhandled && stepAfter(core, end.error, grant, grant.loss, call) === 'reject';
        return crash && isCrash ? crash.endBeforeCrash(grant) : grant.resign();
      };
      const unlistenExit = crash && (await crash.onWon(grant));
      const leading = work(core, grant, options, () => lead(core, grant, body), false, release);
      const end = await leading.finally(unlistenExit);
      reclaims = end.reclaimable;
      if (end.type === 'threw') {
        const step = stepAfter(core, end.error, grant, end.loss, call);
        if (step === 'reject') throw end.error;
        if (step === 'report') reportRetry(core, end.error, grant, end.loss);
      }
      // The body returned while leading, so the work is complete.
      if (end.type === 'returned' && end.loss === undefined) return;
      const lastedMs = core.ports.clock.monotonicMs() - wonAtMs;
      shortLived = lastedMs < grant.lease.ttlMs ? shortLived + 1 : 0;
      // Back off only after two or more leaderships in a row that each lasted less than the TTL.
      if (shortLived < 2) continue;
      const delayMs = backOffMs(shortLived - 2, core.ports.random, SHORT_LEADERSHIP_BACK_OFF);
      await pause(core.ports.timers, delayMs, [signal, core.closing]);
    }
  } catch (error) {
    // Neither a program that is stopping nor a lease that an outage took must end the process.
    const isLost = isStuck(error) || options.onLease?.held === false;
    if (signal.aborted || core.closing.aborted || isLost) call.isFatal = false;
    throw error;
  } finally {
    leave();
    unlink();
    // Release the leadership in `reclaims`, which was lost locally and kept so that the next
    // campaign could regain it. Releasing it twice is harmless.
    reclaims?.releaseInBackground();
  }
}

/** Campaigns through temporary errors. Resolves with undefined if the signal aborts. */
async function untilElected(
  core: LeaseContext,
  election: string,
  options: GrantOptions & { readonly signal: AbortSignal },
): Promise<{ readonly grant: Grant; readonly crash: CrashHandOver | undefined } | undefined> {
  const { signal } = options;
  for (let failures = 0; !signal.aborted; failures += 1) {
    core.assertOpen();
    const crash = core.holdings.endsAtExit ? new CrashHandOver(core, election) : undefined;
    const onQueued = (position: number): void => {
      crash?.onQueued();
      return options.onQueued?.(position);
    };
    try {
      return { grant: await campaign(core, election, { ...options, onQueued }), crash };
    } catch (error) {
      if (signal.aborted) break;
      if (!isRetryable(error) || isLeaseUnusable(options, error)) throw error;
      core.ports.log.warn(
        { event: 'campaign_retry', err: error, election },
        'campaign failed; retrying',
      );
      await pauseAfter(core, error, failures, signal);
    }
  }
  return undefined;
}

/** What `run` does after its body has thrown. Unless it rejects, it goes on until it is stopped. */
function stepAfter(
  core: LeaseContext,
  error: unknown,
  grant: Grant,
  loss: LeadershipLostError | undefined,
  { isHandled }: RunCall,
): 'ignore' | 'report' | 'reject' {
  if (isCausedByShutdown(core, error) || isCausedByLoss(error, loss)) return 'ignore';
  if (isCausedByGuard(error, grant, loss)) return 'report';
  // A rejection would end the process, although an outage may be the only cause.
  const mayBeOutage = isInvoluntary(loss) || someCause(error, isTransient);
  return mayBeOutage && !isHandled ? 'report' : 'reject';
}

function reportRetry(
  { ports }: LeaseContext,
  error: unknown,
  grant: Grant,
  loss: LeadershipLostError | undefined,
): void {
  const { election } = grant.facts;
  const what = `the body of "${election}" was blocked or interrupted; campaigning again`;
  const event = isCausedByGuard(error, grant, loss) ? 'guarded_work_retry' : 'unhandled_error';
  ports.log.warn({ event, err: error, election }, what);
  if (loss === undefined || !isCausedByAbort(error, grant.signal))
    warnOfError(ports.clock, what, error);
}

/**
 * Runs the body. A store can refuse the token before this client learns that it was replaced, so
 * after FENCED it asks the cluster.
 */
async function lead(core: LeaseContext, grant: Grant, body: RunBody): Promise<void> {
  try {
    const run = { name: grant.facts.election, signal: grant.signal };
    await runLastingBody(core.ports, run, () => within(core, new Leadership(core, grant), body));
  } catch (error) {
    if (!grant.held || !hasCode(error, 'FENCED')) throw error;
    await standingOf(core, grant)
      .successor()
      .catch(() => undefined);
    throw error;
  }
}

/**
 * Whether an older leader blocks the store, or the store may have ended this leader's transaction
 * after it was replaced. Each driver and ORM reports the latter with an error of its own.
 */
function isCausedByGuard(error: unknown, grant: Grant, loss?: LeadershipLostError): boolean {
  return hasCode(error, 'FENCE_BUSY') || (grant.isGuarded && isInvoluntary(loss));
}

/** Whether the callback failed because leadership was lost or renewals went unacknowledged. */
function isCausedByLoss(error: unknown, loss: LeadershipLostError | undefined): boolean {
  const inDoubt = error instanceof RaftdError && error.code === 'LEADERSHIP_SUSPECT';
  // If the lease was lost in an outage, a temporary error from the callback is probably caused by
  // the same outage, so it does not count as a failure.
  const isOutage = (loss?.reason === 'expired' || loss?.reason === 'suspect') && isTransient(error);
  return inDoubt || isOutage || isEndedBy(loss, error);
}

/** During a shutdown, the locks and campaigns inside a callback reject with CLIENT_CLOSED. */
function isCausedByShutdown(core: LeaseContext, error: unknown): boolean {
  const errors = [error, (error as Error | undefined)?.cause];
  return core.shutdown.signal.aborted && errors.some((one) => hasCode(one, 'CLIENT_CLOSED'));
}

function isRetryable(error: unknown): boolean {
  return error instanceof RaftdError && error.class !== 'invalid' && error.code !== 'CLIENT_CLOSED';
}
