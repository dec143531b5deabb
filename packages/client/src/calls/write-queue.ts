import { QueueMap } from '@raftd/queues';
import type { Call } from './call.js';
import type { Connection } from './connection.js';
import { KeyOrder } from './key-order.js';

/**
 * How far a sequence number may be ahead of the lowest unanswered one. The state machine keeps the
 * outcomes of that many commands.
 */
const SESSION_WINDOW: number = 1_024;

interface WriteHost {
  /** Gives the call its session. Returns false if it must wait, or has left the queue. */
  prepare(call: Call, leader: Connection): boolean;
  /** Sends the call, to be applied after the write with the sequence number `after`. */
  send(call: Call, leader: Connection, after: number): void;
}

/**
 * A client's writes, in the order of its calls. Each write carries the sequence number of the
 * previous one, and the leader accepts writes only in that order. After a failure, all unanswered
 * writes are sent again.
 */
export class WriteQueue {
  readonly keys: KeyOrder = new KeyOrder();
  readonly #host: WriteHost;
  readonly #bytesMax: number;
  /** The writes that have no sequence number yet, by request id. */
  readonly #waiting = new QueueMap<number, Call>();
  /** Those of `#waiting` that continue a range delete. They go first. */
  readonly #nextParts = new QueueMap<number, Call>();
  /** How many of `#waiting` are puts that follow the grant of their lease. */
  #followers = 0;
  /** The unanswered writes that have a sequence number, in that order. */
  readonly #numbered = new QueueMap<number, Call>();
  /** The total size of the writes in `#numbered`. */
  #bytes = 0;
  /** The sequence number that the next write gets. */
  #next = 1;
  /** The sequence number of the write that was sent last. */
  #lastSent = 0;
  /** The connection that has all numbered writes, unless one of them has to be sent again. */
  #sentTo: Connection | undefined;

  /** `bytesMax` limits the size of the large unanswered writes, which a retry would send again. */
  constructor(bytesMax: number, host: WriteHost) {
    this.#host = host;
    this.#bytesMax = bytesMax;
  }

  /** Whether a write has to be sent, for the first time or again. */
  get hasUnsent(): boolean {
    return this.#waiting.size > 0 || (this.#sentTo === undefined && this.#numbered.size > 0);
  }

  /**
   * The number of writes that count toward `waitingMax`. Writes that wait only because of
   * `bytesMax` do not count.
   */
  get waitingCount(): number {
    const room = this.#bytes < this.#bytesMax ? 0 : SESSION_WINDOW - this.#numbered.size;
    return Math.max(0, this.#waiting.size - this.#followers - room);
  }

  /** The lowest sequence number whose command still waits for a reply. */
  get lowestUnanswered(): number {
    return this.#numbered.first?.sequence ?? this.#next;
  }

  /** Whether the call is a write that has an unanswered one before it. */
  isBehindAnother(call: Call): boolean {
    const isQueued = this.#waiting.has(call.requestId) || this.#numbered.has(call.requestId);
    return isQueued && call !== (this.#numbered.first ?? this.#waiting.first);
  }

  add(call: Call): void {
    this.#waiting.set(call.requestId, call);
    if (call.followsGrant) this.#followers += 1;
    if (call.partOf && this.keys.deleting.has(call.partOf))
      this.#nextParts.set(call.requestId, call);
    else if (call.body.type === 'command') this.keys.add(call.body.command);
  }

  delete(call: Call): void {
    if (this.#waiting.delete(call.requestId) && call.followsGrant) this.#followers -= 1;
    if (call.partOf) this.#nextParts.delete(call.requestId);
    if (this.#numbered.delete(call.requestId)) this.#bytes -= call.bytes;
  }

  /** Records that an attempt has failed, so that the next `flush` sends the failed writes again. */
  failed(): void {
    this.#sentTo = undefined;
  }

  /**
   * Sends as many writes as `SESSION_WINDOW` and `bytesMax` allow. A closing client ignores
   * `bytesMax`, because it does not wait until there is room. Nor does it continue range deletes.
   */
  flush(leader: Connection, isClosing: boolean): void {
    if (this.#sentTo !== leader && !this.#resend(leader)) return;
    for (;;) {
      const call = this.#nextParts.first ?? this.#waiting.first;
      if (call === undefined) return;
      const { body } = call;
      if (body.type === 'command' && !isClosing && this.keys.mustWait(body.command)) return;
      const isLarge = call.bytes > this.#bytesMax / SESSION_WINDOW;
      if (isLarge && this.#bytes >= this.#bytesMax && !isClosing) return;
      if (this.#next - this.lowestUnanswered >= SESSION_WINDOW) return;
      if (!this.#host.prepare(call, leader)) {
        if (this.#waiting.has(call.requestId)) return;
        continue;
      }
      const after = this.#numbered.size === 0 ? 0 : this.#lastSent;
      this.delete(call);
      if (call.partOf) this.keys.deleting.add(call.partOf);
      this.#numbered.set(call.requestId, call);
      this.#bytes += call.bytes;
      call.takeSequence(this.#next);
      this.#next += 1;
      this.#host.send(call, leader, after);
      // A write that could not be encoded was not sent, so the next one must not wait for it.
      if (!call.settled) this.#lastSent = call.sequence;
    }
  }

  /**
   * Sends the unanswered writes again, in order. Returns false while the leader has yet to reject
   * the writes that followed a failed one.
   */
  #resend(leader: Connection): boolean {
    const calls = [...this.#numbered.values()];
    const firstFailed = calls.findIndex(({ at }) => at !== leader);
    if (firstFailed !== -1 && calls.findLastIndex(({ at }) => at === leader) > firstFailed)
      return false;
    this.#sentTo = leader;
    this.#lastSent = 0;
    for (const call of calls) {
      if (call.at !== leader) this.#host.send(call, leader, this.#lastSent);
      this.#lastSent = call.sequence;
    }
    return true;
  }
}
