import type { LeaseId, LiveGrant, RenewalResult } from '@raftd/protocol';
import { Deadline } from './deadline.js';
import type { LossReason } from '../errors.js';
import type { Grace, Sending } from './grace.js';
import type { LeaseMemory } from '../keeper/lease-memory.js';
import { type Cancel, type Logger, timerDelayMs } from '../ports.js';
import type { CorePorts, Instant } from '../timekeeper.js';

export interface LeaseListener {
  /** The live grants that renewal `attempt` found. */
  onGrants?(grants: readonly LiveGrant[], attempt: number): void;
  /** A renewal was answered. Called before this lease's deadline moves. */
  onRenewed?(result: RenewalResult, sentAt: Instant): void;
  /** The connection of the last renewal was lost. */
  onShaken?(): void;
  /** The deadline moved, or doubt began or ended. */
  onChange?(): void;
  /** Last call. */
  onLost?(reason: LossReason, cause?: unknown): void;
}

const SHORT_TTL_MS = 3_000;

export function warnIfShort(ttlMs: number, log: Logger): void {
  if (ttlMs < SHORT_TTL_MS) log.warn({ ttlMs }, 'the TTL may not outlive a Raft fail-over');
}

/**
 * A lease this process holds, as far as it may believe. Everything is decided by reading both
 * clocks now; the timer only announces (rule 5). Once lost it is lost for ever (C16).
 */
export class HeldLease {
  readonly id: LeaseId;
  readonly ttlMs: number;
  /** Undefined: only the TTL ends it. */
  readonly grace: Grace | undefined;
  readonly #ports: CorePorts;
  readonly #deadline: Deadline;
  readonly #listeners = new Set<LeaseListener>();
  #attempt = 0;
  #lost: LossReason | undefined;
  /** The connection of the last acknowledgement is gone. */
  #shaken = false;
  #cancelTimer: Cancel | undefined;
  /** Where another thread renews it. */
  #memory: LeaseMemory | undefined;

  constructor(ports: CorePorts, id: LeaseId, ttlMs: number, sentAt: Instant, grace?: Grace) {
    this.id = id;
    this.ttlMs = ttlMs;
    this.grace = grace;
    this.#ports = ports;
    this.#deadline = new Deadline(ttlMs, sentAt);
    this.#arm();
  }

  get lost(): LossReason | undefined {
    return this.#lost;
  }

