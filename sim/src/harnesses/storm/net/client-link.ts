import type { DialOptions, Wire } from '@raftd/client';
import type { Remote } from '@raftd/protocol';
import type { EventQueue } from '../../../kernel/event-queue.js';
import { RandomStream } from '../../../kernel/random.js';
import type { StormPlan } from '../plan.js';
import {
  ClientEnd,
  END,
  type Listeners,
  ServerEnd,
  type Streams,
  type UpstreamItem,
} from './connection-ends.js';
import { Latency, OneWayStream, type Segment, type Reader, type LinkState } from './stream.js';

interface DuplexOptions {
  readonly client: string;
  /** The name in the dialer's certificate. */
  readonly certificate: Omit<Remote, 'address'>;
  readonly address: string;
  readonly plan: StormPlan;
  readonly eventQueue: EventQueue;
  readonly listeners: Listeners;
}

/** The link between one client and one node, with its connections. */
export class ClientLink implements Link {
  readonly eventQueue: EventQueue;
  /** The latencies from the client to the node. `down` is the opposite direction. */
  readonly up: Latency;
  readonly down: Latency;
  readonly listeners: Listeners;
  /** The client's address and certificate, as the node sees them. */
  readonly remote: Remote;
  readonly encoded: boolean;
  readonly closeRandom: RandomStream;
  readonly connections: Set<Connection> = new Set();
  #isCut = false;
  /** The number of cuts so far. A cut's timeout uses it to detect that a later cut has begun. */
  #cuts = 0;
  #faultsStopped = false;

  constructor({ client, certificate, address, plan, eventQueue, listeners }: DuplexOptions) {
    const { profile, seed } = plan;
    this.remote = { address: client, ...certificate };
    this.eventQueue = eventQueue;
    this.listeners = listeners;
    this.encoded = profile.encoded;
    this.up = new Latency(profile, new RandomStream(seed, `cable/${client}/${address}/up`));
    this.down = new Latency(profile, new RandomStream(seed, `cable/${client}/${address}/down`));
    this.closeRandom = new RandomStream(seed, `cable/${client}/${address}/fate`);
  }

  get isCut(): boolean {
    return this.#isCut;
  }

  dial(dial: DialOptions, reader: Reader): Wire {
    const connection = new Connection(this, dial, reader);
    this.connections.add(connection);
    return connection.client;
  }

