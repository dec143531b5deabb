import type { HardState, NodeId, Role, Term } from '@raftd/raft';
import type { CoreSnapshot } from '../../kernel/core-view.js';
import { isQuorumOf, isVoterOf } from '../../kernel/quorums.js';
import {
  becameLeader,
  type CreateInvariant,
  type Invariant,
  InvariantBroken,
} from './invariant.js';

/** S10: at most one node leads each term during the whole run (Election Safety, §3.4). */
export const electionSafety: CreateInvariant = ({ leaders }) => ({
  id: 'S10',
  onStepped: ({ node, after }) => {
    if (after.role !== 'leader') return;
    const earlier = leaders.get(after.term);
    if (earlier === undefined) leaders.set(after.term, node);
    else if (earlier !== node) {
      throw new InvariantBroken('S10', `term ${after.term} has leaders ${earlier} and ${node}`);
    }
  },
});

/** S1: the term never decreases, in a running node or on disk. */
export function termMonotonic(): Invariant {
  const durableTerms = new Map<string, number>();
  return {
    id: 'S1',
    onDiskWiped: ({ node }) => {
      durableTerms.delete(node);
    },
    onStepped: ({ node, before, after }, cluster) => {
      const floor = before?.term ?? cluster.node(node).disk.hardState.term;
      if (after.term < floor) {
        throw new InvariantBroken('S1', `the term of ${node} fell from ${floor} to ${after.term}`);
      }
    },
    onWriteDone: ({ node }, cluster) => {
      const { term } = cluster.node(node).disk.hardState;
      const floor = durableTerms.get(node) ?? 0;
      if (term < floor) {
        throw new InvariantBroken(
          'S1',
          `the durable term of ${node} fell from ${floor} to ${term}`,
        );
      }
      durableTerms.set(node, term);
    },
  };
}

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
    onDiskWiped: ({ node }) => {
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

/**
 * S16: a new leader has durable votes from a quorum of distinct voters. In a joint configuration,
 * it has them from a quorum of both the old and the new voters.
 */
export function electionQuorum(): Invariant {
  /** The nodes that ever persisted a vote, by term and candidate. */
  const durableVotes = new Map<string, Set<NodeId>>();
  function stored(node: NodeId, vote: HardState | undefined): void {
    if (vote?.votedFor === undefined) return;
    const key = `${vote.term}/${vote.votedFor}`;
    const voters = durableVotes.get(key) ?? new Set<NodeId>();
    durableVotes.set(key, voters.add(node));
  }
  return {
    id: 'S16',
    onWriteDone: ({ node, write }) => stored(node, write.hardState),
    onStepped: (event, cluster) => {
      // A write can reach the disk during a crash, without being reported as done.
      if (event.before === undefined) stored(event.node, cluster.node(event.node).disk.hardState);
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
        const configurations = log.possibleConfigurations(before?.commitIndex ?? 0);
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

type Field = keyof CoreSnapshot;

const DURABLE_FIELDS = ['term', 'votedFor', 'commitIndex', 'lastIndex'] as const satisfies Field[];
const ROLE_FIELDS = ['role', 'leaderId', 'electionDeadlineMs'] as const satisfies Field[];

/**
 * S31: a pre-vote request changes no term, vote, timer, leader or log (§9.6). A leader whose quorum
 * check is overdue may still step down.
 */
export function preVoteHarmless(): Invariant {
  return {
    id: 'S31',
    onStepped: ({ node, before, after, cause }) => {
      if (before === undefined || cause.type !== 'message') return;
      if (cause.message.type !== 'pre-vote-request') return;
      const wasDeposedByTime = before.role === 'leader' && after.role === 'follower';
      const fields = wasDeposedByTime ? DURABLE_FIELDS : [...DURABLE_FIELDS, ...ROLE_FIELDS];
      for (const field of fields) {
        if (before[field] === after[field]) continue;
        const change = `${before[field] ?? 'none'} to ${after[field] ?? 'none'}`;
        throw new InvariantBroken(
          'S31',
          `a pre-vote request changed ${field} of ${node}: ${change}`,
        );
      }
    },
  };
}

/** A leadership transfer in progress: its target, and the leader's last read id at its start. */
interface Handover {
  readonly to: NodeId;
  readonly lastReadId: number;
}

/**
 * S36: during a leadership transfer, a leader accepts no commands, because new entries would leave
 * the target's log behind and make it lose the election. It also accepts no reads, because the
 * target may already lead (§3.10, R-051).
 */
export function noRequestsDuringTransfer(): Invariant {
  const handovers = new Map<NodeId, Handover>();
  return {
    id: 'S36',
    onStepped: ({ node, cause, after, view, log }) => {
      const under = handovers.get(node);
      const isStill = under !== undefined && view.transferTo === under.to;
      if (isStill && cause.type === 'propose' && log.appendedFrom <= after.lastIndex) {
        throw broken(node, under, 'accepts a command');
      }
      if (isStill && cause.type === 'read' && view.lastReadId !== under.lastReadId) {
        throw broken(node, under, 'accepts a read');
      }
      const { transferTo: to, lastReadId } = view;
      if (to === undefined) handovers.delete(node);
      else if (!isStill) handovers.set(node, { to, lastReadId });
    },
  };
}

function broken(node: NodeId, { to }: Handover, what: string): InvariantBroken {
  return new InvariantBroken('S36', `${node} ${what} while transferring leadership to ${to}`);
}
