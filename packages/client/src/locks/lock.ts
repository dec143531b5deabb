import { checkArgumentCount, rejectExtra } from '../arguments/count.js';
import { checkOptions } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkFunction, checkName } from '../arguments/values.js';
import type { CallOptions } from '../calls/call.js';
import type { LeaseContext } from '../core/contexts.js';
import { isStuck } from '../base/error-classes.js';
import {
  afterBody,
  type BodyState,
  invalidArgument,
  type LeadershipLostError,
  RaftdError,
} from '../base/errors.js';
import { noteFailure } from '../base/running-attempt.js';
import { runAsHolder } from '../base/scopes.js';
import {
  campaign,
  type CampaignOptions,
  checkCampaign,
  type GrantOptions,
  win,
} from '../elections/campaign.js';
import { checkKillSwitch } from '../work/kill-switch.js';
import type { Grant } from '../elections/grant.js';
import { Leadership } from '../elections/leadership.js';
import { afterRaise, raised } from '../elections/raise-first.js';
import { type RunArguments, startRun } from '../work/start-run.js';
import { runOnce, type WorkOptions } from '../work/run-once.js';

export interface LockOptions extends Omit<CampaignOptions, 'candidate' | 'timeoutMs'> {
  /** Takes a read lock. It queues behind any writer that is already waiting. Default: false. */
  readonly shared?: boolean | undefined;
  /**
   * The maximum wait; 0 tries once. If others hold the lock, the call then fails with TIMEOUT and
   * `details.reason` is `busy`. No other failure has that reason. The cluster always gets at least
   * 1 s for its first answer. Default: no limit.
   */
  readonly waitMs?: number | undefined;
  /** Aborts the wait. Unlike `signal`, it has no effect once the lock is held. */
  readonly waitSignal?: AbortSignal | undefined;
  /**
   * After this long, the lock's signal aborts (reason `held-too-long`) and renewals stop, so the
   * lock is free once it is released or its TTL has passed. Not with `onLease`. Default: no limit.
   * While the main thread is blocked, a keep-alive thread renews for up to `blockedMaxMs`.
   */
  readonly maxHoldMs?: number | undefined;
  /** A display name. Default: the client's `label`. */
  readonly candidate?: string | undefined;
}

export interface LockRunOptions extends LockOptions, WorkOptions {}

export type LockBody<T> = (lock: HeldLock) => Promise<T> | T;

/** An acquired lock. Once lost or released, it never becomes valid again. */
export class HeldLock extends Leadership {
  /** Releases the lock. Releasing it twice, or after it was lost, is not an error. */
  release(options: CallOptions = {}): Promise<void> {
    return rejectExtra(arguments, 1) ?? this.resign(options);
  }
}

/** A handle for a lock, which is the election of the same name. Locks are not reentrant. */
export class Lock {
  readonly name: string;
  readonly #core: LeaseContext;

  constructor(core: LeaseContext, name: string) {
    this.#core = core;
    this.name = name;
  }

  /** Waits for the lock. `await using` releases it at the end of the block. */
  async acquire(options: LockOptions = {}): Promise<HeldLock> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.ACQUIRE, options);
    const core = this.#core;
    const grant = await win(core, this.name, toCampaign(core, this.name, options)).catch(
      noteFailure,
    );
    return await raised(new HeldLock(core, grant), options.signal);
  }

  /**
   * Acquires the lock, runs the callback once, and releases the lock when the callback finishes.
   * Resolves with the callback's value, or rejects with its error, `signal.reason` or
   * LEADERSHIP_LOST. Also rejects if the lock is not acquired, for example within `waitMs`.
   * Once the callback has started, no `RaftdError` has the class `rejected`, and `details.body` is
   * `returned`, `threw` or `running`. Only `signal.reason` itself lacks that, after an early stop.
   */
  run<T>(body: LockBody<T>): Promise<T>;
  run<T>(options: LockRunOptions | undefined, body: LockBody<T>): Promise<T>;
  run<T>(...args: RunArguments<LockRunOptions, LockBody<T>>): Promise<T> {
    return startRun(this.#core, args, (options, body) => this.#run(options, body));
  }

  async #run<T>(options: LockRunOptions, body: (lock: HeldLock) => Promise<T> | T): Promise<T> {
    checkOptions(shapes.LOCK_RUN, options);
    return await runLocked(this.#core, this.name, options, body);
  }
}

