import type { CampaignId, FencingToken, LeaseId } from '@raftd/protocol';
import { checkArgumentCount } from '../arguments/count.js';
import { checkOptions } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkChoice, checkFunction, checkWait } from '../arguments/values.js';
import type { CallOptions } from '../calls/call.js';
import type { CallContext, LeaseContext } from '../core/contexts.js';
import { invalidArgument, type LeadershipLostError, RaftdError } from '../base/errors.js';
import { GRANT_VIEW, viewIn } from '../keys/grant-view.js';
import { stopBudgetMs, workMs } from '../leases/deadline.js';
import { timeoutOfAnswer } from '../calls/deadline-sweep.js';
import { currentHolder } from '../base/scopes.js';
import { whenAborted } from '../time/waiting.js';
import type { Grant } from './grant.js';
import { GrantGuard, type LeadershipGuard } from './leadership-guard.js';
import type { LeadershipState } from './leadership-state.js';
import { type Progress, resume } from './checkpoint.js';
import { GrantForGuards } from './grant-for-guards.js';

export interface LeadershipEvents {
  /** Emitted with the new state on each change. */
  readonly state: LeadershipState;
  /** Emitted once if the leadership is lost rather than resigned. */
  readonly lost: LeadershipLostError;
}

/** One period of leadership. Once lost or resigned, it never becomes valid again. */
export class Leadership {
  readonly #core: LeaseContext;
  readonly #grant: Grant;
  /** Key writes that commit only while this leadership is current. */
  readonly guard: LeadershipGuard;

  constructor(core: LeaseContext, grant: Grant) {
    this.#core = core;
    this.#grant = grant;
    const view = new GrantForGuards(core, grant);
    Object.defineProperty(this, GRANT_VIEW, { value: view });
    this.guard = new GrantGuard(core, grant, view);
  }

  /** The name of the election or lock. */
  get election(): string {
    return this.#grant.facts.election;
  }

  /** The name under which this worker campaigned. */
  get candidate(): string {
    return this.#grant.facts.candidate;
  }

  /** The fencing token. It is greater than every token that the cluster issued before. */
  get token(): FencingToken {
    return this.#grant.facts.token;
  }

  /** The campaign id, which identifies this holder to the cluster and to fenced resources. */
  get holder(): CampaignId {
    return this.#grant.facts.campaignId;
  }

  /** The id of the lease on which the grant depends. */
  get lease(): LeaseId {
    return this.#grant.lease.id;
  }

  /** The TTL of the grant's lease. */
  get ttlMs(): number {
    return this.#grant.lease.ttlMs;
  }

  /** The metadata of the campaign. */
  get metadata(): Uint8Array {
    return this.#grant.facts.metadata;
  }

  /**
   * Aborts with LEADERSHIP_LOST before the lease can expire. A blocked event loop delays the abort,
   * but `assertHeld()` and writes through `guard` read the clock and so still detect the loss.
   */
  get signal(): AbortSignal {
    return this.#grant.signal;
  }

  /** The current state. Each access checks the lease deadline. */
  get state(): LeadershipState {
    return this.#grant.state;
  }

  /**
   * True while the leadership is held: in the state `leading`, and also in `suspect`, where lease
   * renewals appear to be failing but the lease has not expired.
   */
  get held(): boolean {
    return this.#grant.held;
  }

  /** Time until work must stop, or 0 if the leadership has ended. */
  get remainingMs(): number {
    return this.#grant.remainingMs;
  }

  /**
   * The time allowed for stopping work: from when `remainingMs` reaches 0 until the lease can
   * expire.
   */
  get stopBudgetMs(): number {
    const { grace, ttlMs } = this.#grant.lease;
    return stopBudgetMs(grace?.ms ?? ttlMs);
  }

  /** Why the leadership ended, or undefined while it is held. */
  get loss(): LeadershipLostError | undefined {
    return this.#grant.loss;
  }

  /**
   * Throws LEADERSHIP_LOST if the leadership has ended. Throws the retryable LEADERSHIP_SUSPECT
   * while renewals fail (with `onSuspect: 'pause'`) or less than `minRemainingMs` is left. Throws
   * INVALID_ARGUMENT if `minRemainingMs` is too large ever to be met with this TTL or grace period.
   */
  assertHeld(minRemainingMs = 0): void {
    if (!(minRemainingMs >= 0)) throw invalidArgument('minRemainingMs', 'must be at least 0');
    const { grace, ttlMs } = this.#grant.lease;
    const spanMs = grace?.ms ?? ttlMs;
    if (minRemainingMs >= workMs(spanMs)) {
      const span = grace === undefined ? 'TTL' : 'grace';
      const most = `${Math.floor(workMs(spanMs))}, the maximum for a ${span} of ${spanMs} ms`;
      throw invalidArgument('minRemainingMs', `must be below ${most}`);
    }
    this.#grant.assertHeld(minRemainingMs);
  }

