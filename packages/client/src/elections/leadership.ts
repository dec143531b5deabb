import type { CampaignId, FencingToken, LeaseId } from '@raftd/protocol';
import type { Bytes, KeyRange } from '../keys/keys.js';
import type { CallOptions } from '../calls/call.js';
import { checkCall } from '../calls/check-call.js';
import type { ClientCore } from '../core.js';
import { stopBudgetMs, workMs } from '../leases/deadline.js';
import { invalidArgument, type LeadershipLostError, RaftdError } from '../errors.js';
import type { Grant, LeadershipState } from './grant.js';
import {
  type DeleteRangeResult,
  type DeleteResult,
  deleteKey,
  deleteRange,
  type PutOptions,
  type PutResult,
  type WriteOptions,
} from '../keys/kv.js';
import { checkWait } from '../calls/patience.js';
import { type Progress, resume } from './progress.js';
import { guardPlaces, type Txn, type TxnResult, txn } from '../keys/txn.js';
import { untilHeld } from './until-held.js';
import { checkOptions, isHandle } from '../options/check-options.js';
import * as shapes from '../options/shapes.js';
import { toGuards } from '../keys/guards.js';
import { put } from '../keys/put.js';

/**
 * Writes that commit only while this grant is current; FENCED otherwise, and it is lost. A body of
 * `run` that was told to stop may still write, until it has settled: a last checkpoint, say.
 */
export interface LeadershipGuard {
  put(key: Bytes, value: Bytes, options?: PutOptions): Promise<PutResult>;
  delete(key: Bytes, options?: WriteOptions): Promise<DeleteResult>;
  deleteRange(range: KeyRange, options?: WriteOptions): Promise<DeleteRangeResult>;
  txn(asked: Txn, options?: WriteOptions): Promise<TxnResult>;
}

export interface LeadershipEvents {
  /** Each change of `state`, with the new one. */
  readonly state: LeadershipState;
  /** The grant is lost, not resigned; `reason` says why. Once at most. */
  readonly lost: LeadershipLostError;
}

/**
 * One grant of leadership. It ends once and for ever: lost, or resigned; a new win is a new
 * handle with a new token.
 */
export class Leadership {
  readonly #core: ClientCore;
  readonly #grant: Grant;
  readonly guard: LeadershipGuard;

  constructor(core: ClientCore, grant: Grant) {
    this.#core = core;
    this.#grant = grant;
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

  /** The fencing token: greater than that of every earlier grant in the cluster. */
  get token(): FencingToken {
    return this.#grant.facts.token;
  }

  /** The campaign id, by which the cluster and guards know this one holder. */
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
   * Aborts with a LEADERSHIP_LOST error before the lease can pass on. A blocked event loop aborts
   * late: then only `assertHeld()` and the guards hold.
   */
  get signal(): AbortSignal {
    return this.#grant.signal;
  }

  /** Read from both clocks at every access, as everything below. */
  get state(): LeadershipState {
    return this.#grant.state;
  }

  /** The deadline is ahead: `leading` or `suspect`. */
  get held(): boolean {
    return this.#grant.held;
  }

  /** Until work must have stopped, ms; 0 once it is lost. */
  get remainingMs(): number {
    return this.#grant.remainingMs;
  }

  /** How long after `remainingMs` has run out the lease may pass on, ms: the time to stop in. */
  get stopBudgetMs(): number {
    const { grace, ttlMs } = this.#grant.lease;
    return stopBudgetMs(grace?.ms ?? ttlMs);
  }

  /** Why it ended; undefined while it is held. */
  get loss(): LeadershipLostError | undefined {
    return this.#grant.loss;
  }

  /**
   * Throws LEADERSHIP_LOST once the grant is over, and the retryable LEADERSHIP_SUSPECT while
   * renewals are not acknowledged (under `onSuspect: 'pause'`) or less than `minRemainingMs` is
   * left. Call it right before anything that only a leader may do. INVALID_ARGUMENT for more than
   * the TTL, or the grace, can ever leave.
   */
  assertHeld(minRemainingMs = 0): void {
    if (!(minRemainingMs >= 0)) throw invalidArgument('minRemainingMs', 'is not from 0');
    const { grace, ttlMs } = this.#grant.lease;
    const spanMs = grace?.ms ?? ttlMs;
    if (minRemainingMs >= workMs(spanMs)) {
      const span = grace === undefined ? 'TTL' : 'grace';
      const most = `${Math.floor(workMs(spanMs))}, the most that a ${span} of ${spanMs} ms leaves`;
      throw invalidArgument('minRemainingMs', `is not below ${most}`);
    }
    this.#grant.assertHeld(minRemainingMs);
  }

  /**
   * Resolves when `assertHeld()` passes again; rejects with LEADERSHIP_LOST. Either comes within
   * the TTL, unless doubt comes and goes (`calmMs`); TIMEOUT after `timeoutMs`, if given.
   */
  async untilHeld(options: CallOptions = {}): Promise<void> {
    checkOptions(this.#core, shapes.CALL, options);
    checkCall(options);
    checkWait('timeoutMs', options.timeoutMs);
    return untilHeld(this.#core, this.#grant, options);
  }

  /**
   * Where the leaders before this one have got to in their work, and how to go on from there:
   * `T` is what they gave to `checkpoint()`. Ask first, then work.
   */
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
   * Tells of what has changed by then: `state` and `held` already say so. Returns how to stop that.
   * Nothing comes of a grant that was over before: see `loss`. A listener that throws is logged.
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

  /** Called after the deadline moved or the state changed; returns how to stop that. */
  onChange(listener: () => void): () => void {
    checkListener(listener);
    return this.#grant.onChange(listener);
  }

  /**
   * Gives leadership back once work has stopped: here at once, in the cluster when this resolves.
   * Idempotent; where it fails it can be called again. After a loss it returns at once and
   * releases what may be left in the background. `timeoutMs`: default `releaseTimeoutMs`; an abort
   * of `signal` gives up the confirmation, not the resignation. In a body that runs under `onStuck:
   * 'exit'` it resolves at once, and the cluster hears of it when the body has settled.
   */
  async resign(options: CallOptions = {}): Promise<void> {
    checkOptions(this.#core, shapes.CALL, options);
    checkCall(options);
    return this.#grant.resign(options);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const { election } = this;
    await this.resign().catch((error: unknown) => {
      this.#core.ports.log.warn({ err: error, election }, 'the grant is left to expire');
    });
  }

  /** Adds this grant to the caller's guards. `places`: other arguments that may have guards. */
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
        // Another guard that is stale says nothing about this grant.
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
  if (typeof listener !== 'function') throw invalidArgument('listener', 'is not a function');
}
