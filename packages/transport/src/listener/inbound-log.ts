import { describeError, type ErrorBody } from '@raftd/protocol';
import type { Clock, Logger } from '../ports.js';
import type { TransportSettings } from '../settings.js';

/** Logged error text is truncated to this length, because the remote side may control it. */
const ERROR_CHARS_MAX = 500;

/**
 * Rate-limited logging for inbound connections, so that repeated rejections cannot fill the
 * disk or hide other messages.
 */
export class InboundLog {
  readonly #settings: TransportSettings;
  readonly #clock: Clock;
  readonly #log: Logger;
  #windowStartMs = 0;
  /** The number of lines logged in the current rate limit window. */
  #lines = 0;
  /** The number of lines left out since the last logged one. */
  #suppressed = 0;

  constructor(settings: TransportSettings, clock: Clock, log: Logger) {
    this.#settings = settings;
    this.#clock = clock;
    this.#log = log;
  }

  /** Logs that a peer's connection was rejected. */
  refused(peer: string | undefined, error: ErrorBody): void {
    // UNCHECKED is temporary. The peer connects again, and is logged if it is then still refused.
    if (error.details['reason'] === 'UNCHECKED') return;
    const unsaid = this.#takeLine();
    if (unsaid === undefined) return;
    this.#log.warn(
      { event: 'peer_rejected', peer, error: shorten(error), ...unsaid },
      'rejected a peer connection',
    );
  }

  loginRefused(address: string | undefined, { message: reason, details }: ErrorBody): void {
    const unsaid = this.#takeLine();
    if (unsaid === undefined) return;
    this.#log.warn(
      { event: 'login_refused', user: details['name'], address, reason, ...unsaid },
      'refused a login',
    );
  }

  /** Logs that a connection limit has been reached. */
  limited(user: string | undefined, address: string | undefined, reason: string): void {
    const unsaid = this.#takeLine();
    if (unsaid === undefined) return;
    this.#log.warn(
      { event: 'connection_limit_reached', user, address, reason, ...unsaid },
      'a connection limit is reached',
    );
  }

  /** Logs the error that a peer sent when it closed its connection. */
  goodbye(peer: string, error: ErrorBody): void {
    const unsaid = this.#takeLine();
    if (unsaid === undefined) return;
    this.#log.info(
      { event: 'peer_closed', peer, error: shorten(error), ...unsaid },
      'peer closed the connection',
    );
  }

  /**
   * Applies the rate limit to one log line. Returns undefined if the line must be suppressed.
   * Otherwise `unsaid` is the number of lines suppressed since the last one logged.
   */
  #takeLine(): { readonly unsaid?: number } | undefined {
    const { doorLinesMax, doorLinesWindowMs } = this.#settings;
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#windowStartMs >= doorLinesWindowMs) {
      this.#windowStartMs = nowMs;
      this.#lines = 0;
    }
    if (this.#lines >= doorLinesMax) {
      this.#suppressed += 1;
      return undefined;
    }
    this.#lines += 1;
    const unsaid = this.#suppressed;
    this.#suppressed = 0;
    return unsaid === 0 ? {} : { unsaid };
  }
}

function shorten(error: ErrorBody): string {
  const text = describeError(error);
  return text.length > ERROR_CHARS_MAX ? `${text.slice(0, ERROR_CHARS_MAX)}…` : text;
}