  /**
   * Waits while the state is `suspect`, that is, until lease renewals are acknowledged again.
   * Rejects with LEADERSHIP_LOST if the leadership is lost, or with TIMEOUT after `timeoutMs`. The
   * wait lasts at most one TTL, unless `calmMs` is set or each renewal takes half the TTL or more.
   */
  async untilHeld(options: CallOptions = {}): Promise<void> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.CALL, options);
    checkWait('timeoutMs', options.timeoutMs);
    return untilHeld(this.#core, this.#grant, options);
  }

  /** Reads the election's last checkpoint. Call it before you start working. */
  async resume<T>(options: CallOptions = {}): Promise<Progress<T>> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.CALL, options);
    this.#grant.assertAlive();
    const { election, guard } = this;
    const signal = this.#grant.writing;
    return resume<T>(this.#core.requests, { election, guard, signal }, options);
  }

  /**
   * Adds a listener for future events, and returns a function that removes it. Errors from the
   * listener become process warnings.
   */
  on<T extends keyof LeadershipEvents>(
    event: T,
    listener: (value: LeadershipEvents[T]) => void,
  ): () => void {
    checkFunction('listener', listener);
    checkChoice('event', event, ['state', 'lost']);
    checkArgumentCount(arguments, 2);
    let last = this.#grant.state;
    return this.#grant.onChange(() => {
      const { state, loss } = this.#grant;
      if (state === last) return;
      last = state;
      const events: Partial<LeadershipEvents> = {
        state,
        ...(state === 'lost' && loss !== undefined && { lost: loss }),
      };
      const value = events[event];
      if (value !== undefined) return listener(value);
    });
  }

  /** Calls `listener` when the deadline or state changes. Returns a function that removes it. */
  onChange(listener: () => void): () => void {
    checkFunction('listener', listener);
    return this.#grant.onChange(listener);
  }

  /**
   * Gives up leadership, and resolves once the cluster confirms. Call it after work has stopped. It
   * is safe to call again. `timeoutMs` (default `releaseTimeoutMs`) and `signal` limit only the
   * wait for confirmation. Resolves immediately if the leadership is already lost. Inside a `run()`
   * callback with `onStuck: 'exit'`, it also resolves immediately, and the release happens when the
   * callback finishes.
   */
  async resign(options: CallOptions = {}): Promise<void> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.CALL, options);
    return this.#grant.resign(options);
  }

  /** Gives up the grant at the end of an `await using` block. */
  async [Symbol.asyncDispose](): Promise<void> {
    const { election } = this;
    await this.#grant.resign().catch((error: unknown) => {
      this.#core.ports.log.warn(
        { event: 'resign_failed', err: error, election },
        'could not resign; the leadership or lock will expire with its lease',
      );
    });
  }
}

/** Returns the leadership or lock of the enclosing `run` body, if any. It may have been lost. */
export function currentLeadership(): Leadership | undefined {
  const holder = currentHolder();
  return (holder && (viewIn(holder)?.forJob ?? holder)) as Leadership | undefined;
}

/** Returns the fencing token of the enclosing `run` body, if any. */
export function currentToken(): FencingToken | undefined {
  return (currentHolder() as Leadership | undefined)?.token;
}

/**
 * Resolves once work may continue (`grant.isPaused` is false). Work pauses while lease renewals are
 * not acknowledged. Rejects if the leadership or lock ends.
 */
function untilHeld(
  core: CallContext,
  grant: Grant,
  { signal, timeoutMs }: CallOptions,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const finish = (settle: () => void): void => {
      unlisten();
      cancel?.();
      unlistenAbort();
      settle();
    };
    const refresh = (): void => {
      const { loss } = grant;
      if (loss !== undefined) finish(() => reject(loss));
      else if (!grant.isPaused) finish(resolve);
    };
    const onAbort = (): void => finish(() => reject(signal?.reason));
    const onTimeout = (): void => {
      const message =
        `lease renewals for election ${grant.facts.election} are still not reliably confirmed ` +
        `after ${timeoutMs} ms`;
      finish(() => reject(new RaftdError('TIMEOUT', message, { class: 'rejected' })));
    };
    const unlisten = grant.onChange(refresh);
    const cancel =
      timeoutMs === undefined ? undefined : timeoutOfAnswer(core.ports, timeoutMs, onTimeout);
    const unlistenAbort = whenAborted(signal, onAbort);
    if (signal?.aborted) onAbort();
    else refresh();
  });
}
