import type { EventQueue } from '../../../kernel/event-queue.js';
import type { RandomStream } from '../../../kernel/random.js';
import type { StormProfile } from '../plan.js';

/** The link between the two ends of a connection. */
export interface LinkState {
  readonly eventQueue: EventQueue;
  readonly isCut: boolean;
}

/** The process that reads from a socket. */
export interface Reader {
  readonly isFrozen: boolean;
  /** Runs `input` inside the process. A frozen process runs it after it resumes. */
  deliver(input: () => void): void;
}

/** An item in flight and its size. */
export interface Segment<Item> {
  readonly item: Item;
  readonly bytes: number;
}

/**
 * One direction of a TCP connection. Data is held while the link is cut, and delivered in order
 * after repair. Received data is buffered until the process reads it, for example after a freeze.
 */
export class OneWayStream<Item> {
  readonly #link: LinkState;
  readonly #latency: Latency;
  readonly #arrive: (segment: Segment<Item>) => void;
  /** The segments that wait for the repair of a cut link. */
  #held: Segment<Item>[] = [];
  /** The segments that have arrived and that the process has not read yet. */
  #received: Segment<Item>[] = [];
  #isReaderNotified = false;
  /** The arrival time of the last segment sent. No later segment arrives before it. */
  #latestMs = 0;
  #unreadBytes = 0;
  #isBroken = false;

  constructor(link: LinkState, latency: Latency, arrive: (segment: Segment<Item>) => void) {
    this.#link = link;
    this.#latency = latency;
    this.#arrive = arrive;
  }

  /** The number of bytes that were sent but that the receiving process has not read yet. */
  get unreadBytes(): number {
    return this.#unreadBytes;
  }

  send(item: Item, bytes: number, extraMs = 0): void {
    if (this.#isBroken) return;
    const { eventQueue } = this.#link;
    const drawnMs = eventQueue.nowMs + this.#latency.nextMs() + extraMs;
    const arrivesMs = Math.max(drawnMs, this.#latestMs);
    this.#latestMs = arrivesMs;
    this.#unreadBytes += bytes;
    const segment: Segment<Item> = { item, bytes };
    eventQueue.at(arrivesMs, () => this.#onArrival(segment));
  }

  /**
   * Buffers data that has arrived. The reader gets all buffered data in one event loop iteration.
   */
  receive(segment: Segment<Item>, reader: Reader, read: (item: Item) => void): void {
    this.#received.push(segment);
    // Queue only one wake-up, because a frozen process's inbox is bounded.
    if (this.#isReaderNotified && reader.isFrozen) return;
    this.#isReaderNotified = true;
    reader.deliver(() => {
      this.#isReaderNotified = false;
      for (const { item, bytes } of this.#received.splice(0)) {
        this.#unreadBytes -= bytes;
        read(item);
      }
    });
  }

  /** Drops the data that has arrived but was not read. */
  discardReceived(): void {
    this.#received = [];
  }

  /** After a repair, delivers the held data in `afterMs`, ahead of anything sent later. */
  release(afterMs: number): void {
    if (this.#held.length === 0) return;
    const { eventQueue } = this.#link;
    eventQueue.at(eventQueue.nowMs + afterMs, () => this.#onRelease());
  }

  /** Drops all data in flight. */
  break(): void {
    this.#isBroken = true;
    this.#held = [];
  }

  #onArrival(segment: Segment<Item>): void {
    if (this.#isBroken) return;
    if (this.#link.isCut || this.#held.length > 0) this.#held.push(segment);
    else this.#arrive(segment);
  }

  #onRelease(): void {
    if (this.#link.isCut) return;
    const held = this.#held;
    this.#held = [];
    for (const segment of held) {
      if (!this.#isBroken) this.#arrive(segment);
    }
  }
}

/**
 * Generates the latencies of one link. Each depends only on the profile, the seed, the link's name
 * and the number of earlier messages.
 */
export class Latency {
  readonly #profile: StormProfile;
  readonly #stream: RandomStream;
  readonly #onSlow: (() => void) | undefined;
  #faultsStopped = false;

  constructor(profile: StormProfile, stream: RandomStream, onSlow?: () => void) {
    this.#profile = profile;
    this.#stream = stream;
    this.#onSlow = onSlow;
  }

  /** Stops the `delay` fault on this link. */
  stopFaults(): void {
    this.#faultsStopped = true;
  }

  /**
   * Draws the next latency. It always uses two random numbers, so that the k-th message gets the
   * same ones in every run.
   */
  nextMs(): number {
    const { latencyMs, slowPercent, slowMs } = this.#profile;
    const [low, high] = latencyMs;
    const isSlow = this.#stream.percent(slowPercent) && !this.#faultsStopped;
    const share = this.#stream.next();
    if (!isSlow) return low + share * (high - low);
    this.#onSlow?.();
    return high + share * slowMs;
  }
}
