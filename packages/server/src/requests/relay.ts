import {
  type ClientRequest,
  errorBody,
  ISSUE_TIMES_FROM_LEVEL,
  type MemberAddress,
  type ServerToClientFrame,
  type Welcome,
} from '@raftd/protocol';
import type { DialClient, Timers, Upstream } from '../ports.js';
import type { Connection } from './connections.js';

/** When more bytes than this are queued for one connection, the relay stops reading the other. */
const BUFFERED_BYTES_MAX = 256 * 1024;
const DRAIN_CHECK_MS = 5;

export interface RelayOptions {
  readonly connection: Connection;
  readonly target: MemberAddress;
  readonly clusterId: string;
  readonly featureLevel: number;
  readonly dial: DialClient;
  /** The client's verified login token, if it has one. The relay uses it to log in to `target`. */
  readonly token: string | undefined;
  readonly timers: Timers;
}

/**
 * Forwards one client connection to another member over a dedicated connection. A lease with a
 * grace period expires early once the leader sees the client's connection close, and the client
 * takes any reply as proof that the connection was still open. A relay therefore never answers a
 * valid request itself, never reconnects, and closes each side when the other closes.
 */
export class Relay {
  readonly #options: RelayOptions;
  readonly #upstream: Upstream;
  #cancelDrainCheck: (() => void) | undefined;

  constructor(options: RelayOptions) {
    this.#options = options;
    const { target, clusterId, dial, token, connection } = options;
    const credentials = token === undefined ? undefined : { token };
    const { remote, isForRenewals } = connection;
    const hasTimes = options.featureLevel >= ISSUE_TIMES_FROM_LEVEL;
    const forwarded = hasTimes ? remote : remote && { ...remote, issuedMs: undefined };
    // The hello below does not ask for a further relay, so relays cannot form a chain or a loop.
    this.#upstream = dial(
      target,
      { type: 'client-hello', clusterId, credentials, forwarded, isForRenewals },
      {
        onWelcome: (welcome) => this.#onWelcome(welcome),
        onReplies: (replies) => this.#toClient({ type: 'replies', replies }),
        onEvents: (frame) => this.#toClient(frame),
        onWatchEnded: (frame) => this.#toClient(frame),
        onClose: (error) => this.#fail(error.message),
      },
    );
  }

  forward(requests: readonly ClientRequest[]): void {
    this.#upstream.send(requests);
    this.#applyBackpressure();
  }

  /** Called when the client's connection has closed. */
  close(): void {
    this.#cancelDrainCheck?.();
    this.#upstream.close();
  }

  #onWelcome(welcome: Welcome): void {
    const { connection, target } = this.#options;
    if (welcome.nodeId === target.id) connection.sendWelcome(welcome);
    else this.#fail(`a different node, ${welcome.nodeId}, answered at ${target.address}`);
  }

  #toClient(frame: ServerToClientFrame): void {
    this.#options.connection.send(frame);
    this.#applyBackpressure();
  }

  /**
   * Closes the client's connection. The code is always UNAVAILABLE: if the target member's error
   * code were passed on, the client would attribute it to this node.
   */
  #fail(reason: string): void {
    const { connection, target } = this.#options;
    const message = `cannot relay to ${target.id}: ${reason}`;
    connection.close(errorBody('UNAVAILABLE', message, { id: target.id }));
  }

  #applyBackpressure(): void {
    const { connection, timers } = this.#options;
    if (!connection.open) return;
    const isClientSlow = connection.bufferedBytes() > BUFFERED_BYTES_MAX;
    const isTargetSlow = this.#upstream.bufferedBytes() > BUFFERED_BYTES_MAX;
    this.#upstream.setPaused(isClientSlow);
    connection.setPaused(isTargetSlow);
    if (!isClientSlow && !isTargetSlow) return;
    this.#cancelDrainCheck ??= timers.after(DRAIN_CHECK_MS, () => {
      this.#cancelDrainCheck = undefined;
      this.#applyBackpressure();
    });
  }
}
