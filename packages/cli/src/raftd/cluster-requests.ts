import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, connect, type ConnectOptions, RaftdError } from '@raftd/client';
import type { Logger } from '@raftd/server';
import type { TlsSettings } from './tls-settings.js';

const PAUSE_MS = 1_000;

/** With TLS, the node identifies itself by its certificate, whatever the endpoints' scheme. */
function connectNode({ endpoints, tls }: Cluster, options: ConnectOptions = {}): Promise<Client> {
  return connect(tls ? endpoints.replaceAll('ws://', 'wss://') : endpoints, { ...options, tls });
}

interface Cluster {
  readonly endpoints: string;
  readonly tls: TlsSettings | undefined;
}

/** Retries until a leader answers, so that nodes can start in any order. */
export async function requestWithRetries<T>(
  cluster: Cluster,
  log: Logger,
  ask: (client: Client) => Promise<T>,
): Promise<T> {
  for (;;) {
    try {
      await using client = await connectNode(cluster);
      return await ask(client);
    } catch (error) {
      if (!(error instanceof RaftdError) || !isTransient(error)) throw error;
      const { code, message } = error;
      log.warn(
        { event: 'join_retry', endpoints: cluster.endpoints, code, reason: message },
        'could not join the cluster; retrying',
      );
      await sleep(PAUSE_MS);
    }
  }
}

/** Makes one attempt, and returns undefined if the cluster is unavailable. */
export async function requestOnce<T>(
  cluster: Cluster,
  ask: (client: Client) => Promise<T>,
): Promise<T | undefined> {
  try {
    await using client = await connectNode(cluster, { timeoutMs: 5_000, callTimeoutMs: 5_000 });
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
