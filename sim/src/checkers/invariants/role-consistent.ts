import type { Role } from '@raftd/raft';
import { isVoterOf } from '../../kernel/quorums.js';
import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * The allowed role changes. Only a candidate can become leader, and a leader can only become a
 * follower.
 */
const SUCCESSORS: Readonly<Record<Role, readonly Role[]>> = {
  follower: ['follower', 'pre-candidate', 'candidate'],
  'pre-candidate': ['pre-candidate', 'follower', 'candidate'],
  candidate: ['candidate', 'follower', 'pre-candidate', 'leader'],
  leader: ['leader', 'follower'],
};

/**
 * S33: a leader names itself as leader, has a durable self-vote and has no election timer; a
 * follower has one. Roles change as in Figure 3.3, plus pre-candidate. Only voters campaign,
 * including those whose removal is uncommitted (§4.2.2).
 */
export function roleConsistent(): Invariant {
  return {
    id: 'S33',
    onStepped: ({ node, before, after }, cluster) => {
      const from = before?.role ?? 'follower';
      if (!SUCCESSORS[from].includes(after.role)) {
        throw new InvariantBroken('S33', `${node} went from ${from} to ${after.role}`);
      }
      if (after.role === 'follower' && after.electionDeadlineMs === undefined) {
        throw new InvariantBroken('S33', `follower ${node} has no election timer`);
      }
      const { log, disk } = cluster.node(node);
      if (before?.role !== after.role && after.role !== 'follower') {
        const configurations = log.configurationsBeside(before?.commitIndex ?? 0);
        if (!configurations.some(({ configuration }) => isVoterOf(configuration, node))) {
          throw new InvariantBroken('S33', `${node} is ${after.role}, but not a voter`);
        }
      }
      if (after.role !== 'leader') return;
      const { hardState } = disk;
      const hasVote = hardState.term === after.term && hardState.votedFor === node;
      if (after.leaderId === node && hasVote && after.electionDeadlineMs === undefined) return;
      const vote = `durable vote for ${hardState.votedFor ?? 'nobody'} in ${hardState.term}`;
      throw new InvariantBroken(
        'S33',
        `${node} leads term ${after.term}: leader ${after.leaderId ?? 'unknown'}, ${vote}`,
      );
    },
  };
}
