import type {
  ErrorBody,
  Logger,
  PeerHandlers as HelloHandlers,
  PeerHello,
  PeerMessagesFrame,
  Timers,
  WireLimits,
} from '@raftd/protocol';
import type { TransportSettings } from './settings.js';
import type { TlsDialer } from './tls/tls-dialer.js';

export type {
  ClientConnection,
  ClientHandlers,
  Logger,
  SnapshotStream,
  Timers,
} from '@raftd/protocol';

export type Message = PeerMessagesFrame['messages'][number];
export type NodeId = PeerHello['to'];

/** The header of the upgrade to `/peer`, and of its response, that holds `PeerHandlers.run`. */
export const RUN_HEADER = 'raftd-run';

/** The process at the other end of a peer connection. */
export interface PeerProcess {
  /** The random id of that process. Undefined if a proxy has removed `RUN_HEADER`. */
  readonly run: string | undefined;
  /** Whether the peer opened the connection. */
  readonly isInbound: boolean;
}

export interface PeerHandlers extends HelloHandlers {
  /**
   * A random id of this process. It lets peers distinguish a node from a second process that runs
   * on a copy of the node's data directory.
   */
  readonly run?: string;
  /**
   * Returns an error if the peer must not connect. `process` is given for a new connection, and not
   * when an open connection is checked again.
   */
  onHello(hello: PeerHello, process?: PeerProcess): ErrorBody | undefined;
  /** Called with the `run` of the process at a peer's address, even if it refuses the hello. */
  onDialled?(peer: NodeId, run: string | undefined): void;
}

export interface Clock {
  /** Monotonic time, unaffected by changes to the wall clock. */
  monotonicMs(): number;
}

/** Dependencies shared by all peer connections. */
export interface PeerContext {
  readonly handlers: PeerHandlers;
  readonly timers: Timers;
  /** Returns a number in [0, 1), for reconnect jitter. */
  readonly random: () => number;
  readonly limits: WireLimits;
  readonly settings: TransportSettings;
  readonly log: Logger;
  readonly tls?: TlsDialer | undefined;
}
