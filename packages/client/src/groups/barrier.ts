import { checkCall } from '../calls/check-call.js';
import type { ClientCore } from '../core.js';
import { invalidArgument, RaftdError } from '../errors.js';
import { enlist, type JoinOptions, type Membership, observeRecords, prefixOf } from './group.js';
import type { KeyValue } from '../keys/key-value.js';
import type { ObserveOptions } from '../elections/observe.js';
import { checkWait, type Patience, patience } from '../calls/patience.js';
import type { Subscription } from '../watches/subscription.js';
import { txn } from '../keys/txn.js';
import { checkOptions } from '../options/check-options.js';
import * as shapes from '../options/shapes.js';

export interface EnterOptions extends JoinOptions {
  /** Longest wait for the others, ms; default: as long as it takes. 0: only if all are there. */
  readonly timeoutMs?: number | undefined;
}

/**
 * A double barrier: nobody begins before all parties are there, nobody is done before all are. Its
 * parties are the members of the group of its name, which also tells those inside who is left.
 *
 * For another round take another name, or let everybody wait for `leave()`: who skips that may find
 * somebody of the round before, and take him for one who waits.
 */
export class Barrier {
  readonly name: string;
  readonly parties: number;
  readonly #core: ClientCore;

  constructor(core: ClientCore, name: string, parties: number) {
    if (!Number.isSafeInteger(parties) || parties < 1) {
      throw invalidArgument('parties', 'is not a whole number from 1');
    }
    this.name = name;
    this.parties = parties;
    this.#core = core;
  }

  /**
   * Resolves once there was a moment, the same for all, at which all parties were there and waited.
   * That is all it says of the others: any of them may have died since, or may die as it begins,
   * which no barrier can prevent.
   *
   * Who does not wait for longer than `timeoutMs` leaves nobody alone: either this party is in with
   * the others, or it rejects with TIMEOUT and none of them has counted on it. That is agreed on
   * through the cluster, for which `releaseTimeoutMs` more may pass; class `indeterminate`: it was
   * not to be had. An abort of the signal, a lost lease and the client's end do not ask: to the
   * others they are a death, before that moment or after it. OUTCOME_UNKNOWN: it was cut off for so
   * long that the others may have begun and ended without it.
   */
  async enter(options: EnterOptions = {}): Promise<Entered> {
    checkOptions(this.#core, shapes.JOIN, options);
    const core = this.#core;
    checkCall(options);
    const { timeoutMs, ...join } = options;
    checkWait('timeoutMs', timeoutMs);
    const prefix = prefixOf(this.name);
    const stop = patience(core, `barrier ${this.name}`, options);
    const gone = new AbortController();
    let isCounted = false;
    const onStop = (): void => {
      // Once the others may count on this party it has to take leave of them.
      if (!isCounted || stop.signal.reason !== stop.late) gone.abort(stop.signal.reason);
    };
    if (stop.signal.aborted) onStop();
    stop.signal.addEventListener('abort', onStop, { once: true });
    const { signal } = gone;
    let states: States | undefined;
    let membership: Membership | undefined;
    try {
      states = observeRecords(
        core,
        prefix,
        { options: { signal }, keepsAlive: true },
        (records, hasGap) => {
          return { parties: toParties(prefix, records), hasGap };
        },
      );
      // What was there before, first: then no state with this party in it can be missed, also not
      // one that a quick party has left again.
      await states.next();
      membership = await enlist(core, this.name, { ...join, signal }, () => {
        signal.throwIfAborted();
        isCounted = true;
        const { releaseTimeoutMs } = core.options;
        const limitMs = timeoutMs === undefined ? undefined : Math.max(timeoutMs, releaseTimeoutMs);
        return { signal, timeoutMs: limitMs };
      });
      const present = await this.#untilFull(states, membership, stop);
      return new Entered(core, prefix, membership, present);
    } catch (error) {
      if (membership !== undefined) core.background(membership.leave());
      throw core.closing.aborted ? core.closing.reason : error;
    } finally {
      await states?.return();
      stop.unlink();
    }
  }

  async #untilFull(
    states: States,
    membership: Membership,
    stop: Patience,
  ): Promise<readonly Party[]> {
    const { signal } = membership;
    let own: Party | undefined;
    let renouncing: Promise<void> | undefined;
    let failure: unknown;
    const onLost = (): void => void states.return();
    const onLate = (): void => {
      if (own === undefined || stop.signal.reason !== stop.late) return;
      renouncing ??= renounce(this.#core, own.record).catch((error: unknown) => {
        failure = new RaftdError('TIMEOUT', `${stop.late.message}: others may count on it`, {
          cause: error,
        });
        void states.return();
      });
    };
    signal.addEventListener('abort', onLost, { once: true });
    stop.signal.addEventListener('abort', onLate, { once: true });
    try {
      for (;;) {
        const { value: state } = await states.next();
        signal.throwIfAborted();
        if (state === undefined) throw failure ?? this.#core.ended(false);
        const { parties, hasGap } = state;
        own = parties.find(({ id }) => id === membership.id);
        if (own === undefined) continue;
        // All see the same states in the same order: whoever was let in before this one, with it.
        const waiting = parties.filter(({ hasRenounced }) => !hasRenounced);
        if (!own.hasRenounced && waiting.length >= this.parties) return waiting;
        if (hasGap) throw missed(this.name);
        if (own.hasRenounced) {
          throw new RaftdError('TIMEOUT', stop.late.message, { class: 'rejected' });
        }
        stop.onQueued();
        if (stop.signal.aborted) onLate();
      }
    } finally {
      signal.removeEventListener('abort', onLost);
      stop.signal.removeEventListener('abort', onLate);
    }
  }
}

