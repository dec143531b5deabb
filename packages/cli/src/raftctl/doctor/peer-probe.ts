import type { Client, NodeReport, ReachableNode } from '@raftd/client';
import { coreOf } from '@raftd/client/internal';

import type { ProbedNode } from './checks.js';

const LARGE_TIMEOUT_MS = 5_000;
const LARGE_REQUESTS = 500;

/** The result of testing one connection between nodes. Empty if the connection works. */
interface Outcome {
  readonly failure?: string;
  /** Why the connection could not be tested. */
  readonly unchecked?: string;
}

/**
 * Asks `from` to relay to each of the other nodes, for which it opens a new connection. The open
 * connections between nodes keep working after a change of certificates or firewall rules, so they
 * cannot show whether the cluster would survive a restart.
 */
export async function probePeers(
  client: Client,
  from: ReachableNode,
  nodes: readonly NodeReport[],
): Promise<Pick<ProbedNode, 'peerFailures' | 'peersUnchecked'>> {
  const others = nodes.filter((node) => node.id !== undefined && node.id !== from.id);
  if (others.length === 0) return {};
  const outcomes = await Promise.all(others.map((to) => relay(client, from, to)));
  return {
    peerFailures: outcomes.flatMap(({ failure }) => failure ?? []),
    peersUnchecked: outcomes.flatMap(({ unchecked }) => unchecked ?? []),
  };
}

function relay(client: Client, from: ReachableNode, to: NodeReport): Promise<Outcome> {
  const { id } = to;
  // A node whose TLS handshake with this client fails is running, and may reject its peers too.
  if (!to.reachable && to.error.code !== 'TLS_FAILED')
    return Promise.resolve({ unchecked: `${id} is unreachable` });
  return new Promise((resolve) => {
    let timer: NodeJS.Timeout | undefined;
    let unanswered = LARGE_REQUESTS;
    const finish = (outcome: Outcome): void => {
      clearTimeout(timer);
      resolve(outcome);
      wire.close();
    };
    const wire = coreOf(client).ports.dial({
      address: from.address,
      hello: { type: 'client-hello', clusterId: undefined, target: id },
      handlers: {
        onWelcome: ({ nodeId }) => {
          if (nodeId !== id) return finish({ unchecked: `${from.id} is too old to call ${id}` });
          const failure = `only small messages pass between ${from.id} and ${id}`;
          timer = setTimeout(() => finish({ failure }), LARGE_TIMEOUT_MS);
          wire.send(Array.from({ length: LARGE_REQUESTS }, (_, at) => padding(at)));
        },
        onReplies: (replies) => {
          unanswered -= replies.length;
          if (unanswered === 0) finish({});
        },
        onEvents: () => undefined,
        onWatchEnded: () => undefined,
        onClose: ({ message, details }) => {
          if (details['id'] === id) finish({ failure: message });
          // `from` has just answered another request, so it is waiting for its peer.
          else if (details['reason'] === 'TIMEOUT')
            finish({ failure: `a new connection to ${id} timed out` });
          else finish({ unchecked: `${id}: ${message}` });
        },
      },
    });
  });
}

/** A request of 20 bytes that has no effect and needs no permission. */
function padding(at: number): { type: 'unwatch'; requestId: number; watchId: number } {
  return { type: 'unwatch', requestId: 2 ** 32 + at, watchId: 2 ** 32 };
}
