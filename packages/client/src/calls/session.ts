import type { SessionId, Stamp } from '@raftd/protocol';
import type { Instant } from '../instant.js';
import { elapsedMs } from '../timekeeper.js';

/**
 * The session window: how far a sequence number may be ahead of the lowest unanswered one. The
 * state machine keeps the outcomes of that many commands.
 */
export const SESSION_WINDOW: number = 1_024;

/**
 * How much of `SESSION_WINDOW` a command may fill. Commands marked `half` stop at half, so that
 * there is always room to release locks, leaderships and leases. Commands marked `none` do not
 * count, because the state machine does not deduplicate them.
 */
export type WindowShare = 'all' | 'half' | 'none';

/** Commands that do not count against `SESSION_WINDOW` are numbered from this value upward. */
const FIRST_WINDOWLESS_SEQUENCE = 2 ** 52;

/** An idle session is refreshed this often, because the cluster expires it after 10 minutes. */
export const SESSION_TOUCH_MS: number = 3 * 60_000;

/**
 * If the cluster has acknowledged no command of a session for this long, the session may have
 * expired, so the client replaces it.
 */
const SESSION_STALE_MS = 9 * 60_000;

/** Numbers commands so that the cluster can deduplicate retries (dissertation §6.3, K-027). */
export class Session {
  readonly id: SessionId;
  /** When the session was opened, in cluster time (the replicated clock in log entries). */
  readonly openedAtMs: number;
  #next = 1;
  #nextWindowless = FIRST_WINDOWLESS_SEQUENCE;
  /** The lowest sequence number whose command is still waiting for a reply. */
  #mark = 1;
  readonly #answered = new Set<number>();
  #acknowledgedAt: Instant;
  #opened = false;

  /**
   * `openedAtMs` is a reading of the cluster's replicated clock, and `now` is the local time at
   * which the client received that reading.
   */
  constructor(id: SessionId, openedAtMs: number, now: Instant) {
    this.id = id;
    this.openedAtMs = openedAtMs;
    this.#acknowledgedAt = now;
  }

  /** Whether the state machine has applied a command of this session. */
  get opened(): boolean {
    return this.#opened;
  }

  hasRoom(share: WindowShare): boolean {
    if (share === 'none') return true;
    return this.#next - this.#mark < (share === 'half' ? SESSION_WINDOW / 2 : SESSION_WINDOW);
  }

  mayHaveExpired(now: Instant): boolean {
    return elapsedMs(this.#acknowledgedAt, now) >= SESSION_STALE_MS;
  }

  idle(now: Instant): boolean {
    return elapsedMs(this.#acknowledgedAt, now) >= SESSION_TOUCH_MS / 2;
  }

  stamp(share: WindowShare = 'all'): Stamp {
    const sequence = share === 'none' ? this.#nextWindowless : this.#next;
    if (share === 'none') this.#nextWindowless += 1;
    else this.#next += 1;
    return { session: this.id, openedAtMs: this.openedAtMs, sequence, mark: this.#mark };
  }

  /** Records that a command was answered or abandoned and will not be retried. */
  settled(sequence: number): void {
    if (sequence >= FIRST_WINDOWLESS_SEQUENCE) return;
    if (sequence !== this.#mark) {
      this.#answered.add(sequence);
      return;
    }
    this.#mark += 1;
    while (this.#answered.delete(this.#mark)) this.#mark += 1;
  }

  /** Records that the state machine applied a command that was first sent at `sentAt`. */
  applied(sentAt: Instant): void {
    this.#opened = true;
    if (sentAt.monotonicMs > this.#acknowledgedAt.monotonicMs) this.#acknowledgedAt = sentAt;
  }
}
