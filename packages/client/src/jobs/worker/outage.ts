// An attempt that an outage of the cluster interrupts must not count toward `maxCrashes`. The
// worker can see that its renewals failed, but not whether the cluster was down or only this worker
// was cut off. So it writes an outage note, guarded by its fencing token. Leases do not expire
// during an outage, so the cluster accepts the note when it is back. If the cluster kept running,
// the token is no longer current and the note is refused.

import { outageKey } from '@raftd/jobs';
import { isRequested } from '../../base/endings.js';
import { hasCode } from '../../base/errors.js';
import type { Cancel } from '../../base/ports.js';
import type { Leadership } from '../../elections/leadership.js';
import { type RecipeHost, retryTransient } from '../../calls/recipe-host.js';
import { whenAborted } from '../../time/waiting.js';

/**
 * The time limit for writing the outage note. It is long, so that the note stays ahead of the
 * resignation in the client's order of writes.
 */
const NOTE_TIMEOUT_MS = 3_600_000;
/**
 * The TTL or grace period, as a multiple of `#periodMs`. A stall of this process that is longer ago
 * than that cannot have cost the lease.
 */
const PERIODS_PER_LEASE = 10;

/**
 * Watches one attempt. If an outage of the cluster may have ended the leadership, writes the
 * leader's token to `outageKey`, so that the next leader does not count the attempt as a crash.
 */
export class OutageWatch {
  readonly #host: RecipeHost;
  readonly #leadership: Leadership;
  readonly #unlisten: readonly Cancel[];
  /**
   * The interval of the timer that detects stalls of this process. A stall that can cost the lease
   * delays the timer by more than one interval.
   */
  readonly #periodMs: number;
  #cancelTimer: Cancel | undefined;
  /** The monotonic time at which the timer that detects stalls should next fire. */
  #dueAtMs = Number.POSITIVE_INFINITY;
  /** The monotonic time at which a stall of this process was last detected. */
  #stalledAtMs = Number.NEGATIVE_INFINITY;
  /** Whether the leadership's last reported state was `suspect`. */
  #isSuspect: boolean;
  /** Whether the worker was cut off when the leadership last became suspect. */
  #wasCutOff = false;
  /** Whether the process had just stalled when the leadership ended. */
  wasBlocked = false;

  constructor(host: RecipeHost, leadership: Leadership) {
    this.#host = host;
    this.#leadership = leadership;
    this.#periodMs = leadership.stopBudgetMs;
    this.#isSuspect = leadership.state === 'suspect';
    this.#unlisten = [
      leadership.on('state', (state) => {
        this.#isSuspect = state === 'suspect';
        if (this.#isSuspect) this.#wasCutOff = this.#isCutOff();
      }),
      whenAborted(leadership.signal, () => this.#onEnd()),
    ];
    this.#tick();
  }

  /** Whether an outage explains the job's error. The outage may be over by now. */
  explains(error: unknown): boolean {
    const isOver = this.#wasCutOff && hasCode(error, 'LEADERSHIP_SUSPECT');
    return isOver || this.#isCutOff();
  }

  /** Whether no Raft leader is reachable, or renewals fail although they could be sent. */
  #isCutOff(): boolean {
    if (!this.#host.hasLeader()) return true;
    const { state, loss } = this.#leadership;
    const isLost = loss?.reason === 'expired' || loss?.reason === 'suspect';
    return (isLost || this.#isSuspect || state === 'suspect') && !this.hasJustStalled();
  }

  hasJustStalled(): boolean {
    this.#checkForStall();
    const ranMs = this.#host.ports.clock.monotonicMs() - this.#stalledAtMs;
    return ranMs <= PERIODS_PER_LEASE * this.#periodMs;
  }

  [Symbol.dispose](): void {
    this.#cancelTimer?.();
    for (const unlisten of this.#unlisten) unlisten();
  }

  /** Checks whether the process has stalled, once per period. */
  #tick(): void {
    const { clock, timers } = this.#host.ports;
    this.#checkForStall();
    this.#dueAtMs = clock.monotonicMs() + this.#periodMs;
    this.#cancelTimer = timers.after(this.#periodMs, () => this.#tick(), { ref: false });
  }

  #checkForStall(): void {
    const nowMs = this.#host.ports.clock.monotonicMs();
    if (nowMs - this.#dueAtMs > this.#periodMs) this.#stalledAtMs = nowMs;
  }

  #onEnd(): void {
    this.wasBlocked = this.hasJustStalled();
    if (isRequested(this.#leadership.loss?.reason) || !this.#isCutOff()) return;
    const { election, token } = this.#leadership;
    const put = { type: 'put', key: outageKey(election), value: String(token) } as const;
    // The leadership's own guard would refuse this without asking the cluster.
    const note = { then: [put], guard: { election, token } };
    const options = { timeoutMs: NOTE_TIMEOUT_MS };
    retryTransient(this.#host, () => this.#host.client.txn(note, options)).catch(() => undefined);
  }
}

/** Whether the leader with this token wrote it to `outageKey` to report an outage. */
export async function hadOutage(
  host: RecipeHost,
  { election, signal }: Leadership,
  token: string,
): Promise<boolean> {
  const note = await retryTransient(host, () => host.client.get(outageKey(election), { signal }));
  return note?.valueText === token;
}
