import type { EventQueue } from '../../../kernel/event-queue.js';
import type { Wire } from './wire.js';

/** How often data is retransmitted while the link is cut. It approximates TCP's interval. */
const RESENT_MS = 250;

/** A connection breaks after this long without an answer. */
const SILENCE_MS = 10_000;

/** One direction of a TCP connection: data arrives once and in order until it closes. */
export class Pipe {
  readonly #wire: Wire;
  readonly #eventQueue: EventQueue;
  readonly #onBroken: () => void;
  #underWay: (() => void)[] = [];
  #latestMs = 0;
  #silentSinceMs: number | undefined;
  #isBroken = false;

  constructor(wire: Wire, eventQueue: EventQueue, onBroken: () => void) {
    this.#wire = wire;
    this.#eventQueue = eventQueue;
    this.#onBroken = onBroken;
  }

  send(arrive: () => void): void {
    if (this.#isBroken) return;
    const { nowMs } = this.#eventQueue;
    this.#latestMs = Math.max(this.#latestMs, nowMs + this.#wire.latencyMs());
    this.#underWay.push(arrive);
    if (this.#underWay.length === 1) this.#arriveAt(this.#latestMs);
  }

  /** Drops all data in flight. */
  break(): void {
    this.#isBroken = true;
    this.#underWay = [];
  }

  #arriveAt(atMs: number): void {
    this.#eventQueue.at(atMs, () => {
      if (this.#isBroken) return;
      if (this.#wire.isCut) this.#waitForMending();
      else this.#arrive();
    });
  }

  #arrive(): void {
    this.#silentSinceMs = undefined;
    const arrived = this.#underWay.shift();
    if (this.#underWay.length > 0) this.#arriveAt(Math.max(this.#eventQueue.nowMs, this.#latestMs));
    arrived?.();
  }

  #waitForMending(): void {
    const { nowMs } = this.#eventQueue;
    this.#silentSinceMs ??= nowMs;
    if (nowMs - this.#silentSinceMs < SILENCE_MS) this.#arriveAt(nowMs + RESENT_MS);
    else this.#onBroken();
  }
}
