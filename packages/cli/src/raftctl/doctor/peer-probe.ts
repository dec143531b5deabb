import type { Client, NodeReport, ReachableNode } from '@raftd/client';
import { coreOf } from '@raftd/client/internal';

/**
 * Asks `from` to relay to each of the other nodes, for which it opens a new connection. The open
 * connections between nodes keep working after a change of certificates or firewall rules, so they
 * cannot show whether the cluster would survive a restart.
 *
 * Resolves with the reasons of the failures, or with undefined if nothing could be tested.
 */
export async function probePeers(
  client: Client,
  from: ReachableNode,
  nodes: readonly NodeReport[],
): Promise<readonly string[] | undefined> {
  const relayTo = ({ id }: NodeReport): Promise<string | undefined> =>
    new Promise((resolve) => {
      const wire = coreOf(client).ports.dial({
        address: from.address,
        hello: { type: 'client-hello', clusterId: undefined, target: id },
        handlers: {
          onWelcome: ({ nodeId }) => {
            // A node that is too old to relay answers itself.
            resolve(nodeId === id ? '' : undefined);
            wire.close();
          },
          onReplies: () => undefined,
          onEvents: () => undefined,
          onWatchEnded: () => undefined,
          // Other errors concern the connection to `from`, which the address check covers.
          onClose: ({ message, details }) => resolve(details['id'] === id ? message : undefined),
        },
      });
    });
  const others = nodes.filter((node) => node.id !== undefined && node.id !== from.id);
  const results = await Promise.all(others.filter(isRunning).map(relayTo));
  const tested = results.filter((result) => result !== undefined);
  return tested.length === 0 ? undefined : tested.filter((reason) => reason !== '');
}

/** A node whose TLS handshake with this client fails is running, and may reject its peers too. */
function isRunning(node: NodeReport): boolean {
  return node.reachable || node.error.code === 'TLS_FAILED';
}
