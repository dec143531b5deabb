import {
  type ErrorBody,
  oversizeReply,
  type RefusedRequest,
  type Reply,
  type ReplyBody,
  type ServerToClientFrame,
  type Welcome,
} from '@raftd/protocol';
import { slowConsumer } from './error-bodies.js';
import type { ServerLimits } from './options.js';
import type { ClientConnection } from './ports.js';
import { replyBytes } from './sizes.js';
import type { Watch, WatchedChanges, WatchOwner } from './watches.js';

/** Who looks after all connections. */
interface ConnectionListener {
  /** There is a reply to send at the end of the turn. */
  onReply(connection: Connection): void;
  /** So much more was left unread when something was sent. */
  onUnread(bytes: number): void;
}

/** One client's connection: what it waits for, and the replies of this turn. */
export class Connection implements WatchOwner {
  readonly watches: Map<number, Watch> = new Map();
  /** True once the hello was accepted; requests before it close the connection. */
  welcomed = false;
  /** Requests without a reply yet. */
  pending = 0;
  #open = true;
  #replies: Reply[] = [];
  #replyBytes = 0;
  /** When last looked at. */
  #unreadBytes = 0;
  /** Of results that wait until its client has read. */
  #heldBytes = 0;
  readonly #client: ClientConnection;
  readonly #limits: ServerLimits;
  readonly #listener: ConnectionListener;

  constructor(client: ClientConnection, limits: ServerLimits, listener: ConnectionListener) {
    this.#client = client;
    this.#limits = limits;
    this.#listener = listener;
  }

  get open(): boolean {
    return this.#open;
  }

  /** Its client takes what it asks for. Looked at once a turn: nothing leaves in between. */
  get isReading(): boolean {
    const bytes = this.#replies.length === 0 ? this.bufferedBytes() : this.#unreadBytes;
    return this.#open && bytes <= this.#limits.answersBufferedBytesMax;
  }

  bufferedBytes(): number {
    this.#unreadBytes = this.#client.bufferedBytes();
    return this.#unreadBytes;
  }

  setPaused(isPaused: boolean): void {
    this.#client.setPaused?.(isPaused);
  }

  /** Sent and not read, or kept in memory until it may be sent. */
  get owedBytes(): number {
    return this.bufferedBytes() + this.#heldBytes;
  }

  /** So much more is kept for it; below 0: less. */
  hold(bytes: number): void {
    this.#heldBytes += bytes;
    if (bytes > 0) this.#listener.onUnread(bytes);
  }

  /** Its client has not read for long. */
  closeIfTooMuchIsHeld(): void {
    const bytes = this.owedBytes;
    if (bytes > this.#limits.connectionBufferedBytesMax) this.close(slowConsumer(bytes));
  }

  /**
   * Queues one reply; all replies of a turn leave together, or as soon as they fill a frame: what
   * they hold must not pile up. Each request gets exactly one.
   */
  reply(requestId: number, body: ReplyBody): void {
    this.pending -= 1;
    if (!this.#open) return;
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

  /** Invalid requests are answered like all others: a client that does not read is found out. */
  refuse(refused: readonly RefusedRequest[]): void {
    this.pending += refused.length;
    for (const { requestId, error } of refused) this.replyError(requestId, error);
  }

  /** Sends the replies that are left at the end of the turn. */
  flush(): void {
    const replies = this.#replies;
    if (replies.length === 0) return;
    this.#replies = [];
    this.#replyBytes = 0;
    this.send({ type: 'replies', replies });
  }

  sendWelcome(welcome: Welcome): void {
    this.welcomed = true;
    this.send(welcome);
  }

  sendEvents(watchId: number, changes: readonly WatchedChanges[]): void {
    this.send({ type: 'events', watchId, changes });
  }

  sendWatchEnded(watchId: number, error: ErrorBody): void {
    this.send({ type: 'watch-ended', watchId, error });
  }

  /** All that a client is sent leaves here: whatever it is, what is not read has an end. */
  send(frame: ServerToClientFrame): void {
    if (!this.#open) return;
    this.#client.send(frame);
    const before = this.#unreadBytes;
    const bytes = this.bufferedBytes();
    if (bytes > this.#limits.connectionBufferedBytesMax) this.close(slowConsumer(bytes));
    else if (bytes > before) this.#listener.onUnread(bytes - before);
  }

  /** Says why and closes; the transport calls back when it is gone. */
  close(error: ErrorBody): void {
    if (!this.#open) return;
    this.#open = false;
    this.#client.close(error);
  }

  /** The other side is gone: what still waits has nobody to tell. */
  closed(): void {
    this.#open = false;
    this.#replies = [];
  }
}

/** What is left unread once whoever leaves most of it was let go, as a part of the limit. */
const RELIEVED_PART = 0.75;

/** All client connections of the node, and those with replies to send. */
export class Connections implements ConnectionListener {
  readonly #all = new Set<Connection>();
  readonly #limits: ServerLimits;
  #dirty: Connection[] = [];
  /** Never less than what all clients together leave unread: of what they read, nobody tells. */
  #unreadBytes = 0;
  /** Called when the first reply of a turn was queued: somebody must flush. */
  readonly #wake: () => void;

  constructor(limits: ServerLimits, wake: () => void) {
    this.#limits = limits;
    this.#wake = wake;
  }

  get count(): number {
    return this.#all.size;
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

  /** What was answered since the last turn still leaves: a node that stops has no more turns. */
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
    if (this.#unreadBytes > this.#limits.bufferedBytesMax) this.#relieve();
  }

  /** Looks at everybody anew; if it is too much indeed, whoever leaves most unread goes first. */
  #relieve(): void {
    const open = [...this.#all].filter((connection) => connection.open);
    const unread = open.map((connection) => ({ connection, bytes: connection.owedBytes }));
    unread.sort((one, other) => other.bytes - one.bytes);
    this.#unreadBytes = 0;
    for (const { bytes } of unread) this.#unreadBytes += bytes;
    // Down to well below the limit: looking at everybody is not to come with every frame.
    const bytesMax = this.#limits.bufferedBytesMax * RELIEVED_PART;
    for (const { connection, bytes } of unread) {
      if (this.#unreadBytes <= bytesMax) return;
      this.#unreadBytes -= bytes;
      connection.close(slowConsumer(bytes));
    }
  }
}
