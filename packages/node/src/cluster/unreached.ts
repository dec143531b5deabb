// A node that has joined a cluster, but that the leader has never reached. It has an identity and
// no log, so it knows no members, and must ask the cluster about itself as a client.

import type { Client, MemberList } from '@raftd/client';
import { RaftdError } from '@raftd/protocol';
import { type Logger, NodeFault, type Server } from '@raftd/server';
import type { LoadedStore } from '@raftd/storage';
import type { NodeCertificates } from '../certificates/node-certificates.js';
import { addressesOf } from '../settings/addresses.js';
import { otherNodes, peerAddress, type RaftdSettings } from '../settings/settings.js';
import { requestOnce } from './cluster-requests.js';
import { withoutRemoved } from './known-peers.js';
import type { PeerWatch } from './peer-watch.js';

const ASK_EVERY_MS = 2_000;

/** Whether the node has joined a cluster, but has stored nothing of its log. */
export function hasNoLog({ cluster, incarnation, start, entries, unloaded }: LoadedStore): boolean {
  const isFounder = cluster?.members.some((one) => one.incarnation === incarnation);
  const entryCount = entries.length + (unloaded?.terms.length ?? 0);
  return isFounder === false && start === undefined && entryCount === 0;
}

/** Whether the node has exited at this address because it was removed. */
export function hasExitedAsRemoved({ known: { peers } }: PeerWatch): boolean {
  return peers.length > 0 && withoutRemoved(peers).length === 0;
}

/** The endpoints at which such a node asks its cluster. Undefined if it knows none. */
export function endpointsToAsk(settings: RaftdSettings, watch: PeerWatch): string | undefined {
  const known = withoutRemoved(watch.known.peers).filter(({ id }) => id !== settings.id);
  return otherNodes(settings) ?? (known.map(({ address }) => address).join(',') || undefined);
}

/**
 * Whether the cluster agrees that this data directory has never taken part in it. Otherwise the
 * directory is an older copy of one that may have voted, and must not join under its incarnation.
 */
export async function isUnused(
  self: { readonly id: string; readonly incarnation: string },
  { members }: MemberList,
  endpoints: string,
  watch: PeerWatch,
): Promise<boolean> {
  const member = members.find(({ id }) => id === self.id);
  if (member && (member.role === 'voter' || !['', self.incarnation].includes(member.incarnation)))
    return false;
  const answers = await Promise.all(
    addressesOf(endpoints).map(({ address }) => watch.contacts.probe(address)),
  );
  const starts = answers.flatMap((one) => (typeof one === 'object' ? (one.starts ?? []) : []));
  return !starts.some(({ incarnation }) => incarnation === self.incarnation);
}

interface Unreached {
  readonly server: Pick<Server, 'status'>;
  readonly incarnation: string;
  readonly watch: PeerWatch;
  readonly log: Logger;
  readonly certificates?: NodeCertificates | undefined;
  readonly onRemoved: (fault: NodeFault) => void;
}

/**
 * Until the node has committed an entry, asks the cluster whether it is still a member. Corrects
 * its address, reports its removal, or warns that the leader does not reach it. Returns a function
 * that stops asking.
 */
export function watchUnreached(settings: RaftdSettings, node: Unreached): () => void {
  const { id } = settings;
  const { certificates } = node;
  const endpoints = endpointsToAsk(settings, node.watch);
  let isStopped = false;
  let hasWarned = false;
  let lastVerdict: 'removed' | 'unreached' | undefined;
  let timer: NodeJS.Timeout | undefined;
  const ask = async (): Promise<MemberList | undefined> => {
    if (endpoints === undefined) return undefined;
    return requestOnce({ endpoints, settings, certificates }, (client) =>
      listAndCorrect(settings, node, client, endpoints),
    ).catch(ignoreRefusal);
  };
  const check = async (): Promise<void> => {
    const list = node.server.status().leader === undefined ? await ask() : undefined;
    const { clusterId, commitIndex, leader } = node.server.status();
    if (isStopped || commitIndex > 0) return;
    const isGone =
      list?.cluster === clusterId &&
      list.settled &&
      !list.members.some((one) => one.incarnation === node.incarnation);
    const verdict = isGone ? 'removed' : leader === undefined ? 'unreached' : undefined;
    // Act only on the second equal verdict, because the first may come from a deposed leader.
    const confirmed = verdict === lastVerdict ? verdict : undefined;
    lastVerdict = verdict;
    if (confirmed === 'removed') return node.onRemoved(removedFault(id, clusterId));
    if (confirmed === 'unreached' && !hasWarned) {
      hasWarned = true;
      warnUnreached(settings, node.log);
    }
    schedule();
  };
  const schedule = (): void => {
    timer = setTimeout(() => void check(), ASK_EVERY_MS).unref();
  };
  schedule();
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}

/**
 * Returns the members. First repeats the join if they have another address for this node, as when
 * the cluster was down while the corrected node started.
 */
async function listAndCorrect(
  settings: RaftdSettings,
  { server, incarnation, watch, log }: Unreached,
  client: Client,
  endpoints: string,
): Promise<MemberList> {
  const self = { id: settings.id, address: peerAddress(settings), incarnation, rejoin: false };
  const list = await client.members.list();
  const { clusterId, term } = server.status();
  const listed = list.members.find((member) => member.incarnation === incarnation);
  const isWrong = list.cluster === clusterId && listed && listed.address !== self.address;
  if (!isWrong || term > 0 || !(await isUnused(self, list, endpoints, watch))) return list;
  const corrected = await client.members.join(self);
  log.info({ event: 'cluster_joined', clusterId }, 'joined the cluster again');
  return corrected;
}

/** Lets a node go on that the cluster refuses as a client, since the leader may still reach it. */
export function ignoreRefusal(error: unknown): undefined {
  if (error instanceof RaftdError) return undefined;
  throw error;
}

function removedFault(id: string, cluster: string): NodeFault {
  const advice = 'to make it a member again, start it with --rejoin';
  return new NodeFault('REMOVED', `${id} was removed from cluster ${cluster}; ${advice}`);
}

function warnUnreached(settings: RaftdSettings, log: Logger): void {
  const address = peerAddress(settings);
  log.warn(
    { event: 'join_unreached', address },
    `this node has joined, but no leader has reached it at ${address}. If the cluster has a ` +
      'leader, correct that address or the firewall, and restart this node. Otherwise it ' +
      'keeps trying',
  );
}
