// Releases without `/peer/standing` tell each other of a recovery in the peer handshake.

import type { ErrorBody, PeerHello } from '@raftd/protocol';
import type { RaftdSettings } from '../settings/settings.js';
import { requestOnce } from './cluster-requests.js';
import { includesPeer } from './known-peers.js';
import type { PeerWatch } from './peer-watch.js';
import { faultOf } from './stop-messages.js';

/** Throws if the peers on an older release run a cluster that has a leader. */
export async function assertOlderPeersIdle(
  settings: RaftdSettings,
  { contacts: { olderPeers } }: PeerWatch,
): Promise<void> {
  const endpoints = olderPeers.map(({ address }) => address).join(',');
  if (endpoints === '') return;
  const list = await requestOnce({ endpoints, tls: settings.tls }, (client) =>
    client.members.list(),
  );
  if (list?.members.some(({ id }) => olderPeers.some((peer) => peer.id === id)))
    throw faultOf({ type: 'late', other: list.cluster }, undefined, settings);
}

/**
 * Returns `refusal`, with the detail `superseded` added if the peer runs an older release and its
 * cluster was replaced by this node's cluster.
 */
export function supersededRefusal(
  refusal: ErrorBody,
  { from: { id }, address, cluster }: PeerHello,
  watch: PeerWatch,
): ErrorBody {
  const superseded = cluster?.clusterId ?? '';
  // The records are ordered by their tokens.
  const [highest, ...lower] = watch.known.clusters.map((one) => one.cluster);
  const isReplaced = highest === watch.status().cluster && lower.includes(superseded);
  if (!isReplaced || !includesPeer(watch.contacts.olderPeers, { id, address })) return refusal;
  const message =
    `cluster ${superseded} was replaced by a restore or --force-new-cluster: start ${id} ` +
    `with --rejoin to join cluster ${highest}`;
  return { ...refusal, message, details: { ...refusal.details, superseded, supersededAtMs: 0 } };
}
