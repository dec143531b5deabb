import type { EventQueue } from '../../kernel/event-queue.js';
import type { Latency } from './latency.js';

/** The link between the two ends of a connection. */
export interface Way {
  readonly eventQueue: EventQueue;
  readonly isCut: boolean;
}

/** An item in flight and its size. */
export interface Parcel<Item> {
  readonly item: Item;
  readonly bytes: number;
}

/**
 * One direction of a TCP connection. Data is held while the link is cut, and delivered in order
 * after repair.
 */
export class OneWay<Item> {
  readonly #way: Way;
  readonly #latency: Latency;
  readonly #arrive: (parcel: Parcel<Item>) => void;
  #held: Parcel<Item>[] = [];
  #latestMs = 0;
  #unreadBytes = 0;
  #isBroken = false;

  constructor(way: Way, latency: Latency, arrive: (parcel: Parcel<Item>) => void) {
    this.#way = way;
    this.#latency = latency;
    this.#arrive = arrive;
  }

  /** The number of bytes that were sent but that the receiving process has not read yet. */
  get unreadBytes(): number {
    return this.#unreadBytes;
  }

  send(item: Item, bytes: number, extraMs = 0): void {
    if (this.#isBroken) return;
    const { eventQueue } = this.#way;
    const drawnMs = eventQueue.nowMs + this.#latency.nextMs() + extraMs;
    const arrivesMs = Math.max(drawnMs, this.#latestMs);
    this.#latestMs = arrivesMs;
    this.#unreadBytes += bytes;
    const parcel: Parcel<Item> = { item, bytes };
    eventQueue.at(arrivesMs, () => this.#onArrival(parcel));
  }

  /** Frees buffer space after the receiver has read the data. */
  read(parcel: Parcel<Item>): void {
    this.#unreadBytes -= parcel.bytes;
  }

  /** After a repair, delivers the held data in `afterMs`, ahead of anything sent later. */
  release(afterMs: number): void {
    if (this.#held.length === 0) return;
    const { eventQueue } = this.#way;
    eventQueue.at(eventQueue.nowMs + afterMs, () => this.#onRelease());
  }

  /** Drops all data in flight. */
  break(): void {
    this.#isBroken = true;
    this.#held = [];
  }

  #onArrival(parcel: Parcel<Item>): void {
    if (this.#isBroken) return;
    if (this.#way.isCut || this.#held.length > 0) this.#held.push(parcel);
    else this.#arrive(parcel);
  }

  #onRelease(): void {
    if (this.#way.isCut) return;
    const held = this.#held;
    this.#held = [];
    for (const parcel of held) {
      if (!this.#isBroken) this.#arrive(parcel);
    }
  }
}
