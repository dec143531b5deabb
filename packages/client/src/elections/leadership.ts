import type { LeadershipGuard } from './leadership-guard.js';
import type { CampaignId, FencingToken, LeaseId } from '@raftd/protocol';
import type { CallOptions } from '../calls/call.js';
import { checkCall } from '../calls/check-call.js';
import type { LeaseContext } from '../contexts.js';
import { stopBudgetMs, workMs } from '../leases/deadline.js';
import { invalidArgument, type LeadershipLostError, RaftdError } from '../errors.js';
import type { Grant } from './grant.js';
import type { LeadershipState } from './leadership-state.js';
import { deleteKey, deleteRange, type PutOptions } from '../keys/kv.js';
import { checkWait } from '../calls/wait-limit.js';
import { type Progress, resume } from './progress.js';
import { guardPlaces, txn } from '../keys/txn.js';
import { untilHeld } from './until-held.js';
import { checkOptions, isHandle } from '../options/check-options.js';
import * as shapes from '../options/shapes.js';
import { toGuards } from '../keys/guards.js';
import { put } from '../keys/put.js';

export interface LeadershipEvents {
  /** Emitted with the new state on each change. */
  readonly state: LeadershipState;
  /** Emitted once if the leadership is lost rather than resigned. */
  readonly lost: LeadershipLostError;
}

/** The guards of `@raftd/fencing` call this method. They do not import this package. */
const GUARDED = Symbol.for('raftd.guarded');

/** One period of leadership. Once lost or resigned, it never becomes valid again. */
export class Leadership {
  readonly #core: LeaseContext;
  readonly #grant: Grant;
  readonly guard: LeadershipGuard;

  constructor(core: LeaseContext, grant: Grant) {
    this.#core = core;
    this.#grant = grant;
    Object.defineProperty(this, GUARDED, { value: () => (grant.isGuarded = true) });
    this.guard = {
      put: (key, value, options = {}) =>
        this.#guarded(options, (all) => put(core, key, value, all)),
      delete: (key, options = {}) => this.#guarded(options, (all) => deleteKey(core, key, all)),
      deleteRange: (range, options = {}) =>
        this.#guarded(
          options,
          (all) => deleteRange(core, range, all),
          () => [range],
        ),
      txn: (asked, options = {}) =>
        this.#guarded(
          options,
          (all) => txn(core, asked, all),
          () => guardPlaces(asked),
        ),
    };
  }

  get election(): string {
    return this.#grant.facts.election;
  }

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

  get lease(): LeaseId {
    return this.#grant.lease.id;
  }

  get ttlMs(): number {
    return this.#grant.lease.ttlMs;
  }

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
   * wait lasts at most one TTL, except after repeated connection failures, when the state stays
   * `suspect` until renewals have been stable for `calmMs`.
   */
  async untilHeld(options: CallOptions = {}): Promise<void> {
    checkOptions(this.#core, shapes.CALL, options);
    checkCall(options);
    checkWait('timeoutMs', options.timeoutMs);
    return untilHeld(this.#core, this.#grant, options);
  }

  /** Reads the election's last checkpoint. Call it before you start working. */
  async resume<T>(options: CallOptions = {}): Promise<Progress<T>> {
    checkOptions(this.#core, shapes.CALL, options);
    checkCall(options);
    this.#grant.assertAlive();
    const { election, guard } = this;
    const signal = this.#grant.writing;
    return resume<T>(
      this.#core.requests,
      { election, guard, signal, log: this.#core.ports.log },
      options,
    );
  }

  /**
   * Adds a listener for future events, and returns a function that removes it. Errors from the
   * listener are logged.
   */
  on<T extends keyof LeadershipEvents>(
    event: T,
    listener: (value: LeadershipEvents[T]) => void,
  ): () => void {
    checkListener(listener);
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
    checkListener(listener);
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
    checkOptions(this.#core, shapes.CALL, options);
    checkCall(options);
    return this.#grant.resign(options);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const { election } = this;
    await this.resign().catch((error: unknown) => {
      this.#core.ports.log.warn(
        { event: 'resign_failed', err: error, election },
        'could not resign; the leadership or lock will expire with its lease',
      );
    });
  }

  /**
   * Runs a write that is conditional on this leadership's fencing token. `places` returns the
   * write's other arguments, which may name further tokens to check.
   */
  async #guarded<T>(
    options: PutOptions,
    write: (all: PutOptions) => Promise<T>,
    places: () => readonly object[] = () => [],
  ): Promise<T> {
    checkCall(options);
    const grant = this.#grant;
    grant.assertWritable();
    const { election, token } = grant.facts;
    const given = isHandle(options) ? {} : options;
    const guard = toGuards({ guard: { election, token } }, given);
    try {
      return await write({ ...given, guard });
    } catch (error) {
      if (error instanceof RaftdError && error.code === 'FENCED') {
        this.#core.metrics.fencedWrites += 1;
        // FENCED means that this leadership is lost, unless the write also carried another token
        // for the election that the error names. In that case, the error may be about the other
        // token.
        const others = toGuards(given, ...places()).filter(
          (it) => it.election !== election || it.token !== token,
        );
        if (!others.some((it) => it.election === error.details['election'])) grant.onFenced();
      }
      throw error;
    }
  }
}

function checkListener(listener: unknown): void {
  if (typeof listener !== 'function') throw invalidArgument('listener', 'must be a function');
}
