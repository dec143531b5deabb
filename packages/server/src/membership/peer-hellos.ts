import { errorBody, type ErrorBody, type PeerHello } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';

/** What every peer handshake must match, whether or not a cluster has formed. */
export interface HelloRules {
  /** This node's id. */
  readonly id: NodeId;
  readonly clusterName: string;
  /** The ids of the nodes in `--peers`. */
  readonly members: readonly NodeId[];
}

/** Rejects a handshake with the wrong cluster name or recipient, or from this node's own id. */
export function refuseHello(hello: PeerHello, rules: HelloRules): ErrorBody | undefined {
  if (hello.clusterName !== rules.clusterName) {
    const message = `this is cluster "${rules.clusterName}", not "${hello.clusterName}"`;
    return errorBody('WRONG_CLUSTER', message, { clusterName: rules.clusterName });
  }
  if (hello.to !== rules.id) {
    return errorBody('WRONG_NODE', `this is node ${rules.id}, not ${hello.to}`, { id: rules.id });
  }
  if (hello.from.id === rules.id) {
    return errorBody('WRONG_NODE', `the peer has the same id as this node (${rules.id})`);
  }
  return undefined;
}

/** During bootstrap, only nodes listed in `--peers` may connect. */
export function refuseUnlisted({ from }: PeerHello, rules: HelloRules): ErrorBody | undefined {
  if (rules.members.includes(from.id)) return undefined;
  return errorBody('WRONG_NODE', `${from.id} is not in the --peers list of ${rules.id}`);
}
