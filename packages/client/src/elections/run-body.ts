import type { LeaseContext } from '../core/contexts.js';
import { isCausedByAbort } from '../base/abort-errors.js';
import {
  type Ending,
  type EndingFacts,
  howWorkEnds,
  isInvoluntary,
  thrown,
} from '../base/endings.js';
import { revoke } from '../leases/lease-commands.js';
import { afterBody, LeadershipLostError } from '../base/errors.js';
import { followsBody } from '../base/scopes.js';
import { eitherSignal, whenAborted } from '../time/waiting.js';
import { reportLateError } from '../warnings/unhandled-errors.js';
import type { Grant } from './grant.js';
import { traceHold } from './hold-trace.js';
import { armKillSwitch, type KillSwitchOptions } from './kill-switch.js';
import type { Predecessor } from './predecessor-crash.js';

export interface WorkOptions extends KillSwitchOptions {
  /**
   * Aborting this signal tells the callback to stop. The lease is renewed until the callback has
   * finished.
   */
  readonly signal?: AbortSignal | undefined;
  /**
   * How long the callback may take to stop after its signal aborts. If it takes longer, the call
   * rejects with LEADERSHIP_LOST (reason `stuck`) and its lease is left to expire. This also
   * applies after `maxHoldMs`. Default: 30,000, or longer if `shutdown()` waits longer.
   */
  readonly stuckAfterMs?: number | undefined;
}

export interface ReclaimOptions {
  /**
   * After a process pause or an outage, tries to regain the leadership ahead of other candidates,
   * with a new token. This works only if the cluster has not yet ended the old leadership. Default:
   * false.
   */
  readonly reclaim?: boolean | undefined;
}

export const STUCK_AFTER_MS = 30_000;

type Settled<T> =
  | { readonly type: 'returned'; readonly value: T }
  | { readonly type: 'threw'; readonly error: unknown };

/**
 * The result of a `run()` callback. `loss` is set if the leadership or lock was lost before the
 * callback finished.
 */
export type WorkEnd<T> = Settled<T> & {
  readonly loss: LeadershipLostError | undefined;
  /** How the callback ended. */
  readonly body: EndingFacts['body'];
  /** What `run()` does next, as decided by `howWorkEnds`. */
  readonly next: Ending['next'];
  /**
   * Set if the `reclaim` option is on and the client gave up the leadership because renewals were
   * not acknowledged. The cluster may still consider it held, so the caller must reclaim or release
   * it.
   */
  readonly reclaimable: Grant | undefined;
};

/** Extra information from `election.run()`. It is absent for a lock. */
interface Leader {
  readonly predecessor: Predecessor | undefined;
  facts(): Pick<EndingFacts, 'hasOnError' | 'isUnhandled'>;
}

/**
 * Runs the user's callback while holding a leadership or lock (`grant`), and releases that only
 * after the callback has finished.
 */
export async function work<T>(
  core: LeaseContext,
  grant: Grant,
  options: WorkOptions & ReclaimOptions,
  body: () => Promise<T> | T,
  leader?: Leader,
): Promise<WorkEnd<T>> {
  const { election, token } = grant.facts;
  const { holdings } = core;
  const member = leader && holdings.memberLeases.get(grant.lease.id);
  const ending = (body: EndingFacts['body'], stop?: EndingFacts['stop']): Ending => {
    const found = howWorkEnds({
      kind: leader ? 'election' : 'lock',
      body,
      stop,
      exit: leader && holdings.exit,
      followsCrash: leader?.predecessor?.hasJustCrashed,
      sharesLease: grant.lease.whole !== grant.lease && !member?.stop.aborted,
      ...leader?.facts(),
    });
    if (found.isCrash && found.grant !== 'release') holdings.explainCrash(core.ports.log, election);
    return found;
  };
  const unlink = stopWith(core, grant, options.signal);
  const unlistenExit = grant.endAtExit(() => ending('unfinished').grant);
  const check = (result: Settled<T> | 'stuck'): void => {
    if (result === 'stuck') throw new LeadershipLostError(election, token, 'stuck', grant.loss);
    // Trace the loss instead of the AbortError that a callback throws when its signal aborts.
    if (result.type !== 'threw') return;
    const { loss } = grant;
    throw isInvoluntary(loss?.reason) || isCausedByAbort(result.error, loss) ? loss : result.error;
  };
  if (member) member.bodies += 1;
  const end = await traceHold(grant, !leader, () => settled(core, grant, options, body), check);
  if (member) member.bodies -= 1;
  unlink();
  const { loss } = grant;
  let bodyEnd = end === 'stuck' ? end : end.type === 'threw' ? thrown(end.error, loss) : end.type;
  // After a loss, a guarded store may have ended the old leader's transaction. Drivers and ORMs
  // report that with different errors, so treat any error as a refusal by the guard.
  const isBodyError = bodyEnd === 'threw' || bodyEnd === 'unavailable';
  if (isBodyError && grant.isGuarded && isInvoluntary(loss?.reason)) bodyEnd = 'blocked';
  const { grant: grantEnd, next } = ending(bodyEnd, loss?.reason);
  const release = async (): Promise<void> => {
    if (grantEnd === 'release' || leader?.predecessor === undefined) return grant.resign();
    grant.stop('resigned', { renew: false });
    await leader.predecessor.reading;
    const expires = ending(bodyEnd, loss?.reason).grant === 'expire';
    // A group member ends its shared lease itself, after its other shards have stopped too.
    if (member) member.followsCrash ||= expires;
    else if (!expires) await revoke(core, grant.lease);
  };
  try {
    if (end === 'stuck') {
      grant.abandon();
      throw afterBody(new LeadershipLostError(election, token, 'stuck', loss), 'running');
    }
    // The cluster may still consider this client the holder if renewals were not acknowledged.
    if (options.reclaim === true && (loss?.reason === 'expired' || loss?.reason === 'suspect'))
      return { ...end, loss, body: bodyEnd, next, reclaimable: grant };
    await release().catch((error: unknown) => {
      core.ports.log.warn(
        { event: 'resign_failed', err: error, election },
        'could not resign; the leadership or lock will expire with its lease',
      );
    });
    return { ...end, loss, body: bodyEnd, next, reclaimable: undefined };
  } finally {
    unlistenExit();
    if (followsBody()) grant.forgetCallers();
  }
}

