import { checkOptions } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkFunction } from '../arguments/values.js';
import { hasCode } from '../base/errors.js';
import { mayCampaignLater } from '../base/error-classes.js';
import { runAsHolder } from '../base/scopes.js';
import { backOffMs, type BackOffOptions } from '../calls/back-off.js';
import type { LeaseContext } from '../core/contexts.js';
import { eitherSignal, pause } from '../time/waiting.js';
import { enterLoop } from '../warnings/self-wait.js';
import { warnOfError } from '../warnings/unhandled-errors.js';
import { checkKillSwitch } from '../work/kill-switch.js';
import { runLastingBody, warnOfReturn } from '../work/lasting-body.js';
import { isOwn } from '../work/own.js';
import { stopAtAbort } from '../work/returned-stop.js';
import { runLoop, type Turn } from '../work/run-loop.js';
import { runOnce, type WorkOptions } from '../work/run-once.js';
import {
  campaign,
  type CampaignOptions,
  checkCampaign,
  isLeaseUnusable,
  pauseAfter,
} from './campaign.js';
import { GrantForGuards } from './grant-for-guards.js';
import type { Grant } from './grant.js';
import { LeaderHandOver } from './hand-over.js';
import { Leadership } from './leadership.js';
import { Predecessor } from './predecessor-crash.js';
import { afterRaise } from './raise-first.js';

export interface ReclaimOptions {
  /**
   * After a process pause or an outage, tries to regain the leadership ahead of other candidates,
   * with a new token. This works only if the cluster has not yet ended the old leadership. Default:
   * false.
   */
  readonly reclaim?: boolean | undefined;
}

export interface RunOptions
  extends Omit<CampaignOptions, 'timeoutMs'>,
    WorkOptions,
    ReclaimOptions {
  /**
   * Called when the callback throws an error of its own. The worker has resigned by then, and
   * campaigns again after 1 s to 8 s. Default: the error ends `run()`.
   */
  readonly onError?: ((error: unknown) => void) | undefined;
}

/**
 * The backoff after repeatedly losing leadership soon after winning it. Without it, the client
 * would fill the Raft log with campaigns.
 */
const SHORT_LEADERSHIP_BACK_OFF: BackOffOptions = { floorMs: 10, baseMs: 25, capMs: 5_000 };

export type RunBody = (leadership: Leadership) => Promise<void> | void;

interface Won {
  readonly grant: Grant;
  readonly predecessor: Predecessor | undefined;
}

/** Implements `Election.run`. */
export async function runElection(
  core: LeaseContext,
  election: string,
  options: RunOptions,
  body: (leadership: Leadership) => unknown,
): Promise<void> {
  checkOptions(shapes.RUN, options);
  checkCampaign(core, election, options);
  checkFunction('body', body);
  checkKillSwitch(core, options);
  core.shutdown.signal.throwIfAborted();
  const { ports, closing } = core;
  const { signal, unlink } = eitherSignal(core.shutdown.signal, options.signal);
  using _waits = core.outage.add({ name: election, ttlMs: options.ttlMs });
  const worker = options.candidate ?? core.options.label;
  const leave = enterLoop(core, { method: 'election.run', name: election, worker, signal });
  /**
   * The previous leadership, if this client considers it lost but the cluster may not have ended it
   * yet. The next campaign tries to regain it.
   */
  let reclaims: Grant | undefined;
  /** The number of consecutive leaderships that were shorter than one TTL. */
  let shortLived = 0;
  /** The pause before the next campaign. */
  let delayMs = 0;

  const acquire = async (): Promise<Won> => {
    if (delayMs > 0) await pause(ports.timers, delayMs, [signal, closing]);
    delayMs = 0;
    signal.throwIfAborted();
    core.assertOpen();
    const predecessor = core.holdings.endsAtExit ? new Predecessor(core, election) : undefined;
    const onQueued = (position: number): void => {
      if (predecessor) predecessor.wasQueued = true;
      return options.onQueued?.(position);
    };
    const asked = { ...options, signal, reclaims, onQueued, timeoutMs: undefined };
    return { grant: await campaign(core, election, asked), predecessor };
  };
  const onRefused = async (err: unknown, earlierRefusals: number): Promise<void> => {
    if (!mayCampaignLater(err) || isLeaseUnusable(options, err)) throw err;
    core.assertOpen();
    ports.log.warn({ event: 'campaign_retry', err, election }, 'campaign failed; retrying');
    await pauseAfter(core, err, earlierRefusals, signal);
  };
  const run = async ({ grant, predecessor }: Won): Promise<Turn> => {
    const wonAtMs = ports.clock.monotonicMs();
    if (predecessor) await predecessor.onWon(grant);
    using handOver = new LeaderHandOver(core, grant, predecessor, options);
    const end = await runOnce(core, [grant], options, () => lead(core, grant, body), handOver);
    const { next } = handOver;
    reclaims = handOver.isReclaimable ? grant : undefined;
    if (next === 'resolve' && !isOwn(body))
      warnOfReturn(core, { kind: 'election', name: election });
    if (next === 'run-again' || next === 'warn') {
      shortLived = ports.clock.monotonicMs() - wonAtMs < grant.lease.ttlMs ? shortLived + 1 : 0;
      // Back off only after two or more leaderships in a row that each lasted less than the TTL.
      if (shortLived >= 2)
        delayMs = backOffMs(shortLived - 2, ports.random, SHORT_LEADERSHIP_BACK_OFF);
    }
    return { next, error: end.type === 'threw' ? end.error : undefined };
  };
  const warn = (error: unknown): void => warnOfRetry(core, election, error);

  try {
    const { onError } = options;
    const loop = { name: election, signal, closing, acquire, onRefused, run, warn, onError };
    await runLoop(ports, loop);
  } finally {
    leave();
    unlink();
    // No campaign follows that could regain this leadership. Releasing it twice is harmless.
    reclaims?.releaseInBackground();
  }
}

function warnOfRetry({ ports }: LeaseContext, election: string, err: unknown): void {
  const what = `the body of "${election}" was blocked or interrupted; campaigning again`;
  const event = hasCode(err, 'FENCE_BUSY') ? 'guarded_work_retry' : 'unhandled_error';
  ports.log.warn({ event, err, election }, what);
  warnOfError(ports.clock, what, err);
}

/**
 * Runs the body. A store can refuse the token before this client learns that it was replaced, so
 * after a FENCED error this function asks the cluster whether the leadership is still held.
 */
async function lead(
  core: LeaseContext,
  grant: Grant,
  body: (leadership: Leadership) => unknown,
): Promise<void> {
  try {
    const leadership = new Leadership(core, grant);
    const { signal, election: name } = leadership;
    const call = (): Promise<void> =>
      runAsHolder(core.origin, grant, [leadership], () => stopAtAbort(signal, body(leadership)));
    const last = (): Promise<void> =>
      runLastingBody(core, { kind: 'election', name }, signal, call);
    await (isOwn(body) ? call() : afterRaise(leadership, last));
  } catch (error) {
    if (!grant.held || !hasCode(error, 'FENCED')) throw error;
    await new GrantForGuards(core, grant).successor().catch(() => undefined);
    throw error;
  }
}
