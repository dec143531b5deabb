import { setTimeout as sleep } from 'node:timers/promises';

import type { Client, Leadership } from '@raftd/client';

/** The time limit for reading the election history, which only adds detail to a message. */
const LOOKUP_TIMEOUT_MS = 1_000;
const POLL_MS = 50;

/**
 * Describes why the leadership or lock was lost. For a revocation, looks up the cause in the
 * election history.
 */
export async function describeLoss(
  client: Client,
  leadership: Leadership,
  stop: AbortSignal,
): Promise<string> {
  const why = await causeOf(client, leadership, stop);
  return `lost the leadership or lock '${leadership.election}': ${why}`;
}

async function causeOf(client: Client, leadership: Leadership, stop: AbortSignal): Promise<string> {
  if (leadership.loss?.reason !== 'revoked') return 'its lease was not renewed in time';
  const signal = AbortSignal.any([stop, AbortSignal.timeout(LOOKUP_TIMEOUT_MS)]);
  try {
    return await causeInHistory(client, leadership, signal);
  } catch {
    return 'revoked';
  }
}

/**
 * Finds why the leadership ended. Polls the election history, because the cause is recorded there
 * only after the client has released the leadership in the background.
 */
async function causeInHistory(
  client: Client,
  { election, token }: Leadership,
  signal: AbortSignal,
): Promise<string> {
  for (;;) {
    const history = await client.election(election).history({ limit: 100, signal });
    const end = history?.handOvers.find(({ from }) => from?.token === token);
    if (end !== undefined) {
      return end.reason === '' ? end.cause : `${end.cause} with the reason '${end.reason}'`;
    }
    await sleep(POLL_MS, undefined, { signal });
  }
}