interface Party {
  readonly id: string;
  readonly record: KeyValue;
  /** Waits no more. It may be inside, but nobody is let in by counting on it. */
  readonly hasRenounced: boolean;
}

type States = Subscription<{ readonly parties: readonly Party[]; readonly hasGap: boolean }>;

/** It would wait for those who have been and gone. */
function missed(barrier: string): RaftdError {
  const message = `barrier ${barrier} may have opened while this client was cut off from it`;
  return new RaftdError('OUTCOME_UNKNOWN', message, { details: { barrier } });
}

function toParties(prefix: string, records: Iterable<KeyValue>): readonly Party[] {
  return Array.from(records, (record) => ({
    id: record.keyText.slice(prefix.length),
    record,
    hasRenounced: record.version > 1,
  }));
}

/** Writes the party's key a second time, which nothing else does. */
async function renounce(core: ClientCore, { key, value, lease }: KeyValue): Promise<void> {
  const isThere = { key, target: 'version', operator: '=', operand: 1 } as const;
  const leased = lease === undefined ? {} : { lease };
  const asked = { compare: [isThere], then: [{ type: 'put', key, value, ...leased }] } as const;
  await txn(core, asked, { timeoutMs: core.options.releaseTimeoutMs });
}

/** Inside the barrier, all together. */
export class Entered {
  readonly #core: ClientCore;
  readonly #prefix: string;
  readonly #membership: Membership;
  /** By the revision that made each a party: an id may come again. */
  readonly #present: ReadonlySet<number>;
  #isOver = false;

  constructor(core: ClientCore, prefix: string, membership: Membership, present: readonly Party[]) {
    this.#core = core;
    this.#prefix = prefix;
    this.#membership = membership;
    this.#present = new Set(present.map(({ record }) => record.createRevision));
  }

  /** Aborts when the others may think that this party is gone. */
  get signal(): AbortSignal {
    return this.#membership.signal;
  }

  /**
   * Goes out, and resolves once everybody who was in is out: each has said so, or has died, which
   * shows when its lease ends. So it does not say that all have done their part: have each write
   * that down. The signal ends the waiting, not the going. Idempotent; where it fails it can be
   * called again.
   */
  async leave(options: ObserveOptions = {}): Promise<void> {
    checkOptions(this.#core, shapes.SIGNAL, options);
    checkCall(options);
    const { signal } = options;
    if (this.#isOver) return;
    await this.#membership.leave();
    const show = (records: Iterable<KeyValue>): boolean => {
      return Array.from(records).some((record) => this.#present.has(record.createRevision));
    };
    const observing = { options: { signal }, keepsAlive: true };
    for await (const isAnybodyIn of observeRecords(this.#core, this.#prefix, observing, show)) {
      if (isAnybodyIn) continue;
      this.#isOver = true;
      return;
    }
    throw this.#core.ended(false);
  }

  /** Goes out without waiting for the others. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#membership[Symbol.asyncDispose]();
  }
}
