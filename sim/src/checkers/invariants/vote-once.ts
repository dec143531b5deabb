import type { NodeId, Term } from '@raftd/raft';
import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * S2: a node votes for at most one candidate per term, even across restarts. The check reads votes
 * from sent messages. A vote request counts as the sender's vote for itself.
 */
export function voteOnce(): Invariant {
  /** The candidate that each voter voted for in each term. */
  const votes = new Map<NodeId, Map<Term, NodeId>>();

  function cast(voter: NodeId, term: Term, candidate: NodeId): void {
    const own = votes.get(voter) ?? new Map<Term, NodeId>();
    votes.set(voter, own);
    const earlier = own.get(term);
    if (earlier !== undefined && earlier !== candidate) {
      throw new InvariantBroken(
        'S2',
        `${voter} voted for ${earlier} and for ${candidate} in term ${term}`,
      );
    }
    own.set(term, candidate);
  }

  return {
    id: 'S2',
    onEmptied: ({ node }) => {
      votes.delete(node);
    },
    onStepped: ({ node, before, after }) => {
      if (before === undefined || before.term !== after.term) return;
      if (before.votedFor === undefined || before.votedFor === after.votedFor) return;
      const change = `from ${before.votedFor} to ${after.votedFor ?? 'nobody'}`;
      throw new InvariantBroken('S2', `${node} changed its vote in term ${after.term} ${change}`);
    },
    onSent: ({ message }) => {
      if (message.type === 'vote-request') cast(message.from, message.term, message.from);
      if (message.type === 'vote-response' && message.granted) {
        cast(message.from, message.term, message.to);
      }
    },
  };
}