/**
 * Tells the holder's work to stop, by aborting `grant.signal`, when `signal` aborts, the client
 * shuts down or closes. The lease is still renewed while the work stops. Returns a function that
 * removes the listeners.
 */
function stopWith(core: LeaseContext, grant: Grant, signal: AbortSignal | undefined): () => void {
  const onAbort = (): void => grant.stop('aborted', { renew: true, cause: signal?.reason });
  const onClosing = (): void => grant.stop('closed', { renew: true });
  const shutdown = core.shutdown.signal;
  const onShutdown = (): void => grant.stop('aborted', { renew: true, cause: shutdown.reason });
  if (signal?.aborted) onAbort();
  if (shutdown.aborted) onShutdown();
  if (core.closing.aborted) onClosing();
  const unlisten = whenAborted(signal, onAbort);
  const unlistenShutdown = whenAborted(shutdown, onShutdown);
  const unlistenClosing = whenAborted(core.closing, onClosing);
  return () => {
    unlisten();
    unlistenShutdown();
    unlistenClosing();
  };
}

function settled<T>(
  core: LeaseContext,
  grant: Grant,
  options: WorkOptions,
  body: () => Promise<T> | T,
): Promise<Settled<T> | 'stuck'> {
  const { stuckAfterMs = STUCK_AFTER_MS } = options;
  // With `onStuck: 'exit'`, the kill switch stays armed until the callback finishes, even if this
  // function has already resolved with `stuck`.
  const disarm = armKillSwitch(core, grant, options);
  const endHold = core.shutdown.hold(grant.facts.election);
  return new Promise((resolve) => {
    let cancel: (() => void) | undefined;
    let isStuck = false;
    const giveUp = (): void => {
      isStuck = true;
      resolve('stuck');
    };
    const onOverdue = (): void => {
      if (options.stuckAfterMs !== undefined || !core.shutdown.signal.aborted) return giveUp();
      // A shutdown has a time limit of its own, after which it closes the client.
      const { signal, unlink } = eitherSignal(core.closing, grant.writing);
      cancel = unlink;
      if (signal.aborted) return giveUp();
      whenAborted(signal, () => {
        unlink();
        cancel = core.ports.timers.after(core.options.releaseTimeoutMs, giveUp, { ref: true });
      });
    };
    const onAbort = (): void => {
      cancel = core.ports.timers.after(stuckAfterMs, onOverdue, { ref: true });
    };
    const finish = (end: Settled<T>): void => {
      disarm();
      endHold();
      grant.whenEnded(undefined);
      cancel?.();
      resolve(end);
      if (isStuck && end.type === 'threw')
        reportLateError(core.ports, 'a stuck body of run()', end.error, grant.signal);
    };
    // Reading `grant.signal` here would make every release create an error as its abort reason.
    grant.whenEnded(onAbort);
    const working = async (): Promise<T> => {
      // The leadership or lock may have ended since it was won.
      grant.assertAlive();
      return body();
    };
    working().then(
      (value) => finish({ type: 'returned', value }),
      (error: unknown) => finish({ type: 'threw', error }),
    );
  });
}
