import type { LeaseId, LiveGrant, RenewalResult } from '@raftd/protocol';
import { Deadline } from './deadline.js';
import type { LossReason } from '../errors.js';
import type { Grace, Sending } from './grace.js';
import type { LeaseMemory } from '../keep-alive-thread/lease-memory.js';
import { type Cancel, type Logger, timerDelayMs } from '../ports.js';
import type { CorePorts } from '../timekeeper.js';
import type { Instant } from '../instant.js';

export interface LeaseListener {
  /** Receives the lease's current grants, as listed in the reply to renewal number `attempt`. */
  onGrants?(grants: readonly LiveGrant[], attempt: number): void;
  /** Called when a renewal is answered, before the lease deadline is extended. */
  onRenewed?(result: RenewalResult, sentAt: Instant): void;
  /** Called when the last renewal's connection closes or the event loop stalls for too long. */
  onShaken?(): void;
  /** Called when the deadline or the value of `suspect` changes. */
  onChange?(): void;
  /** Called when the lease is lost. No other callback follows. */
  onLost?(reason: LossReason, cause: unknown, lease: HeldLease): void;
}

const SHORT_TTL_MS = 3_000;

export function warnIfShort(ttlMs: number, log: Logger): void {
  if (ttlMs < SHORT_TTL_MS)
    log.warn(
      { event: 'short_ttl', ttlMs },
      'a lease with this TTL may expire during a Raft failover',
    );
}

/**
 * The local state of a lease. Every check reads the clocks, and the timer only notifies listeners.
 * A lost lease never becomes held again.
 */
export class HeldLease {
  readonly id: LeaseId;
  readonly ttlMs: number;
  /** Undefined if the lease has no grace period. */
  readonly grace: Grace | undefined;
  readonly #ports: CorePorts;
  readonly #deadline: Deadline;
  /** The array is replaced, never modified, so it is safe to iterate while listeners change. */
  #listeners: readonly LeaseListener[] = [];
  #attempt = 0;
  #lost: LossReason | undefined;
  /** Whether a lost connection or an event-loop stall has occurred since the last renewal. */
  #shaken = false;
  #cancelTimer: Cancel | undefined;
  /** Set if the keep-alive thread renews this lease. */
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