  /** Number of the last renewal attempt that was built, or that somebody else made. */
  get attempt(): number {
    return Math.max(this.#attempt, this.#memory?.attempt ?? 0);
  }

  /** What is shared with the thread that renews it; undefined: this one does. */
  get memory(): LeaseMemory | undefined {
    return this.#memory;
  }

  /** False: for the time being no renewal may go out. */
  get renewable(): boolean {
    return true;
  }

  /** Reads both clocks; from the end of the hold less the stop budget on it is false for ever. */
  check(): boolean {
    if (this.#lost !== undefined) return false;
    if (this.#untilStopMs(this.#now()) > 0) return true;
    this.lose('expired');
    return false;
  }

  /** Until work must stop, ms; 0 once lost. */
  get remainingMs(): number {
    return this.check() ? this.#untilStopMs(this.#now()) : 0;
  }

  /** The send that the deadline counts from, on the monotonic clock. */
  get acknowledgedAtMs(): number {
    return this.#standing().sentAtMs;
  }

  /** The send time that the deadline counts from, on both clocks. */
  get acknowledgedAt(): Instant {
    return this.#standing().sentAt;
  }

  /** Until it may be another's, ms, whether or not it is lost here; ≤ 0: it may be now. */
  get untilPassedMs(): number {
    const now = this.#now();
    const byGraceMs = this.grace?.remainingMs(now) ?? Number.POSITIVE_INFINITY;
    return Math.min(this.#standing().remainingMs(now), byGraceMs);
  }

  /** No acknowledgement for half the TTL, or its connection is gone. */
  get suspect(): boolean {
    const sinceMs = this.#standing().sinceAcknowledgedMs(this.#now());
    return this.#shaken || sinceMs >= this.ttlMs / 2;
  }

  listen(listener: LeaseListener): Cancel {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Another thread renews it from now on; what that learns counts here at every reading. */
  follow(memory: LeaseMemory): void {
    this.#memory = memory;
  }

  /** What stands on this lease from now on: a grant by its token, or nothing but the lease. */
  relyOn(token: bigint): void {
    this.#memory?.relyOn(token);
  }

  nextAttempt(): number {
    this.#attempt = this.attempt + 1;
    return this.#attempt;
  }

  /** Attempt `attempt` leaves by this call, now or later. */
  sent(attempt: number, sending: Sending): void {
    this.grace?.sent(attempt, sending);
  }

  /**
   * The answer to one attempt, by that attempt's own send time, however late it comes. Only what
   * moved the cluster's deadline may move ours: an attempt that a later one overtook did not, be
   * that ours or another holder's of this id. True: the latest attempt was overtaken, so that it
   * was somebody else's, and a new one, above theirs, is due.
   */
  renewed(result: RenewalResult, sentAt: Instant): boolean {
    if (!this.check()) return false;
    if (result.outcome === 'not-found') return this.#lostBy('expired');
    // Above the greatest number no attempt is left to us.
    const spent = result.lastAttempt >= Number.MAX_SAFE_INTEGER;
    if (result.ending || spent) return this.#lostBy('revoked');
    const overtaken = !result.applied && result.attempt === this.#attempt;
    this.#attempt = Math.max(this.#attempt, result.lastAttempt);
    // Before the deadline moves: a grant that somebody is ending passes on when the lease would
    // have ended without this renewal, and who holds it gives the lease up here.
    for (const listener of [...this.#listeners]) {
      listener.onGrants?.(result.grants, result.attempt);
      listener.onRenewed?.(result, sentAt);
    }
    if (!this.check()) return false;
    if (result.applied && this.#deadline.acknowledge(sentAt)) this.#shaken = false;
    if (result.applied) this.grace?.acknowledged(result.attempt);
    this.#changed();
    return overtaken;
  }

  shake(): void {
    if (this.#shaken || !this.check()) return;
    this.#shaken = true;
    for (const listener of [...this.#listeners]) listener.onShaken?.();
    this.#changed();
  }

  /**
   * The event loop stood still for so long. For a quarter of the TTL, in which a renewal was due,
   * that is doubt, unless one was sent and acknowledged meanwhile.
   */
  stoodStill(ms: number): void {
    const sinceMs = this.#standing().sinceAcknowledgedMs(this.#now());
    if (ms >= this.ttlMs / 4 && sinceMs >= ms) this.shake();
  }

  lose(reason: LossReason, cause?: unknown): void {
    if (this.#lost !== undefined) return;
    this.#lost = reason;
    this.#cancelTimer?.();
    const listeners = [...this.#listeners];
    this.#listeners.clear();
    for (const listener of listeners) listener.onLost?.(reason, cause);
  }

  #lostBy(reason: LossReason): false {
    this.lose(reason);
    return false;
  }

  /** The deadline with all that is known of it by now. */
  #standing(): Deadline {
    const sentAt = this.#memory?.acknowledgedAt;
    if (sentAt !== undefined && this.#deadline.acknowledge(sentAt)) this.#shaken = false;
    return this.#deadline;
  }

  #untilStopMs(now: Instant): number {
    const byGraceMs = this.grace?.untilStopMs(now) ?? Number.POSITIVE_INFINITY;
    return Math.min(this.#standing().untilStopMs(now), byGraceMs);
  }

  #now(): Instant {
    return this.#ports.time.now();
  }

  #changed(): void {
    for (const listener of [...this.#listeners]) listener.onChange?.();
  }

  /** One shot, ref'd, re-armed by what it finds: renewals need not touch it. */
  #arm(): void {
    const now = this.#now();
    const untilStopMs = this.#untilStopMs(now);
    const untilSuspectMs = this.ttlMs / 2 - this.#standing().sinceAcknowledgedMs(now);
    const nextMs = untilSuspectMs > 0 ? Math.min(untilSuspectMs, untilStopMs) : untilStopMs;
    const fire = (): void => this.#onTimer();
    this.#cancelTimer = this.#ports.timers.after(timerDelayMs(nextMs), fire, { ref: true });
  }

  #onTimer(): void {
    // The end waits for nothing; only doubt may be gone once an acknowledgement has been read.
    if (!this.check()) return;
    if (this.suspect) this.#ports.timers.defer(() => this.#onDoubt());
    this.#arm();
  }

  #onDoubt(): void {
    if (this.check() && this.suspect) this.#changed();
  }
}
