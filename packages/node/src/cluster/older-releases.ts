// Releases without `/peer/standing` tell each other of a recovery in the peer handshake.

import type { PeerHandlers } from '@raftd/protocol';
import { NodeFault } from '@raftd/server';
import type { RaftdSettings } from '../settings/settings.js';
import { requestOnce } from './cluster-requests.js';
import type { PeerWatch } from './peer-watch.js';
import { faultOf } from './stop-messages.js';

/** Throws if the peers on an older release run a cluster that has a leader. */
export async function assertOlderPeersIdle(
  settings: RaftdSettings,
  watch: PeerWatch,
): Promise<void> {
  const endpoints = watch.olderPeers.map(({ address }) => address).join(',');
  if (endpoints === '') return;
  const list = await requestOnce({ endpoints, tls: settings.tls }, (client) =>
    client.members.list(),
  );
  if (list !== undefined) throw faultOf({ type: 'late', other: list.cluster }, undefined, settings);
}

/**
 * Adds to `handlers` what older releases say and expect: the detail `superseded` of a rejection
 * names the cluster that must exit. `ownCluster` is this node's.
 */
export function withOlderReleases(
  handlers: PeerHandlers,
  watch: PeerWatch,
  node: { ownCluster(): string; fatal(error: Error): void },
): PeerHandlers {
  const isOlder = (id: string): boolean => watch.olderPeers.some((peer) => peer.id === id);
  return {
    ...handlers,
    onHello: (hello) => {
      const refusal = handlers.onHello(hello);
      const superseded = hello.cluster?.clusterId;
      const { id } = hello.from;
      if (refusal?.code !== 'WRONG_CLUSTER' || superseded === undefined || !isOlder(id))
        return refusal;
      // The records are ordered by their tokens.
      const [highest, ...lower] = watch.known.clusters.map(({ cluster }) => cluster);
      if (highest !== node.ownCluster() || !lower.includes(superseded)) return refusal;
      const message =
        `cluster ${superseded} was replaced by a restore or --force-new-cluster: start ${id} ` +
        `with --rejoin to join cluster ${highest}`;
      return {
        ...refusal,
        message,
        details: { ...refusal.details, superseded, supersededAtMs: 0 },
      };
    },
    onRefused: (by, error) => {
      if (error.details['superseded'] !== node.ownCluster()) return handlers.onRefused(by, error);
      node.fatal(new NodeFault('WRONG_IDENTITY', error.message));
    },
  };
}
