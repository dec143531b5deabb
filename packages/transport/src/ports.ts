import type {
  ClientHello,
  ClientRequest,
  ErrorBody,
  PeerHello,
  PeerMessagesFrame,
  PeerReport,
  RefusedRequest,
  ServerToClientFrame,
  SnapshotRequest,
  WireLimits,
} from '@raftd/protocol';
import type { TransportSettings } from './settings.js';

export type Message = PeerMessagesFrame['messages'][number];
export type NodeId = PeerHello['to'];

export interface Clock {
  /** Never goes back, unaffected by wall-clock steps. */
  monotonicMs(): number;
}

export interface Timers {
  /** Runs `callback` once after the delay. Returns a function that cancels it. */
  after(delayMs: number, callback: () => void): () => void;
  /** Runs `callback` after pending input has been processed, which allows batching. */
  defer(callback: () => void): void;
}

/** A pino-compatible logger. */
export interface Logger {
  debug(details: object, message: string): void;
  info(details: object, message: string): void;
  warn(details: object, message: string): void;
  error(details: object, message: string): void;
}

/** Callbacks for peer connections. */
export interface PeerHandlers {
  /** This node's own hello for a connection to `to`. */
  hello(to: NodeId, lane: PeerHello['lane']): PeerHello;
  /**
   * Checks a peer's hello, inbound or outbound. Returning an error closes the connection.
   * `Listener.reviewPeers` calls it again for existing connections.
   */
  onHello(hello: PeerHello): ErrorBody | undefined;
  /** The node at the address of `by` rejected this node's hello. Repeats on each redial. */
  onRefused(by: NodeId, error: ErrorBody): void;
  onMessages(from: NodeId, messages: readonly Message[]): void;
  onReport(from: NodeId, report: PeerReport): void;
  /** A peer requests a snapshot. Send the parts from `fromPart` on, or fail the stream. */
  onSnapshotRequest(from: NodeId, request: SnapshotRequest, stream: SnapshotStream): void;
}

/** The sending side of a snapshot transfer. */
export interface SnapshotStream {
  /** Calls `next` when another part may be sent, unless the connection closes first. */
  send(part: number, bytes: Uint8Array, next: () => void): void;
  /** Ends the transfer with the total part count and chained checksum. */
  end(parts: number, checksum: number): void;
  /** Sends the error and closes the connection. */
  fail(error: ErrorBody): void;
  /** Registers cleanup for when the stream closes. Runs immediately if it is already closed. */
  onClosed(callback: () => void): void;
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
}

/** One client's connection as the server sees it. */
export interface ClientConnection {
  send(frame: ServerToClientFrame): void;
  /** Bytes queued for sending. */
  bufferedBytes(): number;
  /** Stops or resumes reading from the socket. */
  setPaused?(isPaused: boolean): void;
  /** Sends the error in a goodbye frame and closes. `onClose` is still called. */
  close(error: ErrorBody): void;
}

/** Callbacks for one client connection. `onClose` is called once, last. */
export interface ClientHandlers {
  onHello(hello: ClientHello): void;
  onRequests(requests: readonly ClientRequest[]): void;
  /** Receives a frame's invalid requests. Reply to each with its error. */
  onRefused(refused: readonly RefusedRequest[]): void;
  onClose(): void;
}
