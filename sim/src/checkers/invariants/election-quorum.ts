import type { NodeId } from '@raftd/raft';
import { isQuorumOf } from '../../kernel/quorums.js';
import type { Invariant } from './invariant.js';
import { becameLeader, InvariantBroken } from './invariant.js';

/**
 * S16: a new leader has durable votes from a quorum of distinct voters. In a joint configuration,
 * it has them from a quorum of both the old and the new voters.
 */
export function electionQuorum(): Invariant {
  /** The nodes that ever persisted a vote, by term and candidate. */
  const durableVotes = new Map<string, Set<NodeId>>();
  return {
    id: 'S16',
    onWriteDone: ({ node, write }) => {
      const vote = write.hardState;
      if (vote?.votedFor === undefined) return;
      const key = `${vote.term}/${vote.votedFor}`;
      const voters = durableVotes.get(key) ?? new Set<NodeId>();
      durableVotes.set(key, voters.add(node));
    },
    onStepped: (event, cluster) => {
      if (!becameLeader(event)) return;
      const { configuration } = cluster.node(event.node).log.configuration;
      const voters = durableVotes.get(`${event.after.term}/${event.node}`);
      if (isQuorumOf(configuration, (id) => voters?.has(id) ?? false)) return;
      const names = [...(voters ?? [])].join(', ');
      throw new InvariantBroken(
        'S16',
        `${event.node} leads term ${event.after.term}, durable votes are of ${names || 'nobody'}`,
      );
    },
  };
}
