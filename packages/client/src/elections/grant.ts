import type { CampaignId, ChangeEvent, FencingToken, LiveGrant } from '@raftd/protocol';
import type { CallOptions } from '../calls/call.js';
import type { ClientCore } from '../core.js';
import { Doubt } from './doubt.js';
import { LeadershipLostError, type LossReason, RaftdError } from '../errors.js';
import type { HeldLease } from '../leases/held-lease.js';
import { afterReading, type Cancel, timerDelayMs } from '../ports.js';
import { LeaseShare } from '../leases/lease-share.js';
import { afterWithdrawal, own, revoke, withdraw } from '../leases/release.js';
import { tell } from '../tell.js';
import { traced, type TracedOperation } from '../tracing.js';

/** What the client does while no renewal is acknowledged but the deadline is still ahead. */
export type SuspectPolicy = 'pause' | 'continue-fenced' | 'abort';

export type LeadershipState = 'leading' | 'suspect' | 'resigning' | 'resigned' | 'lost';

export interface GrantTerms {
  readonly onSuspect: SuspectPolicy;
  /** See `Doubt`, ms. */
  readonly calmMs: number;
  /** There is nothing more to be told about it. */
  readonly stopPushes: () => void;
}

export interface GrantFacts {
  readonly election: string;
  readonly candidate: string;
  readonly campaignId: CampaignId;
  /** As the state machine gave it: leadership starts on nothing less (rule 14). */
  readonly token: FencingToken;
  readonly metadata: Uint8Array;
}

/**
 * One grant from its first moment to its end, which is final: a new win is a new grant with a new
 * token (C16). Every question reads the clocks.
 */
export class Grant {
  readonly facts: GrantFacts;
  readonly lease: HeldLease;
  readonly #core: ClientCore;
  readonly #onSuspect: SuspectPolicy;
  readonly #doubt: Doubt;
  /** The last renewal attempt that was built before the grant was known. */
  readonly #knownAtAttempt: number;
  readonly #controller = new AbortController();
  readonly #writing = new AbortController();
  readonly #listeners = new Set<() => void>();
  readonly #stopPushes: () => void;
  readonly #unlisten: Cancel;
  #end: 'none' | 'resigning' | 'resigned' | 'lost' = 'none';
  #loss: LeadershipLostError | undefined;
  #resigning: Promise<void> | undefined;
  #released = false;
  #isBound = false;
  #cancelCalm: Cancel | undefined;

