import {
  type ClientRequest,
  type ErrorBody,
  isAtClose,
  oversizeReply,
  type Principal,
  refusalBody,
  type RefusedRequest,
  type Remote,
  type Reply,
  type ReplyBody,
  type ServerToClientFrame,
  type Welcome,
} from '@raftd/protocol';
import type { ServerLimits } from '../options.js';
import type { ClientConnection } from '../ports.js';
import type { WatchedChanges } from '../watches/event-frames.js';
import type { Watch, WatchOwner } from '../watches/watches.js';
import { slowConsumer } from './error-bodies.js';
import { replyBytes } from './sizes.js';

interface ConnectionListener {
  /** Called when a connection queues its first reply since the last flush. */
  onReply(connection: Connection): void;
  /** Called when a connection's unsent data grows by `bytes`. */
  onUnread(bytes: number): void;
  /** Called when a request or the connection is refused. */
  onRefusal(error: ErrorBody): void;
}

/**
 * Returns the error that a reply carries: any error from the server, or the state machine's
 * CAPACITY_REACHED refusal.
 */
function refusalIn(body: ReplyBody): ErrorBody | undefined {
  if (body.type === 'error') return body.error;
  if (body.type !== 'command' || body.result.type !== 'refused') return undefined;
  const { refusal } = body.result;
  return refusal.code === 'CAPACITY_REACHED' ? refusalBody(refusal) : undefined;
}

/** The memory that a decoded command takes besides its payload. */
const COMMAND_BYTES = 1_024;

/** A client connection, with its pending requests, watches and queued replies. */
export class Connection implements WatchOwner {
  readonly watches: Map<number, Watch> = new Map();
  /** True once the client's handshake is accepted. A request before that closes the connection. */
  welcomed = false;
  /** For a relayed connection, this is the address of the original client. */
  remote: Remote | undefined;
  /** The authenticated user, if any. */
  principal: Principal | undefined;
  /**
   * If the client logged in with a password, the login token that is returned to it in the
   * handshake reply.
   */
  issuedToken: string | undefined;
  /** Whether the client opened this connection only for lease renewals and status requests. */
  isForRenewals = false;
  /** The key of this client's commands in `HeldCommands`. Set when its first command is queued. */
  client: unknown;
  /** The number of requests that have no reply yet. */
  pending = 0;
  /** The commands to run once the client has closed the connection, by frame. */
  readonly atClose: (readonly ClientRequest[])[] = [];
  #open = true;
  #replies: Reply[] = [];
  #replyBytes = 0;
  /** The send buffer size at the last check. */
  #unreadBytes = 0;
  /** The size of `atClose`, and of command results that are deferred until the client reads. */
  #heldBytes = 0;
  readonly #client: ClientConnection;
  readonly #limits: ServerLimits;
  readonly #listener: ConnectionListener;

  constructor(client: ClientConnection, limits: ServerLimits, listener: ConnectionListener) {
    this.#client = client;
    this.remote = client.remote;
    this.#limits = limits;
    this.#listener = listener;
  }

  get open(): boolean {
    return this.#open;
  }

  /**
   * Whether the client keeps up with its replies, so that the send buffer has room. While replies
   * are queued, the buffer is not measured again and its last known size is used.
   */
  get isReading(): boolean {
    const bytes = this.#replies.length === 0 ? this.bufferedBytes() : this.#unreadBytes;
    return this.#open && bytes <= this.#limits.answersBufferedBytesMax;
  }

  /** Sets the connection's user, or returns an error if a connection limit is reached. */
  admit(principal: Principal | undefined, isAdmin: boolean): ErrorBody | undefined {
    const refusal = this.#client.admit?.(principal?.user, isAdmin, this.isForRenewals);
    if (refusal === undefined) this.principal = principal;
    return refusal;
  }

  /** Measures the send buffer, and remembers the result for `isReading`. */
  bufferedBytes(): number {
    this.#unreadBytes = this.#client.bufferedBytes();
    return this.#unreadBytes;
  }

  setPaused(isPaused: boolean): void {
    this.#client.setPaused?.(isPaused);
  }

  /**
   * The bytes that this client has yet to receive: those in the send buffer, plus large command
   * results that are queued until the buffer has room.
   */
  get undeliveredBytes(): number {
    return this.bufferedBytes() + this.#heldBytes;
  }

  /**
   * Adds `bytes`, which may be negative, to the size of the command results queued for this client.
   */
  hold(bytes: number): void {
    this.#heldBytes += bytes;
    if (bytes > 0) this.#listener.onUnread(bytes);
  }

