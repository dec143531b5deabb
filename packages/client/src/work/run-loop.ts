// Runs a body again and again, as elections, groups and shards do. A job runs inside an election.

import type { Ending } from '../base/endings.js';
import type { ClientPorts } from '../base/ports.js';
import { retryDelayMs } from '../calls/back-off.js';
import { pause } from '../time/waiting.js';
import { callOnError, reportError } from '../warnings/unhandled-errors.js';

/** After a body has worked this long, its next failure is retried after the shortest delay. */
const RECOVERED_MS = 60_000;
/** An election is vacant while all replicas wait after an error, so that wait stays short. */
const VACANT_MAX_MS = 8_000;

/** How one call of the body has ended. */
export interface Turn {
  readonly next: Ending['next'];
  readonly error?: unknown;
}

export interface Loop<Held> {
  readonly name: string;
  /** Ends the loop. */
  readonly signal: AbortSignal;
  /** Waits for the grant or membership that the body needs. */
  acquire(): Promise<Held> | Held;
  /** Waits before `acquire` is called again, or throws if the error is permanent. */
  onRefused?(error: unknown, earlierRefusals: number): Promise<void>;
  /** Calls the body once, and gives up what it held if the ending requires that. */
  run(held: Held): Promise<Turn>;
  /** Reports an error that neither ends the loop nor goes to `onError`. */
  warn?(error: unknown): void;
  readonly onError?: ((error: unknown) => unknown) | undefined;
  /** Whether the worker keeps its grant while it waits after an error. */
  readonly keepsGrant?: boolean;
  /** Ends the wait after an error. */
  readonly closing?: AbortSignal;
}

type Ports = Pick<ClientPorts, 'clock' | 'timers' | 'log' | 'random'>;

export async function runLoop<Held>(ports: Ports, loop: Loop<Held>): Promise<void> {
  const { name, signal, onError } = loop;
  /** The numbers of errors in a row, of `acquire` and of the body. */
  let [refusals, failures] = [0, 0];
  while (!signal.aborted) {
    let held: Held;
    try {
      held = await loop.acquire();
    } catch (error) {
      if (signal.aborted) return;
      if (loop.onRefused === undefined) throw error;
      await loop.onRefused(error, refusals++);
      continue;
    }
    refusals = 0;
    const startMs = ports.clock.monotonicMs();
    const { next, error } = await loop.run(held);
    if (ports.clock.monotonicMs() - startMs >= RECOVERED_MS) failures = 0;
    if (next === 'resolve' || next === 'go-on') return;
    if (next === 'reject') throw error;
    if (next === 'report' && onError !== undefined) {
      callOnError(ports, name, error, onError);
      await pauseAfterError(ports, loop, failures++);
    } else if (next === 'warn') {
      if (loop.warn) loop.warn(error);
      else reportError(ports, `the body of "${name}" failed after its signal had aborted`, error);
    }
  }
}

async function pauseAfterError(
  ports: Ports,
  { name, signal, closing, keepsGrant }: Loop<unknown>,
  earlierFailures: number,
): Promise<void> {
  if (signal.aborted || closing?.aborted) return;
  let delayMs = retryDelayMs(earlierFailures);
  if (!keepsGrant) {
    // An outage fails all replicas together. With equal delays, they would also retry together, and
    // leave the election vacant for the whole delay.
    const randomMs = (Math.min(delayMs, VACANT_MAX_MS) * (1 + ports.random())) / 2;
    delayMs = Math.max(retryDelayMs(0), Math.round(randomMs));
    // The pause is logged, because the worker is missing from the election's queue during it.
    const seconds = (delayMs / 1_000).toFixed(1);
    const message = `the body of "${name}" failed; campaigning again in ${seconds} s`;
    ports.log.info({ event: 'campaign_delayed', election: name, delayMs }, message);
  }
  await pause(ports.timers, delayMs, [signal, closing]);
}