  /** The highest known renewal attempt number, from any client. */
  get attempt(): number {
    return Math.max(this.#attempt, this.#memory?.attempt ?? 0);
  }

  /** Set if the keep-alive thread renews this lease. */
  get memory(): LeaseMemory | undefined {
    return this.#memory;
  }

  /** Whether renewals may currently be sent. */
  get renewable(): boolean {
    return true;
  }

  /** Returns whether work may continue, and marks the lease as lost if not. */
  check(now?: Instant): boolean {
    if (this.#lost !== undefined) return false;
    if (this.#untilStopMs(now ?? this.#now()) > 0) return true;
    this.lose('expired');
    return false;
  }

  /** Time until work must stop, or 0 if the lease is lost. */
  get remainingMs(): number {
    return this.check() ? this.#untilStopMs(this.#now()) : 0;
  }

  /** When the last acknowledged renewal was sent, on the monotonic clock. */
  get acknowledgedAtMs(): number {
    return this.#standing().sentAtMs;
  }

  /** When the last acknowledged renewal was sent, on the monotonic and wall clocks. */
  get acknowledgedAt(): Instant {
    return this.#standing().sentAt;
  }

  /** Time until the cluster may expire the lease. Negative once that has passed. */
  get untilPassedMs(): number {
    const now = this.#now();
    const byGraceMs = this.grace?.remainingMs(now) ?? Number.POSITIVE_INFINITY;
    return Math.min(this.#standing().remainingMs(now), byGraceMs);
  }

  /** Whether no renewal was acknowledged for half the TTL, or the last one's connection closed. */
  get suspect(): boolean {
    return this.isSuspectAt(this.#now());
  }

  isSuspectAt(now: Instant): boolean {
    const sinceMs = this.#standing().sinceAcknowledgedMs(now);
    return this.#shaken || sinceMs >= this.ttlMs / 2;
  }

  listen(listener: LeaseListener): Cancel {
    this.#listeners = this.#listeners.concat(listener);
    return () => {
      const at = this.#listeners.indexOf(listener);
      if (at !== -1) this.#listeners = this.#listeners.toSpliced(at, 1);
    };
  }

  /** Makes the lease's deadline include renewals that the keep-alive thread records in `memory`. */
  follow(memory: LeaseMemory): void {
    this.#memory = memory;
  }

  /** Tells the keep-alive thread the token of the grant that uses this lease, or 0 for no grant. */
  relyOn(token: bigint): void {
    this.#memory?.relyOn(token);
  }

  nextAttempt(): number {
    this.#attempt = this.attempt + 1;
    return this.#attempt;
  }

  /** Records the call that carries a renewal attempt. */
  sent(attempt: number, sending: Sending): void {
    this.grace?.sent(attempt, sending);
  }

  /**
   * Handles a renewal result. The deadline moves only if the cluster applied the attempt. Returns
   * true if the renewal must be sent again because another client used a higher attempt number.
   */
  renewed(result: RenewalResult, sentAt: Instant): boolean {
    if (!this.check()) return false;
    if (result.outcome === 'not-found') return this.#lostBy('expired');
    // The attempt numbers are exhausted, so the lease cannot be renewed again.
    const spent = result.lastAttempt >= Number.MAX_SAFE_INTEGER;
    if (result.ending || spent) return this.#lostBy('revoked');
    const overtaken = !result.applied && result.attempt === this.#attempt;
    this.#attempt = Math.max(this.#attempt, result.lastAttempt);
    // Notify before moving the deadline: a grant that is ending must keep its old deadline.
    for (const listener of this.#listeners) {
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
    for (const listener of this.#listeners) listener.onShaken?.();
    this.#changed();
  }

  /**
   * Handles an event-loop stall of `ms`. Sets `suspect` if the stall lasted at least a quarter of
   * the TTL and the lease was not renewed during it.
   */
  stoodStill(ms: number): void {
    if (ms < this.ttlMs / 4) return;
    const sinceMs = this.#standing().sinceAcknowledgedMs(this.#now());
    if (sinceMs >= ms) this.shake();
  }

  lose(reason: LossReason, cause?: unknown): void {
    if (this.#lost !== undefined) return;
    this.#lost = reason;
    this.#cancelTimer?.();
    const listeners = this.#listeners;
    this.#listeners = [];
    for (const listener of listeners) listener.onLost?.(reason, cause, this);
  }

  #lostBy(reason: LossReason): false {
    this.lose(reason);
    return false;
  }

  /** The deadline, including renewals from the keep-alive thread. */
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
    for (const listener of this.#listeners) listener.onChange?.();
  }

  /**
   * Sets a timer for the next state change. The timer sets itself again when it fires, so renewals
   * need not reset it.
   */
  #arm(): void {
    const now = this.#now();
    const untilStopMs = this.#untilStopMs(now);
    const untilSuspectMs = this.ttlMs / 2 - this.#standing().sinceAcknowledgedMs(now);
    const nextMs = untilSuspectMs > 0 ? Math.min(untilSuspectMs, untilStopMs) : untilStopMs;
    const timers = this.#ports.timers.shared ?? this.#ports.timers;
    this.#cancelTimer = timers.after(timerDelayMs(nextMs), this.#onTimer, { ref: true });
  }

  readonly #onTimer = (): void => {
    // Report an expiry at once. Defer a report of `suspect`, so that a renewal reply that has
    // already arrived is read first.
    if (!this.check()) return;
    if (this.suspect) this.#ports.timers.defer(() => this.#onSuspect());
    this.#arm();
  };

  #onSuspect(): void {
    if (this.check() && this.suspect) this.#changed();
  }
}
