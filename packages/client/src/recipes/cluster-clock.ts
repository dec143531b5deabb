import { RaftdError } from '../errors.js';
import { pause } from '../pause.js';
import { persistently, type RecipeHost } from './host.js';

const SAMPLE_EVERY_MS = 60_000;

/**
 * The median of the nodes' wall clocks, advanced by the local monotonic clock. One wrong clock, on
 * a worker or a node, cannot run a tick early. A slow answer only makes this clock late.
 */
export class ClusterClock {
  readonly #host: RecipeHost;
  readonly #signal: AbortSignal;
  #sample: { readonly wallMs: number; readonly atMs: number } | undefined;

  constructor(host: RecipeHost, signal: AbortSignal) {
    this.#host = host;
    this.#signal = signal;
  }

  async now(): Promise<number> {
    const { clock } = this.#host.ports;
    if (this.#sample === undefined || clock.monotonicMs() - this.#sample.atMs >= SAMPLE_EVERY_MS) {
      const wallMs = await persistently(this.#host, () => this.#read());
      this.#sample = { wallMs, atMs: clock.monotonicMs() };
    }
    return this.#sample.wallMs + clock.monotonicMs() - this.#sample.atMs;
  }

  /** Resolves with the current time once that is `timeMs` or later. */
  async until(timeMs: number): Promise<number> {
    for (;;) {
      const nowMs = await this.now();
      if (nowMs >= timeMs) return nowMs;
      const delayMs = Math.min(Math.ceil(timeMs - nowMs), SAMPLE_EVERY_MS);
      await pause(this.#host.ports.timers, delayMs, [this.#signal]);
      this.#signal.throwIfAborted();
    }
  }

  async #read(): Promise<number> {
    const { client, ports } = this.#host;
    const { nodes } = await client.status({ signal: this.#signal });
    // Nodes before protocol version 3 do not report their time.
    const times = nodes
      .flatMap((node) => (node.reachable ? (node.wallMs ?? ports.clock.wallMs()) : []))
      .sort((one, other) => one - other);
    const median = times[Math.floor((times.length - 1) / 2)];
    if (median === undefined) throw new RaftdError('UNAVAILABLE', 'no node reported its time');
    return median;
  }
}
