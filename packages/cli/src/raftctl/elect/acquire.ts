import { setTimeout as sleep } from 'node:timers/promises';

import { type Client, type Leadership, RaftdError } from '@raftd/client';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { SEE_STATUS } from '../session/partial-view.js';

const RETRY_MS = 1_000;

export interface AcquireOptions {
  readonly candidate: string;
  /** The lease's TTL (`--ttl`). It is in milliseconds, as are `grace` and `wait`. */
  readonly ttl: number;
  readonly grace?: number | undefined;
  readonly wait?: number | undefined;
  readonly priority?: number | undefined;
  /** Take a shared lock. */
  readonly shared?: boolean | undefined;
  /** Use a semaphore with this many permits. */
  readonly permits?: number | undefined;
}

/**
 * Waits for the leadership or lock. `stop` cancels only the wait. Once the wait has succeeded, the
 * lease is renewed even if `stop` aborts, so that the user's command can shut down safely.
 */
export async function acquire(
  client: Client,
  name: string,
  options: AcquireOptions,
  stop: AbortSignal,
): Promise<Leadership> {
  const waiting = new AbortController();
  const giveUp = (): void => waiting.abort();
  stop.addEventListener('abort', giveUp, { once: true });
  if (stop.aborted) giveUp();
  try {
    return await campaign(client, name, options, waiting.signal);
  } catch (error) {
    if (!(error instanceof RaftdError)) throw error;
    if (error.code === 'TIMEOUT') throw new ExitError(EXIT.waitLimitPassed, error.message);
    // An error without a `cause` means that `--wait` ended before the cluster took the request.
    const isUnserved = error.details['reason'] === 'unavailable' && error.cause === undefined;
    throw isUnserved ? new ExitError(EXIT.unreachable, `${error.message}; ${SEE_STATUS}`) : error;
  } finally {
    stop.removeEventListener('abort', giveUp);
  }
}

/**
 * Acquires the leadership or lock again before the user's command is restarted. Retries during a
 * cluster outage until `--wait` expires.
 */
export async function acquireAgain(
  client: Client,
  name: string,
  options: AcquireOptions,
  stop: AbortSignal,
): Promise<Leadership> {
  const { wait } = options;
  const untilMs = performance.now() + (wait ?? Number.POSITIVE_INFINITY);
  for (;;) {
    // Wait at least 1 ms, because a wait of 0 means "try once".
    const leftMs = wait && Math.max(1, Math.round(untilMs - performance.now()));
    try {
      return await acquire(client, name, { ...options, wait: leftMs }, stop);
    } catch (error) {
      if (!mayAcquireLater(error) || performance.now() >= untilMs) throw error;
    }
    await sleep(RETRY_MS, undefined, { signal: stop });
  }
}

function mayAcquireLater(error: unknown): boolean {
  return error instanceof RaftdError && error.class !== 'invalid';
}

function campaign(
  client: Client,
  name: string,
  options: AcquireOptions,
  signal: AbortSignal,
): Promise<Leadership> {
  const { candidate, priority, permits, shared, wait: waitMs } = options;
  const lease = { ttlMs: options.ttl, graceMs: options.grace };
  const asked = { candidate, ...lease, priority, signal };
  if (permits !== undefined) {
    return client.semaphore(name, { permits }).acquire({ ...asked, waitMs });
  }
  if (shared === true) return client.lock(name).acquire({ ...asked, shared, waitMs });
  return client.election(name).campaign({ ...asked, timeoutMs: waitMs });
}
