import type { LogPosition, Message, NodeId } from '@raftd/raft';
import type { ErrorBody } from './errors/errors.js';
import type {
  ClientHello,
  ClientRequest,
  EventsFrame,
  MemberAddress,
  Reply,
  ServerToClientFrame,
  WatchEndedFrame,
  Welcome,
} from './frames/frames.js';
import type { Remote } from './frames/credentials.js';
import type { PeerHello, PeerReport, SnapshotRequest } from './frames/lanes.js';
import type { RefusedRequest } from './frames/requests.js';

// Interfaces shared by the server and the transport, which do not import each other.

export interface Timers {
  /** Runs `callback` once after the delay. Returns a function that cancels it. */
  after(delayMs: number, callback: () => void): () => void;
  /** Runs `callback` after pending input has been processed, which allows batching. */
  defer(callback: () => void): void;
}

/**
 * A pino-compatible logger. The first property of `details` is `event`, a stable snake_case name.
 */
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
  /** Called each time peer `by` rejects this node's handshake on an outgoing connection. */
  onRefused(by: NodeId, error: ErrorBody): void;
  onMessages(from: NodeId, messages: readonly Message[]): void;
  /** Called, possibly repeatedly, when a peer's connection closed and its port refuses new ones. */
  onDown?(peer: NodeId): void;
  /** Called when more of an unfinished frame has arrived, with the bytes so far. */
  onReceiving?(from: NodeId, bytes: number): void;
  onReport(from: NodeId, report: PeerReport): void;
  /** A peer requests a snapshot. Send the parts from `fromPart` on, or fail the stream. */
  onSnapshotRequest(from: NodeId, request: SnapshotRequest, stream: SnapshotStream): void;
}

/** The sending side of a snapshot transfer. */
export interface SnapshotStream {
  /** Sends a part. Calls `next` when another may be sent, unless the connection closes first. */
  send(part: number, bytes: Uint8Array, next: () => void): void;
  /** Ends the transfer with the total number of parts and the checksum over all of them. */
  end(parts: number, checksum: number): void;
  /** Sends the error and closes the connection. */
  fail(error: ErrorBody): void;
  /** Registers cleanup for when the stream closes. Runs immediately if it is already closed. */
  onClosed(callback: () => void): void;
}

/** The hash functions for API tokens and passwords. All results are hexadecimal. */
export interface Hashes {
  /** A fast one-way hash, for the random key of an API token or a key from `derive`. */
  digest(key: string): string;
  /** A fast keyed hash. Only this process knows the key. */
  fingerprint(text: string): string;
  /**
   * Derives a key from a password, slowly and off the event loop. Passes undefined to `done` on
   * failure.
   */
  derive(password: string, salt: string, done: (key: string | undefined) => void): void;
}

/** One client's connection as the server sees it. */
export interface ClientConnection {
  readonly remote?: Remote | undefined;
  /**
   * Counts the connection after its login, or returns an error if a connection limit is reached.
   * Absent for a connection that has no socket of its own.
   */
  admit?(
    user: string | undefined,
    isAdmin: boolean,
    isForRenewals?: boolean,
  ): ErrorBody | undefined;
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
  /** `isByClient` is true if the other side closed the socket, and not this node. */
  onClose(isByClient?: boolean): void;
}

export interface SnapshotFetchOptions {
  readonly from: MemberAddress;
  /** The position of the requested snapshot. */
  readonly position: LogPosition;
  /** The number of parts already downloaded. */
  readonly fromPart: number;
  /**
   * Receives parts in order. Call `taken` after writing each one, to advance the sender's flow
   * control window.
   */
  readonly onPart: (part: number, bytes: Uint8Array, taken: () => void) => void;
  /** Called once, after a failure or when all parts are written. Not called after `cancel`. */
  readonly onEnd: (result: SnapshotResult) => void;
}

export type SnapshotResult =
  /** `parts` and `checksum` describe the sender's complete snapshot. */
  | { readonly type: 'complete'; readonly parts: number; readonly checksum: number }
  | { readonly type: 'failed'; readonly error: ErrorBody };

/**
 * Callbacks for a client connection that this side has dialed. `onClose` is called once, last and
 * asynchronously.
 */
export interface ClientDialHandlers {
  onWelcome(welcome: Welcome): void;
  onReplies(replies: readonly Reply[]): void;
  onEvents(frame: EventsFrame): void;
  onWatchEnded(frame: WatchEndedFrame): void;
  onClose(error: ErrorBody): void;
}
