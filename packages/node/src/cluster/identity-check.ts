import { NodeFault } from '@raftd/server';
import type { LoadedStore } from '@raftd/storage';
import { recoveryOf } from './markers.js';
import { REUSE_ADVICE } from './stop-messages.js';
import { haveMembersChanged } from './stored-state.js';
import type { RaftdSettings } from '../settings/settings.js';

/**
 * Throws a `NodeFault` if the stored initial members differ from `--peers`. The check is skipped
 * after a join, a recovery or a membership change.
 */
export function checkIdentity(settings: RaftdSettings, loaded: LoadedStore): void {
  const { cluster, incarnation } = loaded;
  if (cluster === undefined || settings.join !== undefined || haveMembersChanged(loaded)) return;
  const { id, dataDirectory, peers } = settings;
  if (!cluster.members.some((one) => one.id === id && one.incarnation === incarnation)) return;
  const stored = cluster.members.map((member) => member.id).sort(byCodeUnits);
  const listed = peers.map((peer) => peer.id).sort(byCodeUnits);
  if (stored.join() === listed.join()) return;
  // With `--auto-rejoin`, `--peers` grows and shrinks with the cluster, possibly before this node's
  // log has the change.
  if (settings.autoRejoin && (isMajorityOf(stored, listed) || isMajorityOf(listed, stored))) return;
  if (recoveryOf(dataDirectory, cluster.clusterId) !== undefined) return;
  const message =
    `data directory ${dataDirectory} belongs to cluster ${cluster.clusterId}, whose first ` +
    `members were ${stored.join(', ')}, but --peers names ${listed.join(', ')}: correct ` +
    '--peers, or use --data-dir to select another directory. Nodes are added by starting them ' +
    `with --join. The data of a removed node still belongs to its cluster. ${REUSE_ADVICE}`;
  throw new NodeFault('WRONG_IDENTITY', message);
}

/**
 * Whether `part` is a subset of `all` with more than half of its ids. If a smaller subset were
 * accepted, separate clusters could all run with the same `--peers`.
 */
function isMajorityOf(part: readonly string[], all: readonly string[]): boolean {
  return part.length > all.length / 2 && part.every((id) => all.includes(id));
}

function byCodeUnits(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
