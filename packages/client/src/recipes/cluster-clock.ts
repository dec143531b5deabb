import { RaftdError } from '../errors.js';
import { pause } from '../pause.js';
import { retryTransient, type RecipeHost } from './host.js';

const SAMPLE_EVERY_MS = 60_000;

/**
 * The median of the nodes' wall clocks, advanced by the local monotonic clock. The median is used
 * so that one wrong clock on a worker or node cannot start a scheduled job early. Network delay can
 * only make this clock run behind.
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
      const wallMs = await retryTransient(this.#host, () => this.#read());
      this.#sample = { wallMs, atMs: clock.monotonicMs() };
    }
    return this.#sample.wallMs + clock.monotonicMs() - this.#sample.atMs;
  }

  /** Waits until this clock reaches `timeMs`, then resolves with the current time. */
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
    const { members } = await client.members.list({ signal: this.#signal });
    const { nodes } = await client.status({ signal: this.#signal });
    const reached = nodes.filter((node) => node.reachable);
    const times = reached.flatMap(({ wallMs }) => wallMs ?? []);
    // Nodes before protocol version 3 do not report their time, so add this machine's time instead.
    if (times.length < reached.length) times.push(ports.clock.wallMs());
    const median = times.sort((one, other) => one - other)[Math.floor((times.length - 1) / 2)];
    const voters = members.filter(({ role }) => role === 'voter');
    if (median === undefined || reached.length <= voters.length / 2) {
      throw new RaftdError('UNAVAILABLE', 'fewer than a majority of nodes reported their time');
    }
    return median;
  }
}
