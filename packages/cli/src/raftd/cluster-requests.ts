import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, connect, RaftdError } from '@raftd/client';
import type { Logger } from '@raftd/server';

const PAUSE_MS = 1_000;

/** Retries until a leader answers, so that nodes can start in any order. */
export async function requestWithRetries<T>(
  endpoints: string,
  log: Logger,
  ask: (client: Client) => Promise<T>,
): Promise<T> {
  for (;;) {
    try {
      await using client = await connect(endpoints);
      return await ask(client);
    } catch (error) {
      if (!(error instanceof RaftdError) || !isTransient(error)) throw error;
      const { code, message } = error;
      log.warn(
        { event: 'join_retry', endpoints, code, reason: message },
        'could not join the cluster; retrying',
      );
      await sleep(PAUSE_MS);
    }
  }
}

/** Makes one attempt, and returns undefined if the cluster is unavailable. */
export async function requestOnce<T>(
  endpoints: string,
  ask: (client: Client) => Promise<T>,
): Promise<T | undefined> {
  try {
    await using client = await connect(endpoints, { timeoutMs: 5_000, callTimeoutMs: 5_000 });
    return await ask(client);
  } catch (error) {
    if (error instanceof RaftdError && isTransient(error)) return undefined;
    throw error;
  }
}

/** Whether the error is temporary. `alive` means that the old incarnation was seen recently. */
function isTransient({ retryable, code, details }: RaftdError): boolean {
  return retryable || code === 'QUORUM_AT_RISK' || details['alive'] === true;
}
