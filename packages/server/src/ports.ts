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

/** Everything the replica cannot do by itself is handed in here; all of it is plain callbacks. */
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
  /** A fault no node survives (failed disk, unknown command): ends the process. */
  readonly fatal: (error: Error) => void;
  /**
   * Makes the core; default: `new Raft(…)`. Whoever watches or checks the core hands in one whose
   * inputs he sees; it must behave as the real one.
   */
  readonly createRaft?: (options: RaftOptions, loaded: LoadedState, nowMs: number) => Raft;
}

/** CRC-32 of `bytes`, seeded with that of what came before; 0: nothing did. */
export type Checksum = (bytes: Uint8Array, before: number) => number;

export interface Clock {
  /** Never goes back, unaffected by wall-clock steps. */
  monotonicMs(): number;
  /** Milliseconds since 1970; for people and the token base only. */
  wallMs(): number;
}

export interface Timers {
  /** One shot; returns its cancel. */
  after(delayMs: number, callback: () => void): () => void;
  /** Runs once all input that is already here has been taken: where batches form. */
  defer(callback: () => void): void;
}

/** As `LogStore` of `storage`. One write in flight at a time; `done` exactly once, later. */
export interface Storage {
  append(write: LogWrite, done: (error: Error | undefined) => void): void;
  saveIdentity(identity: ClusterIdentity, done: (error: Error | undefined) => void): void;
  readonly snapshots: SnapshotStore;
  /** Left on the disk; undefined where nobody knows. */
  freeBytes(done: (bytes: number | undefined) => void): void;
}

export interface PeerTransport {
  /** Never blocks, never throws; a message that finds no room or no connection is dropped. */
  send(message: Message): void;
  /** To every peer that is connected. */
  report(report: PeerReport): void;
  /** From here on these are the members: whom to talk to, and whom to let in. */
  setPeers(members: readonly PeerAddress[]): void;
  /** On a connection of its own; one at a time. */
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

/** Any deterministic machine; `coordinator` is the one that ships. */
export interface StateMachine {
  /** An empty payload carries time only. Throws where the node must stop. */
  apply(
    index: number,
    clusterTimeMs: number,
    payload: Uint8Array,
  ): {
    readonly result: CommandResult;
    readonly changes: Changes | undefined;
    /** At this very entry all members compare the checksums of their states. */
    readonly checksState?: boolean;
    /** Leases that hang on the connection which brought their last renewal. */
    readonly carried?: readonly Carried[] | undefined;
  };
  query(query: Query): QueryResult;
  /** Commands the leader should propose now; an empty one is a time entry. Level-triggered. */
  due(clusterTimeMs: number, wallTimeMs: number, quotaBytes?: number): readonly Uint8Array[];
  /** The state quota applies only to a machine that has both of these estimates. */
  memoryUse?(): MemoryUse;
  growthOf?(stamp: Stamp, command: ClientCommand): Growth;
  /** The command that raises the feature level to what every member supports, if any. */
  raiseFeatureLevel(level: number): Uint8Array | undefined;
  /** Why this command must not be logged yet: a member may be too old to apply it. */
  unavailable(command: ClientCommand): Refusal | undefined;
  /** The command that says so of renewals whose connections are closed. */
  connectionsLost(leases: readonly CarriedLease[]): Uint8Array;
  /** Something lives that needs cluster time to pass the next leader on. */
  needsTime(): boolean;
  /** The command at which all members work out the checksum of their state, if all know it. */
  checkState(): Uint8Array | undefined;
  /** The state as applied now, in no time; read while entries go on being applied. */
  snapshot(): StateSnapshot;
  beginRestore(): StateRestore;
  /** Roughly what a snapshot taken now would take. */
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
