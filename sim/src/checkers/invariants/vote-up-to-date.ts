import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * S17: a node votes only for a candidate whose log is at least as up to date as its own (§3.6.1).
 */
export function voteUpToDate(): Invariant {
  return {
    id: 'S17',
    onStepped: ({ node, before, after, cause }, cluster) => {
      if (cause.type !== 'message' || cause.message.type !== 'vote-request') return;
      const request = cause.message;
      const isVote = after.votedFor === request.from && after.term === request.term;
      const hadVoted = before?.term === after.term && before.votedFor === request.from;
      if (!isVote || hadVoted) return;
      const lastTerm = cluster.node(node).log.termAt(after.lastIndex) ?? 0;
      if (request.lastTerm > lastTerm) return;
      if (request.lastTerm === lastTerm && request.lastIndex >= after.lastIndex) return;
      const candidate = `${request.from} (last entry ${request.lastIndex}/${request.lastTerm})`;
      throw new InvariantBroken(
        'S17',
        `${node} has entry ${after.lastIndex}/${lastTerm} but voted for ${candidate}`,
      );
    },
  };
}
