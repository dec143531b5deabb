import type { Scheduler } from './scheduler.js';

/**
 * Delivers messages between named hosts that can reach each other. Messages from one host to
 * another arrive in the order sent.
 */
export class Network {
  readonly #scheduler: Scheduler;
  readonly #latencyMs: () => number;
  /** Each host's side of the partition. Unlisted hosts share one side. */
  readonly #sides = new Map<string, number>();
  /** The blocked directions. For example, `n1>n2` blocks messages from `n1` to `n2`. */
  readonly #cuts = new Set<string>();
  /** The latest arrival time for each direction, so that no message overtakes an earlier one. */
  readonly #lastArrivalMs = new Map<string, number>();

  constructor(scheduler: Scheduler, latencyMs: () => number = () => 1) {
    this.#scheduler = scheduler;
    this.#latencyMs = latencyMs;
  }

  get isPartitioned(): boolean {
    return this.#sides.size > 0 || this.#cuts.size > 0;
  }

  /** Replaces all partitions and cuts. Only hosts in the same list can then reach each other. */
  partition(sides: readonly (readonly string[])[]): void {
    this.heal();
    for (const [side, names] of sides.entries()) {
      for (const name of names) this.#sides.set(name, side);
    }
  }

  /** Blocks messages from `from` to `to`. The opposite direction is not affected. */
  cut(from: string, to: string): void {
    this.#cuts.add(`${from}>${to}`);
  }

  /** Removes the partition and all cuts. */
  heal(): void {
    this.#sides.clear();
    this.#cuts.clear();
  }

  /** Whether a message from `from` would now arrive at `to`. */
  reaches(from: string, to: string): boolean {
    return this.#sides.get(from) === this.#sides.get(to) && !this.#cuts.has(`${from}>${to}`);
  }

  /**
   * Schedules `onArrival` after the network latency, or `onLoss` if `from` cannot reach `to` at
   * that time. The scheduler event has `to` as its tag, so that a test can select the events of one
   * host.
   */
  send(from: string, to: string, onArrival: () => void, onLoss?: () => void): void {
    const { nowMs } = this.#scheduler;
    const route = `${from}>${to}`;
    const arrivalMs = Math.max(nowMs + this.#latencyMs(), this.#lastArrivalMs.get(route) ?? 0);
    this.#lastArrivalMs.set(route, arrivalMs);
    const deliver = (): void => (this.reaches(from, to) ? onArrival() : onLoss?.());
    this.#scheduler.after(arrivalMs - nowMs, deliver, to);
  }
}