  constructor(core: ClientCore, facts: GrantFacts, lease: HeldLease, options: GrantTerms) {
    this.facts = facts;
    this.lease = lease;
    this.#core = core;
    this.#onSuspect = options.onSuspect;
    this.#doubt = new Doubt(options.calmMs);
    this.#stopPushes = options.stopPushes;
    // In this order: whatever is renewed after these attempts, for this very grant.
    lease.relyOn(facts.token);
    this.#knownAtAttempt = lease.attempt;
    this.#unlisten = lease.listen({
      onGrants: (grants, attempt) => this.#onGrants(grants, attempt),
      onChange: () => this.#onChange(),
      onLost: (reason, cause) => this.lose(reason, cause),
    });
  }

  get signal(): AbortSignal {
    // Whoever asks after a blocked event loop sees the loss on the very next line (K-062).
    this.#check();
    return this.#controller.signal;
  }

  get state(): LeadershipState {
    this.#check();
    if (this.#end !== 'none') return this.#end;
    return this.#doubt.stands ? 'suspect' : 'leading';
  }

  /** Until work must stop, ms; 0 once it must have. */
  get remainingMs(): number {
    return this.#check() ? this.lease.remainingMs : 0;
  }

  get held(): boolean {
    return this.#check();
  }

  /** Why it ended; undefined while it is held. */
  get loss(): LeadershipLostError | undefined {
    this.#check();
    return this.#loss;
  }

  assertAlive(): void {
    if (!this.#check()) throw this.#loss ?? this.#lossError('expired');
  }

  /**
   * Nothing new may begin once it is over, but work that was told to stop may write down how far it
   * has come: until renewing stops the grant is current, and of a guarded write the cluster judges.
   */
  assertWritable(): void {
    if (this.#end !== 'resigning' || !this.lease.check()) this.assertAlive();
  }

  /** Aborts with the same reason as `signal`, once `assertWritable()` throws. */
  get writing(): AbortSignal {
    this.#check();
    return this.#writing.signal;
  }

  /** Held, but in a doubt over which work is to pause. */
  get isPaused(): boolean {
    return this.#check() && this.#onSuspect === 'pause' && this.#doubt.stands;
  }

  assertHeld(minRemainingMs: number): void {
    this.assertAlive();
    const { remainingMs } = this.lease;
    if (!this.isPaused && remainingMs >= minRemainingMs) return;
    const { election, token } = this.facts;
    const message = `the grant of ${election} is in doubt: ${Math.floor(remainingMs)} ms left`;
    const details = { election, token: token.toString(), remainingMs: Math.floor(remainingMs) };
    throw new RaftdError('LEADERSHIP_SUSPECT', message, { details });
  }

  onChange(listener: () => void): Cancel {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** A push about this campaign. It can only shorten what is held. */
  onPush(event: ChangeEvent): void {
    if (event.type === 'ending' && event.leader.holder === this.facts.campaignId) {
      this.lose('revoked');
    } else if (event.type === 'ended' && event.campaignId === this.facts.campaignId) {
      this.lose('revoked');
    }
  }

  /** A guarded write was refused: grants never come back, so this one is over. */
  onFenced(): void {
    this.lose('fenced');
  }

  /**
   * Order on loss: the state, then the signal, then who listens. Never a release (rule 7). Where
   * work winds up already, its time runs from here: the successor waits for the lease as it stood.
   */
  lose(reason: LossReason, cause?: unknown): void {
    if (this.#end !== 'none') return this.#stopRenewing();
    this.#end = 'lost';
    this.#finish(this.#lossError(reason, cause));
    this.#stopRenewing();
    this.#notify();
  }

  /**
   * The flag is down and work should settle; the grant is still ours, and renewed until it has
   * settled where `renew` says so.
   */
  stop(reason: LossReason, options: { readonly renew: boolean; readonly cause?: unknown }): void {
    if (this.#end === 'none') {
      this.#end = 'resigning';
      this.#finish(this.#lossError(reason, options.cause));
      this.#notify();
    }
    if (!options.renew) this.#stopRenewing();
  }

  /**
   * Work begins that the process may not outlive the grant for: until the returned function is
   * called, nobody's `resign()` lets a successor in.
   */
  bind(): Cancel {
    this.#isBound = true;
    return () => {
      this.#isBound = false;
    };
  }

  /** Confirmed by the cluster when it resolves; where it fails, it can be called again (K-069). */
  async resign(options: CallOptions = {}): Promise<void> {
    this.#check();
    if (this.#end === 'resigned') return;
    // Whoever runs the work resigns again once it has settled.
    if (this.#isBound) return this.stop('resigned', { renew: false });
    if (this.#end === 'lost') return this.releaseInBackground();
    this.stop('resigned', { renew: false });
    const { election } = this.facts;
    const describe = (): TracedOperation => ({ operation: 'resign', election });
    this.#resigning ??= traced('election', describe, () => this.#confirm(options)).finally(() => {
      this.#resigning = undefined;
    });
    await this.#resigning;
  }

  /**
   * After a loss, once work has stopped: what may still stand under this campaign goes, so that
   * the successor need not wait. Conditional on lease and campaign id: never another's.
   */
  releaseInBackground(): void {
    if (this.#released) return;
    this.#released = true;
    this.#cleanUp(withdraw(this.#core, this.#name()));
  }

  /** Leaves the grant to expire because its work is still running. A shared lease expires too. */
  abandon(): void {
    this.stop('stuck', { renew: false });
    if (this.lease instanceof LeaseShare) this.lease.whole.lose('stuck');
  }

  #cleanUp(withdrawal: Promise<unknown>): void {
    this.#core.background(afterWithdrawal(this.#core, this.lease, this.#name(), withdrawal));
  }

  async #confirm(options: CallOptions): Promise<void> {
    const withdrawal = withdraw(this.#core, this.#name(), own(this.#core, options));
    const isShared = this.lease instanceof LeaseShare;
    if (isShared) this.#cleanUp(withdrawal);
    await withdrawal;
    this.#end = 'resigned';
    this.#released = true;
    this.#notify();
    if (!isShared) this.#core.background(revoke(this.#core, this.lease.id));
  }

  #name(): { election: string; lease: HeldLease['id']; campaignId: CampaignId } {
    const { election, campaignId } = this.facts;
    return { election, lease: this.lease.id, campaignId };
  }

  /** Every question and every change comes by here, so that no doubt is overlooked. */
  #check(): boolean {
    if (this.#end !== 'none') return false;
    this.#core.loop.look();
    if (!this.lease.check()) {
      this.lose(this.lease.lost ?? 'expired');
      return false;
    }
    const { suspect } = this.lease;
    const nowMs = this.#core.ports.clock.monotonicMs();
    this.#doubt.look(suspect, nowMs);
    this.#awaitCalm(nowMs);
    if (this.#onSuspect !== 'abort' || !suspect) return true;
    this.lose('suspect');
    return false;
  }

  /** Nothing else happens when a damped doubt ends: whoever waits for it is told by a timer. */
  #awaitCalm(nowMs: number): void {
    const { calmAtMs } = this.#doubt;
    if (calmAtMs === undefined || this.#cancelCalm !== undefined) return;
    const look = (): void => {
      this.#cancelCalm = undefined;
      this.#onChange();
    };
    const { timers } = this.#core.ports;
    const delayMs = timerDelayMs(calmAtMs - nowMs);
    this.#cancelCalm = afterReading(timers, delayMs, look, { ref: false });
  }

  #onGrants(grants: readonly LiveGrant[], attempt: number): void {
    const { campaignId, token } = this.facts;
    const mine = grants.find((live) => live.campaignId === campaignId && live.token === token);
    // An attempt built before the grant was known may have been applied before it was made: that
    // it does not name it says nothing. That it is ending is true whatever the attempt.
    const isGone = mine === undefined && attempt > this.#knownAtAttempt;
    if (isGone || mine?.ending === true) this.lose('revoked');
  }

  #onChange(): void {
    if (this.#check()) this.#notify();
  }

  #lossError(reason: LossReason, cause?: unknown): LeadershipLostError {
    return new LeadershipLostError(this.facts.election, this.facts.token, reason, cause);
  }

  #finish(loss: LeadershipLostError): void {
    this.#loss = loss;
    this.#cancelCalm?.();
    this.#controller.abort(loss);
  }

  /** Until here the cluster may still tell that somebody ends it, also while work winds up. */
  #stopRenewing(): void {
    this.#unlisten();
    this.#stopPushes();
    this.lease.lose(this.#loss?.reason ?? 'resigned');
    this.#writing.abort(this.#loss);
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) tell(this.#core.ports.log, listener);
  }
}
