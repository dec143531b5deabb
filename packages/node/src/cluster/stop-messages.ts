import { NodeFault } from '@raftd/server';
import type { Stop } from './recovery-rules.js';

interface Place {
  readonly id: string;
  readonly dataDirectory: string;
}

/** The error with which a node of `cluster` exits. It names the next command. */
export function faultOf(stop: Stop, cluster: string | undefined, place: Place): NodeFault {
  return new NodeFault('WRONG_IDENTITY', describeStop(stop, cluster, place));
}

/** The error of a node that knows higher tokens than those of the cluster that it would join. */
export function joinFault(stop: Stop, cluster: string, { id }: Place): NodeFault {
  const above = 'above' in stop ? stop.above : 'TOKEN';
  const message =
    `${id} cannot join cluster ${cluster}, whose tokens are not above those of cluster ` +
    `${stop.other}. Stop all nodes, then repeat the restore, or run raftctl force-new-cluster on ` +
    `the node whose data you keep, with --fence-above ${above}`;
  return new NodeFault('WRONG_IDENTITY', message);
}

function describeStop(stop: Stop, cluster: string | undefined, place: Place): string {
  const { id, dataDirectory } = place;
  const force = `raftctl force-new-cluster --data-dir ${dataDirectory}`;
  const keepThis = (above: number): string =>
    `stop all nodes, run ${force} --fence-above ${above}, start this node, and start the others ` +
    'with --rejoin';
  switch (stop.type) {
    case 'replaced':
      return (
        `cluster ${cluster} was replaced by a restore, a forced recovery or a new start: cluster ` +
        `${stop.other} has higher tokens. To join that cluster, start ${id} with --rejoin. To ` +
        `keep this node's data instead, ${keepThis(stop.above)}`
      );
    case 'tied':
      return (
        `clusters ${cluster} and ${stop.other} may have issued the same tokens, so both stop. ` +
        `Choose the node whose data you keep. If it is ${id}, ${keepThis(stop.above)}`
      );
    case 'too-low':
      return (
        `the recovered cluster would issue lower tokens than cluster ${stop.other} did. Repeat ` +
        `the restore with --fence-above ${stop.above}, or run ${force} --fence-above ${stop.above}`
      );
    case 'late':
      return (
        `${dataDirectory} holds a new cluster or a restored backup, but the other nodes run ` +
        `cluster ${stop.other}. To keep that cluster, start this node with --rejoin. To replace ` +
        'it, stop all nodes and run raftctl snapshot restore on each. A separate cluster needs ' +
        'its own --peers and an empty --data-dir'
      );
    case 'misplaced':
      return (
        `the other nodes run cluster ${stop.other}, and are not in this data directory's cluster ` +
        `(${cluster}): correct --data-dir or --peers, or start ${id} with --rejoin`
      );
  }
}
