import { errorBody, type ErrorBody } from '@raftd/protocol';
import type { Clock } from '../ports.js';
import type { TransportSettings } from '../settings.js';

/**
 * Limits handshakes before the WebSocket upgrade, when rejecting is cheapest. Peers are
 * exempt from client limits, so that a flood of clients cannot partition the cluster.
 */
export class Admission {
  readonly #settings: TransportSettings;
  readonly #clock: Clock;
  /** The number of handshakes in progress. */
  #pending = 0;
  #windowStartMs = 0;
  /** The number of client handshakes in the current rate limit window. */
  #windowHandshakes = 0;

  constructor(settings: TransportSettings, clock: Clock) {
    this.#settings = settings;
    this.#clock = clock;
  }

  /** Returns an error if a limit is reached. Otherwise starts a client handshake. */
  enterClient(): ErrorBody | undefined {
    const { handshakesPerWindowMax, handshakeWindowMs } = this.#settings;
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#windowStartMs >= handshakeWindowMs) {
      this.#windowStartMs = nowMs;
      this.#windowHandshakes = 0;
    }
    if (this.#windowHandshakes >= handshakesPerWindowMax) {
      return tooMany(`handshakes within ${handshakeWindowMs} ms`, handshakesPerWindowMax);
    }
    const refusal = this.#beginHandshake(this.#settings.pendingHandshakesMax);
    if (refusal !== undefined) return refusal;
    this.#windowHandshakes += 1;
    return undefined;
  }

  /**
   * Starts a peer handshake, or returns an error if too many handshakes are pending. Peers get
   * twice the limit of clients, so that clients cannot take every slot.
   */
  enterPeer(): ErrorBody | undefined {
    return this.#beginHandshake(2 * this.#settings.pendingHandshakesMax);
  }

  /** Ends a handshake that `enterClient` or `enterPeer` started, whether or not it succeeded. */
  handshakeDone(): void {
    this.#pending -= 1;
  }

  #beginHandshake(max: number): ErrorBody | undefined {
    if (this.#pending >= max) return tooMany('pending handshakes', max);
    this.#pending += 1;
    return undefined;
  }
}

function tooMany(what: string, limit: number): ErrorBody {
  return errorBody('TOO_MANY_CONNECTIONS', `this node has reached its limit of ${limit} ${what}`, {
    limit,
  });
}
