import type {
  Logger,
  PeerHandlers,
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
  PeerHandlers,
  SnapshotStream,
  Timers,
} from '@raftd/protocol';

export type Message = PeerMessagesFrame['messages'][number];
export type NodeId = PeerHello['to'];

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
