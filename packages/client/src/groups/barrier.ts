import { checkArgumentCount } from '../arguments/count.js';
import { checkOptions } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkInteger, checkWait } from '../arguments/values.js';
import { waitLimit, type WaitLimit } from '../calls/wait-limit.js';
import type { LeaseContext } from '../core/contexts.js';
import type { ObserveOptions } from '../elections/observe.js';
import { RaftdError } from '../base/errors.js';
import type { KeyValue } from '../keys/key-value.js';
import { txn } from '../keys/txn.js';
import type { Subscription } from '../watches/subscription.js';
import {
  joinGroup,
  type JoinOptions,
  type MemberKey,
  type Membership,
  observeMembers,
  prefixOf,
} from './group.js';

export interface EnterOptions extends JoinOptions {
  /** The maximum wait for the other parties; 0 does not wait. Default: no limit. */
  readonly timeoutMs?: number | undefined;
}

/**
 * A double barrier: the parties wait for each other both when they enter and when they leave. The
 * parties are the members of the group that has the barrier's name. Before the name is reused, all
 * parties must await `leave()`, or earlier parties may be counted again.
 */
export class Barrier {
  readonly name: string;
  readonly parties: number;
  readonly #core: LeaseContext;

  constructor(core: LeaseContext, name: string, parties: number) {
    checkInteger('parties', parties, 1);
    this.name = name;
    this.parties = parties;
    this.#core = core;
  }

