import type {
  ClusterIdentity,
  LoadedState,
  LogPosition,
  LogWrite,
  Message,
  NodeId,
  Raft,
  RaftOptions,
} from '@raftd/raft';
import type {
  Carried,
  CarriedLease,
  ErrorBody,
  MemberAddress,
  PeerAddress,
  PeerHello,
  PeerReport,
  RefusedRequest,
  ServerToClientFrame,
  SnapshotRequest,
  ClientCommand,
  ClientHello,
  ClientRequest,
  CommandResult,
  Changes,
  Query,
  QueryResult,
  Refusal,
  EventsFrame,
  Growth,
  MemoryUse,
  Stamp,
  Reply,
  WatchEndedFrame,
  Welcome,
} from '@raftd/protocol';
import type { SnapshotStore, StateRestore, StateSnapshot } from './snapshot-ports.js';

/** The server's injected dependencies. All are callback-based, so that they can be simulated. */
export interface Ports {
  readonly clock: Clock;
  readonly timers: Timers;
  /** [0, 1), an independent stream for each node. */
  readonly random: () => number;
  readonly storage: Storage;
  readonly peers: PeerTransport;
  readonly machine: StateMachine;
  readonly log: Logger;
  readonly checksum: Checksum;
  /** Exits the process after an unrecoverable error, such as a disk failure. */
  readonly fatal: (error: Error) => void;
  /** Replaces `new Raft(…)`, so that the simulator can observe the instance. */
  readonly createRaft?: (options: RaftOptions, loaded: LoadedState, nowMs: number) => Raft;
}

/** CRC-32 of `bytes`, seeded with the previous checksum or 0. */
export type Checksum = (bytes: Uint8Array, before: number) => number;

export interface Clock {
  /** Never goes back, unaffected by wall-clock steps. */
  monotonicMs(): number;
  /** Unix time in milliseconds. It never decides an expiry or a timeout. */
  wallMs(): number;
}

export interface Timers {
  /** One shot; returns its cancel. */
  after(delayMs: number, callback: () => void): () => void;
  /** Runs once all input that is already here has been taken: where batches form. */
  defer(callback: () => void): void;
}

/** The part of `LogStore` that the server uses. Only one write may be in flight. */
export interface Storage {
  append(write: LogWrite, done: (error: Error | undefined) => void): void;
  saveIdentity(identity: ClusterIdentity, done: (error: Error | undefined) => void): void;
  readonly snapshots: SnapshotStore;
  /** Reports free disk space, or undefined if unknown. */
  freeBytes(done: (bytes: number | undefined) => void): void;
}

export interface PeerTransport {
  /** Never blocks or throws. Drops the message if the queue is full or the peer is disconnected. */
  send(message: Message): void;
  /** Sends a report to every connected peer. */
  report(report: PeerReport): void;
  /** Updates the peers to dial and rechecks existing inbound connections. */
  setPeers(members: readonly PeerAddress[]): void;
  /** Downloads a snapshot over a separate connection, one at a time. */
  fetchSnapshot(options: SnapshotFetchOptions): { cancel(): void };
  /** Without it the node does not relay, and answers every client itself. */
  readonly dialClient?: DialClient | undefined;
}

/** Opens a client connection to another member. Handlers are never called synchronously. */
export type DialClient = (
  to: MemberAddress,
  hello: ClientHello,
  handlers: UpstreamHandlers,
) => Upstream;

/** A relay's connection to its target. */
export interface Upstream {
  send(requests: readonly ClientRequest[]): void;
  bufferedBytes(): number;
  setPaused?(isPaused: boolean): void;
  close(): void;
}

export interface UpstreamHandlers {
  onWelcome(welcome: Welcome): void;
  onReplies(replies: readonly Reply[]): void;
  onEvents(frame: EventsFrame): void;
  onWatchEnded(frame: WatchEndedFrame): void;
  /** Called once, last, also if the connection never opened. */
  onClose(error: ErrorBody): void;
}