  /** Cuts the link silently. Returns false if it was already cut. */
  cut(): boolean {
    if (this.#isCut) return false;
    this.#isCut = true;
    this.#cuts += 1;
    const cuts = this.#cuts;
    const missedMs = this.closeRandom.between(...PINGS_MISSED_MS);
    this.eventQueue.at(this.eventQueue.nowMs + missedMs, () => {
      if (this.#isCut && this.#cuts === cuts) this.timeOut();
    });
    return true;
  }

  repair(): void {
    if (!this.#isCut) return;
    this.#isCut = false;
    for (const connection of [...this.connections])
      connection.onRepaired({ faultsStopped: this.#faultsStopped });
  }

  /** Resets all connections. Returns false if there were none. */
  reset(): boolean {
    for (const connection of [...this.connections]) connection.reset();
    return this.connections.size > 0;
  }

  /** Closes all connections as if their pings had timed out. */
  timeOut(): void {
    for (const connection of [...this.connections]) connection.timeOut();
  }

  /** Closes only the server's end of each connection, which leaves it half-open. */
  closeAtServer(): void {
    for (const connection of [...this.connections]) connection.closeAtServer();
  }

  onClientKilled(): void {
    for (const connection of [...this.connections]) connection.onClientKilled();
  }

  stopFaults(): void {
    this.#faultsStopped = true;
    this.up.stopFaults();
    this.down.stopFaults();
  }
}

/** The number of one-way network trips that the TCP handshake and HTTP upgrade take. */
const WAYS_BEFORE_HELLO = 4;

/** The percentage of crashes that clients notice only by a reset after the restart. */
const DOWN_UNNOTICED_PERCENT = 25;
const DOWN_UNNOTICED_MS = 5_000;

/** The time to detect a dead client by missed pings: two to three intervals of 10 s. */
export const PINGS_MISSED_MS: readonly [low: number, high: number] = [20_000, 30_000];
const DEATH_UNNOTICED_PERCENT = 25;

/** TCP's retransmission delay after a repair, which grows with the length of the cut. */
const RESENT_AFTER_MS = 400;
const RESET_AT_REPAIR_PERCENT = 30;

/** The state of a link that its connections share. */
interface Link extends LinkState {
  readonly up: Latency;
  readonly down: Latency;
  readonly listeners: Listeners;
  readonly remote: Remote;
  readonly encoded: boolean;
  /** The random stream that decides how connections end. */
  readonly closeRandom: RandomStream;
  /** The open connections. A connection removes itself once both of its ends have closed. */
  readonly connections: Set<Connection>;
}

/** Both ends of a client connection. A cut connection stays open until one end times out. */
class Connection {
  readonly client: ClientEnd;
  readonly #link: Link;
  readonly #address: string;
  readonly #streams: Streams;
  #server: ServerEnd | undefined;

  constructor(link: Link, dial: DialOptions, reader: Reader) {
    this.#link = link;
    this.#address = dial.address;
    this.#streams = {
      up: new OneWayStream(link, link.up, (segment) => this.#onArrivalUp(segment)),
      down: new OneWayStream(link, link.down, (segment) => this.client.arrive(segment)),
      encoded: link.encoded,
      onClosed: () => this.#onEndClosed(),
    };
    const onClosing = (): void => this.#onClientClosing(reader);
    this.client = new ClientEnd({ ...dial, ...this.#streams, reader, onClosing });
    this.client.open(dial.hello, WAYS_BEFORE_HELLO * link.up.nextMs());
  }

  /** Called when the client is killed. The server sees a close, unless the whole host failed. */
  onClientKilled(): void {
    const { closeRandom, eventQueue } = this.#link;
    const isSilent = closeRandom.percent(DEATH_UNNOTICED_PERCENT);
    const silenceMs = closeRandom.between(...PINGS_MISSED_MS);
    this.client.kill();
    this.#onEndClosed();
    if (isSilent) eventQueue.at(eventQueue.nowMs + silenceMs, () => this.#server?.fail());
    else this.#streams.up.send(END, 0);
  }

  /** Called when the link is repaired. Held data is delivered unless one side has timed out. */
  onRepaired({ faultsStopped }: { readonly faultsStopped: boolean }): void {
    const { closeRandom } = this.#link;
    const isReset = closeRandom.percent(RESET_AT_REPAIR_PERCENT) && !faultsStopped;
    const resentAfterMs = closeRandom.between(0, RESENT_AFTER_MS);
    if (isReset) {
      this.reset();
      return;
    }
    this.#streams.up.release(resentAfterMs);
    this.#streams.down.release(resentAfterMs);
  }

  /** Resets the connection and notifies both sides. Data in flight is lost. */
  reset(): void {
    const { eventQueue, up, down } = this.#link;
    this.#streams.up.break();
    this.#streams.down.break();
    eventQueue.at(eventQueue.nowMs + down.nextMs(), () => this.client.fail('ECONNRESET'));
    eventQueue.at(eventQueue.nowMs + up.nextMs(), () => this.#server?.fail());
  }

  /** Leaves the connection half-open: only the server sees it close. */
  closeAtServer(): void {
    this.#server?.fail();
  }

  /** Closes both ends as if their pings had timed out. */
  timeOut(): void {
    this.client.fail('ETIMEDOUT');
    this.#server?.fail();
  }

  #onArrivalUp(segment: Segment<UpstreamItem>): void {
    if (this.#server === undefined && !this.#connect()) return;
    if (this.#server?.isClosed === false) {
      this.#server.arrive(segment);
      return;
    }
    // A running host answers with a reset. A failed host does not answer.
    const isThere = this.#link.listeners.listenerAt(this.#address) !== undefined;
    if (isThere && segment.item !== END) this.#failClientEnd('ECONNRESET');
  }

  #connect(): boolean {
    const listener = this.#link.listeners.listenerAt(this.#address);
    if (listener === undefined) {
      this.#streams.up.break();
      this.#failClientEnd('ECONNREFUSED');
      return false;
    }
    const onDown = (): void => this.#onNodeDown();
    this.#server = new ServerEnd({ ...this.#streams, listener, remote: this.#link.remote, onDown });
    return true;
  }

  #failClientEnd(reason: string): void {
    const { eventQueue, down } = this.#link;
    eventQueue.at(eventQueue.nowMs + down.nextMs(), () => {
      if (!this.#link.isCut) this.client.fail(reason);
    });
  }

  /**
   * Called when the node exits. Data in flight still arrives, and then the connection either closes
   * or goes silent.
   */
  #onNodeDown(): void {
    const { closeRandom } = this.#link;
    const isSilent = closeRandom.percent(DOWN_UNNOTICED_PERCENT);
    const silenceMs = closeRandom.between(0, DOWN_UNNOTICED_MS);
    this.#streams.down.send(END, 0, isSilent ? silenceMs : 0);
    this.#onEndClosed();
  }

  #onClientClosing(reader: Reader): void {
    const { eventQueue, up, down } = this.#link;
    const agreedMs = eventQueue.nowMs + up.nextMs() + down.nextMs();
    eventQueue.at(agreedMs, () => reader.deliver(() => this.client.closed()));
  }

  #onEndClosed(): void {
    if (this.client.isClosed && this.#server?.isClosed !== false)
      this.#link.connections.delete(this);
  }
}
