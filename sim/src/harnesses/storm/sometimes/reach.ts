import type { NodeId } from '@raftd/raft';
import { isQuorumOf } from '../../../kernel/quorums.js';
import type { StormProbe } from '../cluster.js';

/** Whether some node can exchange messages with a majority. */
export function isMajorityInTouch(cluster: StormProbe): boolean {
  const awake = cluster.nodes.filter(({ id }) => cluster.isAwake(id));
  return awake.some(({ id }) => {
    const inTouch = awake.filter((other) => other.id === id || isInTouch(cluster, id, other.id));
    const ids = inTouch.map((other) => other.id);
    return isQuorumOf(cluster.configuration, (member) => ids.includes(member));
  });
}

/** Whether a node considers itself leader while all its links are cut in one direction only. */
export function isLeaderCutOneWay(cluster: StormProbe): boolean {
  return cluster.nodes.some(({ id, view }) => {
    if (view?.role !== 'leader') return false;
    const others = cluster.nodes.filter((other) => other.id !== id);
    const isMute = others.every((other) => cluster.isCut(id, other.id));
    return isMute !== others.every((other) => cluster.isCut(other.id, id));
  });
}

function isInTouch(cluster: StormProbe, one: NodeId, other: NodeId): boolean {
  return !cluster.isCut(one, other) && !cluster.isCut(other, one);
}