export interface SnapshotFetchOptions {
  readonly from: MemberAddress;
  readonly position: LogPosition;
  /** As many parts as are here already. */
  readonly fromPart: number;
  /** In order. Call `taken` once it is written: that lets more come. */
  readonly onPart: (part: number, bytes: Uint8Array, taken: () => void) => void;
  /** Once, last, when all parts are taken or nothing more comes. Not after a cancel. */
  readonly onEnd: (result: SnapshotResult) => void;
}

export type SnapshotResult =
  | { readonly type: 'complete'; readonly parts: number; readonly checksum: number }
  | { readonly type: 'failed'; readonly error: ErrorBody };

/** What the transport calls for peers. */
export interface PeerHandlers {
  /** This node's own hello for a connection to `to`. */
  hello(to: NodeId, lane: PeerHello['lane']): PeerHello;
  /** A peer introduced itself (either side). An error refuses and closes the connection. */
  onHello(hello: PeerHello): ErrorBody | undefined;
  /** Whoever answers at the address of `by` refuses this node's hello. Comes with each redial. */
  onRefused(by: NodeId, error: ErrorBody): void;
  onMessages(from: NodeId, messages: readonly Message[]): void;
  onReport(from: NodeId, report: PeerReport): void;
  /** A peer fetches a snapshot: send it the parts from `fromPart` on, or say why not. */
  onSnapshotRequest(from: NodeId, request: SnapshotRequest, stream: SnapshotStream): void;
}

/** A snapshot on its way to a peer. */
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

/** One client's connection, as the transport hands it over after decoding and limits. */
export interface ClientConnection {
  send(frame: ServerToClientFrame): void;
  /** Bytes handed over and not yet taken by the network. */
  bufferedBytes(): number;
  /** Stops or resumes reading from the socket. */
  setPaused?(isPaused: boolean): void;
  close(error: ErrorBody): void;
}

/** What the transport calls for one client's connection. */
export interface ClientHandlers {
  onHello(hello: ClientHello): void;
  onRequests(requests: readonly ClientRequest[]): void;
  /** Requests of the same frame that are not valid: each is to be answered with its error. */
  onRefused(refused: readonly RefusedRequest[]): void;
  onClose(): void;
}

/** A deterministic state machine. `Coordinator` is the production implementation. */
export interface StateMachine {
  /** An empty payload only advances time. Throws if the node must stop. */
  apply(
    index: number,
    clusterTimeMs: number,
    payload: Uint8Array,
  ): {
    readonly result: CommandResult;
    readonly changes: Changes | undefined;
    /** The node must compute its state checksum at this index. */
    readonly checksState?: boolean;
    /** Changes to leases with a grace period. */
    readonly carried?: readonly Carried[] | undefined;
  };
  query(query: Query): QueryResult;
  /**
   * Commands that the leader should propose, returned until applied. An empty one advances time.
   */
  due(clusterTimeMs: number, wallTimeMs: number, quotaBytes?: number): readonly Uint8Array[];
  /** The state quota applies only to a machine that has both of these estimates. */
  memoryUse?(): MemoryUse;
  growthOf?(stamp: Stamp, command: ClientCommand): Growth;
  /** The command that raises the feature level to what every member supports, if any. */
  raiseFeatureLevel(level: number): Uint8Array | undefined;
  /** Rejects a command that some member may be too old to apply. */
  unavailable(command: ClientCommand): Refusal | undefined;
  /** The command that starts the grace periods of leases whose connections closed. */
  connectionsLost(leases: readonly CarriedLease[]): Uint8Array;
  /** Whether the leader must log its time regularly, so that a successor can resume from it. */
  needsTime(): boolean;
  /** The state check command, or undefined if some member does not support it. */
  checkState(): Uint8Array | undefined;
  /** Takes a snapshot in constant time. It can be read while entries are applied. */
  snapshot(): StateSnapshot;
  beginRestore(): StateRestore;
  /** The approximate snapshot size. */
  readonly sizeBytes: number;
  readonly revision: number;
  readonly clusterTimeMs: number;
  readonly featureLevel: number;
  readonly initialized: boolean;
}

/** pino's shape. */
export interface Logger {
  debug(details: object, message: string): void;
  info(details: object, message: string): void;
  warn(details: object, message: string): void;
  error(details: object, message: string): void;
}
