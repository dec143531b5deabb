import { RaftdError } from '@raftd/protocol';
import { NodeFault } from '@raftd/server';
import { shellWord } from '../settings/shell-word.js';
import type { Peer } from './known-peers.js';
import type { ConflictKind, TokenConflict, PeerStatus, StopReason } from './recovery-rules.js';

interface LocalNode {
  readonly id: string;
  readonly dataDirectory: string;
}

export const forceCommand = (dataDirectory: string): string =>
  `raftctl force-new-cluster --data-dir ${shellWord(dataDirectory)}`;

function keepOrRestore(cluster: string): string {
  return (
    `To keep that cluster, start this node with --rejoin ${cluster}. To replace it with a ` +
    'backup, stop all nodes and run raftctl snapshot restore on each'
  );
}

export const REUSE_ADVICE: string =
  'To use the data directory for another cluster, empty it or restore a backup into it';

export const MOVE_NOTICE: string =
  'the data directory last ran at another address, so it may be a copy. This node dials the ' +
  'earlier addresses of its peers only if --peers or --join leads to a member that uses them. ' +
  'If it is not a copy, list all members in --peers';

/** The error with which a node of `cluster` exits. It names the next command. */
export function faultOf(stop: StopReason, cluster: string | undefined, node: LocalNode): NodeFault {
  const code = stop.type === 'rolled-back' ? 'DATA_ROLLED_BACK' : 'WRONG_IDENTITY';
  return new NodeFault(code, describeStop(stop, cluster, node));
}

/** The error of a node that knows higher tokens than those of the cluster that it would join. */
export function joinFault(stop: TokenConflict, cluster: string, { id }: LocalNode): NodeFault {
  const message =
    `${id} cannot join cluster ${cluster}, whose tokens are not above those of cluster ` +
    `${stop.other}. Stop all nodes, then repeat the restore, or run raftctl force-new-cluster on ` +
    `the node whose data you keep, with --fence-above ${stop.above}`;
  return new NodeFault('WRONG_IDENTITY', message);
}

/** The error of a node that a restore emptied, while `cluster` still knows it with its old data. */
export function unrestoredError(cluster: string, node: LocalNode, cause: RaftdError): RaftdError {
  const message =
    `${node.dataDirectory} is empty and waits for a restored cluster, but the other nodes run ` +
    `cluster ${cluster}, which knows ${node.id} with its earlier data. A restore on this node ` +
    `alone has no effect on them. ${keepOrRestore(cluster)}`;
  return new RaftdError(cause.code, message, { cause });
}

/** Why the node `id` does not start yet. */
export function describeSuccessor({ id: peer, address, cluster }: PeerStatus, id: string): string {
  return (
    `${id} waits, because ${peer} (${address}) serves cluster ${cluster}, a restore or forced ` +
    `recovery with higher tokens. If that has replaced this cluster, stop ${id}, or start it ` +
    `with --rejoin ${cluster}. If it is a separate cluster, correct the address or DNS`
  );
}

/**
 * The message about a process whose traffic this node refuses. `cluster` is that process's cluster.
 */
export function describeConflict(
  conflict: ConflictKind,
  { id: peer, address, cluster }: Peer & { readonly cluster?: string | undefined },
  { id, dataDirectory }: LocalNode,
): string {
  switch (conflict) {
    case 'other-cluster':
      return (
        `${peer} (${address}) belongs to cluster ${cluster}, so ${id} refuses it. If that is a ` +
        'separate cluster, correct its addresses or DNS. Otherwise two clusters can grant the ' +
        'same locks: keep one, and start the nodes of the other with --rejoin and its cluster id'
      );
    case 'copy':
      return (
        `a process that calls itself ${peer} (${address}) runs on another copy of this cluster's ` +
        `data, so ${id} refuses it. A copy may give the address of the healthy member, so look ` +
        'for it on other hosts first. Stop it, or correct its addresses or DNS. If it is meant ' +
        'to be the member, empty its data directory and start it with --rejoin'
      );
    case 'rolled-back':
      return (
        `the data directory of ${peer} is an older copy, so ${id} ignores that node. If the ` +
        `cluster has a leader without it, start ${peer} with --rejoin. If most nodes were rolled ` +
        `back, stop all nodes, run ${forceCommand(dataDirectory)} on ` +
        `${id} unless it was rolled back too, start that node, and start the others with --rejoin`
      );
  }
}

function describeStop(stop: StopReason, cluster: string | undefined, node: LocalNode): string {
  const { id, dataDirectory } = node;
  const force = forceCommand(dataDirectory);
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
        `${dataDirectory} holds a new cluster, a forced recovery or a restored backup, but the ` +
        `other nodes run cluster ${stop.other}. ${keepOrRestore(stop.other)}. To replace it ` +
        `with this node's data, stop all nodes, run ${force}, start this node, and start the ` +
        'others with --rejoin. A separate cluster needs its own --peers and an empty --data-dir'
      );
    case 'rolled-back':
      return (
        `${dataDirectory} is an older copy: ${stop.peer.id} remembers a start of ${id} that it ` +
        `lacks. If the other nodes have a leader, start ${id} with --rejoin. If most nodes were ` +
        'rolled back, start all nodes once, run raftctl force-new-cluster on one that does not ' +
        'exit with this error, restart that node, and start the others with --rejoin'
      );
    case 'misplaced':
      return (
        `the other nodes run cluster ${stop.other}, and are not in this data directory's cluster ` +
        `(${cluster}): correct --data-dir or --peers, or start ${id} with --rejoin ${stop.other}`
      );
    case 'called':
      return (
        `${id} would start a new cluster, but ${stop.peer.id} counts it as a member of cluster ` +
        `${stop.other}. To return to it, start ${id} with --rejoin ${stop.other} --join ` +
        `${stop.peer.address} and its --advertise address, without --peers. For a separate ` +
        `cluster, run raftctl member remove ${id} there, or use another --cluster name. ` +
        'If most nodes have lost their data, see docs/operations/recovery.md'
      );
    case 'copied':
      return (
        `${dataDirectory} is a copy: ${stop.peer.id} (${stop.peer.address}) is still connected ` +
        `to ${id} at its earlier address. To move ${id}, stop it there first. For a separate ` +
        'cluster, take the addresses of the original out of --peers and --join'
      );
  }
}
