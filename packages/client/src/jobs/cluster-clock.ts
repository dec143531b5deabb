import type { CallOptions } from '../calls/call.js';
import { RaftdError } from '../base/errors.js';
import type { Clock } from '../base/ports.js';
import { pause } from '../time/waiting.js';
import { type RecipeHost, retryTransient } from '../recipes/host.js';

const SAMPLE_EVERY_MS = 60_000;

/** For each client's clock, a controller that aborts when the nodes' clocks next jump. */
const jumps = new WeakMap<Clock, AbortController>();

function nextJump(clock: Clock): AbortSignal {
  const controller = jumps.get(clock) ?? new AbortController();
  jumps.set(clock, controller);
  return controller.signal;
}

/** Makes the client with this clock read the nodes' time again. For clusters in virtual time. */
export function onNodeClocksJumped(clock: Clock): void {
  const controller = jumps.get(clock);
  jumps.delete(clock);
  controller?.abort();
}

/**
 * The median of the nodes' wall clocks, advanced by the local monotonic clock. The median is used
 * so that one wrong clock on a worker or node cannot start a scheduled job early. Network delay can
 * only make this clock run behind.
 */
export class ClusterClock {
  readonly #host: RecipeHost;
  readonly #signal: AbortSignal;
  #sample: { wallMs: number; atMs: number; outdated: AbortSignal } | undefined;

  constructor(host: RecipeHost, signal: AbortSignal) {
    this.#host = host;
    this.#signal = signal;
  }

  async now(): Promise<number> {
    const host = this.#host;
    const { clock } = host.ports;
    for (;;) {
      const { wallMs = 0, atMs = 0, outdated } = this.#sample ?? {};
      const ageMs = clock.monotonicMs() - atMs;
      if (outdated?.aborted === false && ageMs < SAMPLE_EVERY_MS) return wallMs + ageMs;
      const jump = nextJump(clock);
      const readMs = await retryTransient(host, () =>
        readClusterTime(host, { signal: this.#signal }),
      );
      this.#sample = { wallMs: readMs, atMs: clock.monotonicMs(), outdated: jump };
    }
  }

  /** Waits until this clock reaches `timeMs` or `wake` aborts, but for at most a minute. */
  async sleep(timeMs: number, wake: AbortSignal): Promise<void> {
    const delayMs = Math.min(Math.ceil(timeMs - (await this.now())), SAMPLE_EVERY_MS);
    const signals = [this.#signal, wake, this.#sample?.outdated];
    if (delayMs > 0) await pause(this.#host.ports.timers, delayMs, signals);
  }
}

/** Reads the median of the nodes' wall clocks. */
export async function readClusterTime(host: RecipeHost, options: CallOptions): Promise<number> {
  const { client, ports } = host;
  const { members } = await client.members.list(options);
  const { nodes } = await client.status(options);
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
