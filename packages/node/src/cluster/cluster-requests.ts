import type { Client, ConnectOptions } from '@raftd/client';
import { RaftdError } from '@raftd/protocol';
import { PASSWORD_VARIABLES, TOKEN_VARIABLES, unsetVariables } from './credential-variables.js';
import type { NodeCertificates } from '../certificates/node-certificates.js';
import type { RaftdSettings } from '../settings/settings.js';

/**
 * Connects to the cluster as a client. If this node uses TLS, it presents its own certificate and
 * first rewrites each `ws://` endpoint to `wss://`.
 */
async function connectNode(
  { endpoints, settings, certificates }: Cluster,
  asked: ConnectOptions = {},
): Promise<Client> {
  // Most nodes never need the client, which takes memory.
  const { connectReporting } = await import('@raftd/client/internal');
  // An embedded node must not use its service's RAFTD_URL.
  const options = { ...asked, namespace: '/' };
  // The node's own rules decide what to do about another cluster among its peers.
  const internal = { allowsOtherClusters: true, insecure: settings.insecure };
  if (certificates === undefined)
    return connectReporting(() => undefined, endpoints, options, internal);
  const optional = settings.tls?.optional;
  // Unset any client token or password in the environment, which would override the certificate.
  if (!optional) unsetVariables([...TOKEN_VARIABLES, ...PASSWORD_VARIABLES]);
  // The node logs the expiry of its certificate itself.
  return connectReporting(
    () => undefined,
    endpoints.replaceAll('ws://', 'wss://'),
    {
      ...options,
      tls: { ...certificates.current.normalized, optional },
    },
    internal,
  );
}

interface Cluster {
  readonly endpoints: string;
  readonly settings: RaftdSettings;
  readonly certificates: NodeCertificates | undefined;
}

/** Runs `ask`. Returns the code and reason of a temporary error, and throws any other. */
export async function requestOrExplain<T>(
  cluster: Cluster,
  ask: (client: Client) => Promise<T>,
): Promise<T | { readonly code: string; readonly reason: string }> {
  try {
    await using client = await connectNode(cluster);
    return await ask(client);
  } catch (error) {
    if (!(error instanceof RaftdError)) throw error;
    if (error.code === 'UNAUTHENTICATED' && cluster.certificates === undefined)
      throw withAdvice(error);
    if (!mayAskLater(error)) throw error;
    return { code: error.code, reason: error.message };
  }
}

function withAdvice(cause: RaftdError): RaftdError {
  const advice = "a node without TLS needs an administrator's RAFTD_API_TOKEN_FILE to join";
  return new RaftdError(cause.code, `${cause.message}: ${advice}`, { cause });
}

/** Runs `ask` once. Returns undefined if the cluster is unavailable. */
export async function requestOnce<T>(
  cluster: Cluster,
  ask: (client: Client) => Promise<T>,
): Promise<T | undefined> {
  try {
    await using client = await connectNode(cluster, { timeoutMs: 5_000, callTimeoutMs: 5_000 });
    return await ask(client);
  } catch (error) {
    if (error instanceof RaftdError && mayAskLater(error)) return undefined;
    throw error;
  }
}

/**
 * Whether the error is temporary. This includes a refusal to replace a member that still seems to
 * be running (`details.alive`), because that member may have just stopped. It also includes
 * WRONG_CLUSTER, because an endpoint can change its cluster during a recovery.
 */
function mayAskLater({ retryable, code, details }: RaftdError): boolean {
  return (
    retryable || ['QUORUM_AT_RISK', 'WRONG_CLUSTER'].includes(code) || details['alive'] === true
  );
}
