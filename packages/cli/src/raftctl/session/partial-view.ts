// What commands say if they reach only some nodes. The others may be down, or may work behind a
// firewall, a proxy or a port-forward.

import { RaftdError } from '@raftd/client';

/** Where raftctl reaches the same nodes as a member does. */
export const ON_A_NODE = "on a node's host (in a container, with docker exec or kubectl exec)";

/** Follows the error of a request that found no leader, or too few nodes. */
export const SEE_STATUS: string = `compare raftctl status here and ${ON_A_NODE}`;

/** Rethrows the error of a connected client, with `SEE_STATUS` if it is UNAVAILABLE. */
export function throwWithAdvice(error: unknown): never {
  if (!(error instanceof RaftdError) || error.code !== 'UNAVAILABLE') throw error;
  throw new RaftdError(error.code, `${error.message}; ${SEE_STATUS}`, error);
}

/** Lists nodes by their id, or by their address if the id is unknown. */
export function namesOf(
  nodes: readonly { readonly id: string | undefined; readonly address: string }[],
): string {
  return nodes.map(({ id, address }) => id ?? address).join(', ');
}
