import type { LogIndex, NodeId, Term } from '@raftd/raft';
import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

interface Call {
  readonly term: Term;
  /** The last log index with which the transfer target could win. */
  readonly lastIndex: LogIndex;
}

/**
 * S24 for transfers: the target may campaign despite promises. The leader therefore has no lease
 * during a transfer, or afterwards until a later entry commits.
 */
export function leaseGivenUp(): Invariant {
  const calls = new Map<NodeId, Call>();
  return {
    id: 'S24',
    onSent: ({ message }) => {
      if (message.type !== 'timeout-now') return;
      const { from, term, lastIndex } = message;
      calls.set(from, { term, lastIndex });
    },
    onStepped: ({ node, after, view }, cluster) => {
      if (after.role !== 'leader') return;
      const call = calls.get(node);
      const isCalled = call?.term === after.term && after.commitIndex <= call.lastIndex;
      if (view.transferTo === undefined && !isCalled) return;
      if (!cluster.node(node).leaseHeld()) return;
      const successor = view.transferTo ?? 'the node that it sent TimeoutNow to';
      throw new InvariantBroken(
        'S24',
        `${node} holds its lease while transferring leadership to ${successor}`,
      );
    },
  };
}
