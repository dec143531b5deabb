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
  /** One shot; returns its cancel. */
  after(delayMs: number, callback: () => void): () => void;
  /** Runs once all input that is already here has been taken: where batches form. */
  defer(callback: () => void): void;
}

/** pino's shape. */
export interface Logger {
  debug(details: object, message: string): void;
  info(details: object, message: string): void;
  warn(details: object, message: string): void;
  error(details: object, message: string): void;
}

/** What the transport calls for peers. */
export interface PeerHandlers {
  /** This node's own hello for a connection to `to`. */
  hello(to: NodeId, lane: PeerHello['lane']): PeerHello;
  /**
   * A peer introduced itself (either side). An error refuses and closes the connection. Asked again
   * for the same hello by `Listener.reviewPeers`.
   */
  onHello(hello: PeerHello): ErrorBody | undefined;
  /** Whoever answers at the address of `by` refuses this node's hello. Comes with each redial. */
  onRefused(by: NodeId, error: ErrorBody): void;
  onMessages(from: NodeId, messages: readonly Message[]): void;
  onReport(from: NodeId, report: PeerReport): void;
  /** A peer fetches a snapshot: send it the parts from `fromPart` on, or say why not. */
  onSnapshotRequest(from: NodeId, request: SnapshotRequest, stream: SnapshotStream): void;
}

/** A snapshot on its way to a peer, as whoever reads the parts from a file sees it. */
export interface SnapshotStream {
  /** `next` is called when there is room for another part, never if the connection ends before. */
  send(part: number, bytes: Uint8Array, next: () => void): void;
  /** After the last part: how many the whole snapshot has, and their chained checksum. */
  end(parts: number, checksum: number): void;
  /** There will be no more: says why, and closes. */
  fail(error: ErrorBody): void;
  /** Once, last, whoever ended it, and at once if it is over: time to close the file. */
  onClosed(callback: () => void): void;
}

/** What every connection to a peer needs. */
export interface PeerContext {
  readonly handlers: PeerHandlers;
  readonly timers: Timers;
  /** [0, 1): jitter of redials. */
  readonly random: () => number;
  readonly limits: WireLimits;
  readonly settings: TransportSettings;
  readonly log: Logger;
}

/** One client's connection as the server sees it. */
export interface ClientConnection {
  send(frame: ServerToClientFrame): void;
  /** Bytes handed over and not yet taken by the network. */
  bufferedBytes(): number;
  /** Stops or resumes reading from the socket. */
  setPaused?(isPaused: boolean): void;
  /** Says why in a goodbye frame, then closes. `onClose` still follows. */
  close(error: ErrorBody): void;
}

/** What the transport calls for one client's connection; `onClose` once, last. */
export interface ClientHandlers {
  onHello(hello: ClientHello): void;
  onRequests(requests: readonly ClientRequest[]): void;
  /** Requests of the same frame that are not valid: each is to be answered with its error. */
  onRefused(refused: readonly RefusedRequest[]): void;
  onClose(): void;
}