  /**
   * Closes the connection if its send buffer and its queued command results together exceed the
   * limit. Called when the client has not read for a long time.
   */
  closeIfOverLimit(): void {
    const bytes = this.undeliveredBytes;
    if (bytes > this.#limits.connectionBufferedBytesMax) this.close(slowConsumer(bytes));
  }

  /**
   * Stores in `atClose` the commands that must run only when the client closes the connection.
   * Returns the other requests.
   */
  keepAtClose(requests: readonly ClientRequest[]): readonly ClientRequest[] {
    if (!requests.some(isAtClose)) return requests;
    const kept = requests.filter((request) => request.type === 'command').filter(isAtClose);
    this.atClose.push(kept.map((request) => ({ ...request, atClose: false })));
    for (const { payload } of kept) this.hold(COMMAND_BYTES + payload.length);
    this.closeIfOverLimit();
    return requests.filter((request) => !isAtClose(request));
  }

  /**
   * Queues a request's only reply. Replies are sent at the end of the loop iteration, or earlier if
   * they fill a frame.
   */
  reply(requestId: number, body: ReplyBody): void {
    this.pending -= 1;
    if (!this.#open) return;
    const refusal = refusalIn(body);
    if (refusal !== undefined) this.#listener.onRefusal(refusal);
    const { replyBytesMax, frameBytesTarget } = this.#limits;
    const bytes = replyBytes(body);
    if (this.#replies.length > 0 && this.#replyBytes + bytes > frameBytesTarget) this.flush();
    if (this.#replies.length === 0) {
      this.bufferedBytes();
      this.#listener.onReply(this);
    }
    const reply = { requestId, body };
    this.#replies.push(bytes > replyBytesMax ? oversizeReply(reply, bytes, replyBytesMax) : reply);
    this.#replyBytes += bytes;
  }

  replyError(requestId: number, error: ErrorBody): void {
    this.reply(requestId, { type: 'error', error });
  }

  /** Queues error replies to invalid requests. Buffer limits apply as for any other reply. */
  refuse(refused: readonly RefusedRequest[]): void {
    this.pending += refused.length;
    for (const { requestId, error } of refused) this.replyError(requestId, error);
  }

  /** Sends the queued replies. */
  flush(): void {
    const replies = this.#replies;
    if (replies.length === 0) return;
    this.#replies = [];
    this.#replyBytes = 0;
    this.send({ type: 'replies', replies });
  }

  sendWelcome(welcome: Welcome): void {
    this.welcomed = true;
    this.send(this.issuedToken === undefined ? welcome : { ...welcome, token: this.issuedToken });
  }

  sendEvents(watchId: number, changes: readonly WatchedChanges[]): void {
    this.send({ type: 'events', watchId, changes });
  }

  sendWatchEnded(watchId: number, error: ErrorBody): void {
    this.send({ type: 'watch-ended', watchId, error });
  }

  /** Sends a frame and enforces the send buffer limit. Use it for all output to the client. */
  send(frame: ServerToClientFrame): void {
    if (!this.#open) return;
    this.#client.send(frame);
    const before = this.#unreadBytes;
    const bytes = this.bufferedBytes();
    if (bytes > this.#limits.connectionBufferedBytesMax) this.close(slowConsumer(bytes));
    else if (bytes > before) this.#listener.onUnread(bytes - before);
  }

  /** Sends the error and closes. The transport then calls `onClose`. */
  close(error: ErrorBody): void {
    if (!this.#open) return;
    this.#open = false;
    // Do not report the refusal of a renewal connection, because the client works without it.
    if (!this.isForRenewals) this.#listener.onRefusal(error);
    this.#client.close(error);
  }

  /** Discards queued replies after the connection has closed. */
  closed(): void {
    this.#open = false;
    this.#replies = [];
  }
}

/**
 * When the total of unsent bytes exceeds `bufferedBytesMax`, slow clients are disconnected until it
 * falls to this fraction of the limit.
 */
const TARGET_FRACTION = 0.75;

/** Tracks the node's client connections, and which of them have replies to send. */
export class Connections implements ConnectionListener {
  readonly onRefusal: (error: ErrorBody) => void;
  readonly #all = new Set<Connection>();
  readonly #limits: ServerLimits;
  /** The connections that have replies to flush. */
  #dirty: Connection[] = [];
  /**
   * An estimate of the unsent bytes of all connections. It can be too high, because the transport
   * does not report when a send buffer drains.
   */
  #unreadBytes = 0;
  /** Schedules a flush when the first reply is queued. */
  readonly #wake: () => void;

  constructor(limits: ServerLimits, wake: () => void, onRefusal: (error: ErrorBody) => void) {
    this.onRefusal = onRefusal;
    this.#limits = limits;
    this.#wake = wake;
  }

  get count(): number {
    return this.#all.size;
  }

  get all(): Iterable<Connection> {
    return this.#all;
  }

  open(client: ClientConnection): Connection {
    const connection = new Connection(client, this.#limits, this);
    this.#all.add(connection);
    return connection;
  }

  remove(connection: Connection): void {
    this.#all.delete(connection);
    connection.closed();
  }

  flush(): void {
    const dirty = this.#dirty;
    if (dirty.length === 0) return;
    this.#dirty = [];
    for (const connection of dirty) connection.flush();
  }

  /**
   * Closes all connections. Sends queued replies first, because a stopping node runs no further
   * loop iteration.
   */
  closeAll(error: ErrorBody): void {
    this.flush();
    for (const connection of this.#all) connection.close(error);
    this.#all.clear();
  }

  onReply(connection: Connection): void {
    if (this.#dirty.length === 0) this.#wake();
    this.#dirty.push(connection);
  }

  onUnread(bytes: number): void {
    this.#unreadBytes += bytes;
    if (this.#unreadBytes > this.#limits.bufferedBytesMax) this.#disconnectSlowest();
  }

  /** Measures all buffers and disconnects the clients with the largest ones if necessary. */
  #disconnectSlowest(): void {
    const open = [...this.#all].filter((connection) => connection.open);
    const unread = open.map((connection) => ({ connection, bytes: connection.undeliveredBytes }));
    unread.sort((one, other) => other.bytes - one.bytes);
    this.#unreadBytes = 0;
    for (const { bytes } of unread) this.#unreadBytes += bytes;
    // Close connections until the total is well below the limit, so that this scan does not run for
    // every frame.
    const bytesMax = this.#limits.bufferedBytesMax * TARGET_FRACTION;
    for (const { connection, bytes } of unread) {
      if (this.#unreadBytes <= bytesMax) return;
      this.#unreadBytes -= bytes;
      connection.close(slowConsumer(bytes));
    }
  }
}