  /**
   * Resolves once all parties are waiting at the barrier at the same time. A party can still fail
   * after that.
   *
   * After `timeoutMs`, this party withdraws and the call rejects with TIMEOUT, unless the barrier
   * opens first. Withdrawing can take `releaseTimeoutMs` longer, and the error's class is
   * `indeterminate` if the withdrawal is not confirmed. To the other parties, an abort, a lost
   * lease or closing the client looks like a crash. OUTCOME_UNKNOWN means that the barrier may have
   * opened during a disconnection.
   */
  async enter(options: EnterOptions = {}): Promise<Entered> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.JOIN, options);
    const core = this.#core;
    const { timeoutMs, ...join } = options;
    checkWait('timeoutMs', timeoutMs);
    const prefix = prefixOf(this.name);
    const limits = { signal: options.signal, timeoutMs };
    const stop = waitLimit(core, `barrier ${this.name}`, limits, 'did not open');
    const gone = new AbortController();
    let isCounted = false;
    const onStop = (): void => {
      // Once this party has joined, the other parties count it as present, so a timeout must not
      // end the wait directly. Instead, `markTimedOut()` records the timeout in the cluster, so
      // that all parties agree on who entered.
      if (!isCounted || stop.signal.reason !== stop.late) gone.abort(stop.signal.reason);
    };
    if (stop.signal.aborted) onStop();
    stop.signal.addEventListener('abort', onStop, { once: true });
    const { signal } = gone;
    let states: States | undefined;
    let membership: Membership | undefined;
    try {
      const observing = { options: { signal }, keepsAlive: true };
      states = observeMembers(
        core,
        prefix,
        observing,
        (members, hasGap): State => ({
          parties: members.slice(),
          hasGap,
        }),
      );
      // Start observing before joining, so that no state that includes this party is missed.
      await states.next();
      membership = await joinGroup(core, this.name, { ...join, signal }, () => {
        signal.throwIfAborted();
        isCounted = true;
        const { releaseTimeoutMs } = core.options;
        const limitMs = timeoutMs === undefined ? undefined : Math.max(timeoutMs, releaseTimeoutMs);
        return { signal, timeoutMs: limitMs };
      });
      const present = await this.#untilAllArrive(states, membership, stop);
      return new Entered(core, prefix, membership, present);
    } catch (error) {
      if (membership !== undefined) core.background(membership.leave());
      if (core.closing.aborted) throw core.closing.reason;
      return await core.requests.explain(error, { keys: prefix });
    } finally {
      await states?.return();
      stop.unlink();
    }
  }

  async #untilAllArrive(
    states: States,
    membership: Membership,
    stop: WaitLimit,
  ): Promise<readonly MemberKey[]> {
    const { signal } = membership;
    let own: MemberKey | undefined;
    let timingOut: Promise<void> | undefined;
    let failure: unknown;
    const onLost = (): void => void states.return();
    const onLate = (): void => {
      if (own === undefined || stop.signal.reason !== stop.late) return;
      timingOut ??= markTimedOut(this.#core, own.record).catch((error: unknown) => {
        failure = new RaftdError(
          'TIMEOUT',
          `${stop.late.message}; could not confirm that this party left the barrier`,
          {
            cause: error,
          },
        );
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
        // All parties see the same sequence of states, so they reach the same decision.
        const waiting = parties.filter((party) => !hasTimedOut(party));
        if (!hasTimedOut(own) && waiting.length >= this.parties) return waiting;
        if (hasGap) throw missed(this.name);
        if (hasTimedOut(own)) {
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

/** Whether the party has timed out, and so no longer counts toward opening the barrier. */
const hasTimedOut = ({ record }: MemberKey): boolean => record.version > 1;

interface State {
  readonly parties: readonly MemberKey[];
  readonly hasGap: boolean;
}

type States = Subscription<State>;

/**
 * The error for a client that missed some of the barrier's updates. It cannot tell whether the
 * barrier opened, because the other parties may have entered and left in the meantime.
 */
function missed(barrier: string): RaftdError {
  const message = `barrier ${barrier} may have opened while this client was disconnected`;
  return new RaftdError('OUTCOME_UNKNOWN', message, { details: { barrier } });
}

/**
 * Tells the other parties that this one has timed out. It rewrites the party's key, and a key
 * version above 1 means "timed out".
 */
async function markTimedOut(core: LeaseContext, { key, value, lease }: KeyValue): Promise<void> {
  const isThere = { key, target: 'version', operator: '=', operand: 1 } as const;
  const leased = lease === undefined ? {} : { lease };
  const asked = { compare: [isThere], then: [{ type: 'put', key, value, ...leased }] } as const;
  await txn(core, asked, { timeoutMs: core.options.releaseTimeoutMs });
}

/** A barrier that all parties have entered. */
export class Entered {
  readonly #core: LeaseContext;
  readonly #prefix: string;
  readonly #membership: Membership;
  /**
   * The creation revisions of the parties' keys. They identify parties, because ids can be reused.
   */
  readonly #present: ReadonlySet<number>;
  #isOver = false;

  constructor(
    core: LeaseContext,
    prefix: string,
    membership: Membership,
    present: readonly MemberKey[],
  ) {
    this.#core = core;
    this.#prefix = prefix;
    this.#membership = membership;
    this.#present = new Set(present.map(({ record }) => record.createRevision));
  }

  /** Aborts when this party's lease is lost. The other parties may then consider it gone. */
  get signal(): AbortSignal {
    return this.#membership.signal;
  }

  /**
   * Leaves, and resolves when all other parties have left or their leases have expired. That does
   * not prove that they finished their work. `signal` cancels only the wait. It is safe to call
   * `leave()` again.
   */
  async leave(options: ObserveOptions = {}): Promise<void> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.SIGNAL, options);
    const { signal } = options;
    if (this.#isOver) return;
    await this.#membership.leave();
    const show = (members: readonly MemberKey[]): boolean =>
      members.some(({ record }) => this.#present.has(record.createRevision));
    const observing = { options: { signal }, keepsAlive: true };
    for await (const isOccupied of observeMembers(this.#core, this.#prefix, observing, show)) {
      if (isOccupied) continue;
      this.#isOver = true;
      return;
    }
    throw this.#core.ended(false);
  }

  /** Leaves without waiting for the others. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#membership[Symbol.asyncDispose]();
  }
}
