import type { ErrorBody } from '@raftd/protocol';
import type { Attempt } from '../base/errors.js';
import type { Clock } from '../base/ports.js';
import type { Connection } from './connection.js';

const CONNECTION_ERRORS_KEPT = 8;

/**
 * How long a refusal at a connection limit is reported. The leader search tries each node again
 * within this time, so an older refusal no longer applies.
 */
const REFUSAL_LASTS_MS = 5_000;

/** The recent failures of connections, which explain why a call got no answer. */
export class ConnectionErrors {
  readonly #clock: Clock;
  #latest: readonly Attempt[] = [];
  #refusedAtLimit: { readonly message: string; readonly atMs: number } | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get latest(): readonly Attempt[] {
    return this.#latest;
  }

  /** Names the node and its limit, if a node has just refused a connection at that limit. */
  get limit(): string | undefined {
    const { message, atMs = 0 } = this.#refusedAtLimit ?? {};
    return this.#clock.monotonicMs() - atMs < REFUSAL_LASTS_MS ? message : undefined;
  }

  add({ address, startedAtMs }: Connection, { code, message, details }: ErrorBody): void {
    const atMs = this.#clock.monotonicMs();
    const attempt = { address, durationMs: atMs - startedAtMs, code, message };
    this.#latest = [...this.#latest.slice(1 - CONNECTION_ERRORS_KEPT), attempt];
    // Without `limit`, this code stands for HTTP status 503 from a proxy or a starting node.
    if (code === 'TOO_MANY_CONNECTIONS' && 'limit' in details)
      this.#refusedAtLimit = { message: `${address} refused the connection: ${message}`, atMs };
  }
}