/** Implements `Lock.run` and `Semaphore.run`. */
export function runLocked<T>(
  core: LeaseContext,
  name: string,
  options: LockRunOptions,
  body: LockBody<T>,
): Promise<T> {
  return runHolding(core, options, body, async () => {
    const grant = await campaign(core, name, toCampaign(core, name, options));
    const held = new HeldLock(core, grant);
    return { grants: [grant], locks: [held], held };
  });
}

/** One or several locks, and the object that stands for them in the body. */
interface Taken<Held> {
  readonly grants: readonly Grant[];
  readonly locks: readonly HeldLock[];
  readonly held: Held;
}

/** Takes locks, runs the body once, and returns its value or throws what `run()` rejects with. */
export async function runHolding<Held extends Pick<HeldLock, 'held' | 'signal'>, T>(
  core: LeaseContext,
  options: LockRunOptions,
  body: (held: Held) => Promise<T> | T,
  take: () => Promise<Taken<Held>>,
): Promise<T> {
  checkFunction('body', body);
  checkKillSwitch(core, options);
  let state: BodyState = 'not-started';
  try {
    const { grants, locks, held } = await take();
    const call = (): Promise<T> | T => {
      state = 'threw';
      return runAsHolder(core.origin, grants[0] as Grant, locks, () => body(held));
    };
    const end = await runOnce(core, grants, options, () => afterRaise(held, call));
    if (end.type === 'returned') state = 'returned';
    if (end.type === 'threw' && end.body !== 'aborted') throw end.error;
    if (end.type === 'returned' && end.loss === undefined) return end.value;
    // Of several locks, the signal names the one that ended first.
    const loss = held.signal.reason as LeadershipLostError;
    throw loss.reason === 'aborted' ? loss.cause : loss;
  } catch (error) {
    throw withBodyState(error, state, options.signal);
  }
}

/**
 * Returns a copy of the error with `details.body`. The reason of the caller's `signal` is passed on
 * itself, so that the caller can recognize it, unless it would hide that the body has finished.
 */
export function withBodyState(error: unknown, body: BodyState, signal?: AbortSignal): unknown {
  if (!(error instanceof RaftdError) || isStuck(error)) return error;
  const hasRun = body !== 'not-started';
  const isAbort = error === signal?.reason && body !== 'returned';
  if (error.code !== 'CLIENT_CLOSED') return hasRun && !isAbort ? afterBody(error, body) : error;
  return new RaftdError(
    error.code,
    hasRun ? `the client is closed; the body ${body}` : error.message,
    {
      class: hasRun ? 'indeterminate' : error.class,
      attempts: error.attempts,
      details: { ...error.details, body },
      cause: error,
    },
  );
}

/** Validates a lock's name and options, and returns the options of its campaign. */
export function toCampaign(core: LeaseContext, name: string, options: LockOptions): GrantOptions {
  if (Array.isArray(name))
    throw invalidArgument('lock', 'must be one name; for several, use client.locks(names)');
  const { waitMs, candidate, ...rest } = options;
  if (rest.maxHoldMs !== undefined && rest.onLease !== undefined) {
    throw invalidArgument('maxHoldMs', 'cannot be combined with onLease, which keeps the lock');
  }
  const label = candidate ?? core.options.label;
  const asked = { isLock: true, ...rest, candidate: label, timeoutMs: waitMs };
  checkCampaign(core, checkName('lock', name), asked);
  return asked;
}
