import type { Mutant } from '../bug.js';

const ELECTION = 'packages/raft/src/election.ts';
const PERSISTENCE = 'packages/raft/src/persistence.ts';
const QUORUM = 'packages/raft/src/quorum.ts';
const ROLES = 'packages/raft/src/roles.ts';
const TERM_GATE = 'packages/raft/src/term-gate.ts';

/** Bugs in votes, terms and elections. */
export const ELECTION_BUGS: readonly Mutant[] = [
  {
    id: 'M01',
    title: 'answers a vote request before the vote is durable',
    class: 'a',
    edits: [
      {
        file: ELECTION,
        anchor: `sendDurably(state, { type: 'vote-response', ...envelope, granted });`,
        replacement: `sendNow(state, { type: 'vote-response', ...envelope, granted });`,
      },
    ],
    caughtBy: ['S3', 'S2'],
    by: ['storm'],
  },
  {
    id: 'M02',
    title: 'writes the term first and the vote with the next write',
    seenIn: 'hashicorp/raft#661',
    class: 'a',
    edits: [
      {
        file: PERSISTENCE,
        anchor: `return state.hardState === state.persistence.submittedHardState ?`,
        replacement: `const { hardState, persistence } = state;
  const submitted = persistence.submittedHardState;
  if (hardState.term > submitted.term) return { ...hardState, votedFor: undefined };
  return hardState.votedFor === submitted.votedFor ?`,
      },
      {
        file: PERSISTENCE,
        anchor: 'persistence.submittedHardState = state.hardState;',
        replacement: 'persistence.submittedHardState = hardState ?? state.hardState;',
      },
    ],
    caughtBy: ['S3', 'S2'],
    by: ['storm'],
  },
  {
    id: 'M03',
    title: 'clears its vote when it steps down within a term',
    seenIn: 'microsoft/CCF#5891',
    class: 'a',
    edits: [
      {
        file: ROLES,
        anchor: `if (role.type === 'leader') abortReads(state, role);`,
        replacement: `if (role.type === 'leader') abortReads(state, role);
  if (role.type !== 'follower') state.hardState = { ...state.hardState, votedFor: undefined };`,
      },
    ],
    caughtBy: ['S2'],
    by: ['storm', 'explore:elections'],
  },
  {
    id: 'M04',
    title: 'keeps its vote when the term changes',
    class: 'a',
    edits: [
      {
        file: ROLES,
        anchor: 'adoptTerm(state, term, undefined);',
        replacement: 'adoptTerm(state, term, state.hardState.votedFor);',
      },
    ],
    caughtBy: ['liveness', 'S17', 'S25'],
    by: ['storm'],
  },
  {
    id: 'M05',
    title: 'counts votes, not voters',
    seenIn: 'ktoso/akka-raft#45',
    class: 'b',
    edits: [
      {
        file: ELECTION,
        anchor: 'if (!voters.includes(voter)) voters.push(voter);',
        replacement: 'voters.push(voter);',
      },
      {
        file: 'packages/raft/src/membership.ts',
        anchor: 'const agreeing = half.filter((id) => ids.includes(id));',
        replacement: 'const agreeing = ids.filter((id) => half.includes(id));',
      },
    ],
    caughtBy: ['S16', 'S10'],
    by: ['storm'],
    world: { nodeCount: 5 },
    faults: ['duplicate', 'crash', 'partition'],
    needs: 'duplicate',
    only: 'S16',
  },
  {
    id: 'M06',
    title: 'counts votes of an earlier term',
    seenIn: 'ktoso/akka-raft#46',
    class: 'b',
    edits: [
      {
        file: TERM_GATE,
        anchor: 'if (message.term < term) {',
        replacement: `if (message.term < term && message.type === 'vote-response') return true;
  if (message.term < term) {`,
      },
    ],
    caughtBy: ['S16', 'S10'],
    by: ['explore:elections'],
  },
  {
    id: 'M07',
    title: 'counts its own vote again after each timeout',
    seenIn: 'ktoso/akka-raft#50',
    class: 'b',
    edits: [
      {
        file: ELECTION,
        anchor: 'if (!isAnsweredByQuorum(state, role)) state.failedCandidacies += 1;',
        replacement: `role.granted.push(state.options.id);
    if (2 * role.granted.length > otherVoters(state).length + 1) return lead(state);`,
      },
    ],
    caughtBy: ['S16', 'S10'],
    by: ['storm', 'explore:elections'],
  },
  {
    id: 'M08',
    title: 'grants a vote in the term that it leads',
    seenIn: 'daos-stack/raft',
    class: 'b',
    edits: [
      {
        file: ELECTION,
        anchor: `const granted =
    (votedFor === undefined || votedFor === message.from) &&
    isLogUpToDate(message, logEnd(state)) &&
    !isRequestWithheld(state, message);
  if (granted) grantVote(state, message.from);`,
        replacement: `const granted =
    state.role.type === 'leader' ||
    ((votedFor === undefined || votedFor === message.from) &&
      isLogUpToDate(message, logEnd(state)) &&
      !isRequestWithheld(state, message));
  if (granted && state.role.type !== 'leader') grantVote(state, message.from);`,
      },
    ],
    caughtBy: ['S2'],
    by: ['storm', 'explore:elections'],
  },
  {
    id: 'M09',
    title: 'forgets its vote when it is asked again in the same term',
    seenIn: 'ktoso/akka-raft#56',
    class: 'a',
    edits: [
      {
        file: ELECTION,
        anchor: `    (votedFor === undefined || votedFor === message.from) &&
    isLogUpToDate(message, logEnd(state)) &&
    !isRequestWithheld(state, message);
  if (granted)`,
        replacement: `    isLogUpToDate(message, logEnd(state)) &&
    !isRequestWithheld(state, message);
  if (granted)`,
      },
    ],
    caughtBy: ['S2', 'S3'],
    by: ['storm', 'explore:elections'],
  },
  {
    id: 'P01',
    title: 'forgets its vote after a restart',
    class: 'b',
    edits: [
      {
        file: 'packages/raft/src/state.ts',
        anchor: 'const { start, hardState } = loaded;',
        replacement: `const { start } = loaded;
  const hardState = { ...loaded.hardState, votedFor: undefined };`,
      },
    ],
    caughtBy: ['S2', 'S16'],
    by: ['explore:elections'],
  },
  {
    id: 'M10b',
    title: 'compares last terms of logs, not their lengths',
    seenIn: 'hydro-project/hydro#3192',
    class: 'a',
    edits: [
      {
        file: ELECTION,
        anchor: 'return candidate.lastIndex >= own.lastIndex;',
        replacement: 'return true;',
      },
    ],
    caughtBy: ['S17', 'S12'],
    by: ['storm', 'explore:replication'],
  },
  {
    id: 'M11',
    title: 'treats half of the cluster as a quorum',
    seenIn: 'hydro-project/hydro#3192',
    class: 'a',
    edits: [
      {
        file: QUORUM,
        anchor: 'return Math.floor(voterCount / 2) + 1;',
        replacement: 'return Math.max(1, Math.floor(voterCount / 2));',
      },
    ],
    caughtBy: ['S10', 'S15', 'S16'],
    by: ['storm', 'explore:elections'],
  },
  {
    id: 'M12',
    title: 'treats half of an even-sized cluster as a quorum',
    class: 'a',
    edits: [
      {
        file: QUORUM,
        anchor: 'return Math.floor(voterCount / 2) + 1;',
        replacement: 'return Math.ceil(voterCount / 2);',
      },
    ],
    caughtBy: ['S10', 'S15', 'S16'],
    by: ['storm'],
  },
  {
    id: 'P02',
    title: 'counts pre-votes as votes',
    class: 'a',
    edits: [
      {
        file: ROLES,
        anchor: `state.role = { type: 'candidate', electionDeadlineMs: undefined, granted: [],`,
        replacement: `const { role, options } = state;
  const preVotes = role.type === 'pre-candidate' ? role.granted : [];
  const granted = preVotes.filter((one) => one !== options.id);
  state.role = { type: 'candidate', electionDeadlineMs: undefined, granted,`,
      },
    ],
    caughtBy: ['S16', 'S10'],
    by: ['storm', 'explore:prevote'],
  },
  {
    id: 'P03',
    title: 'leads before its own vote is durable',
    class: 'a',
    edits: [
      {
        file: ELECTION,
        anchor: `if (role.granted.includes(options.id) && isQuorum(membership, role.granted)) {`,
        replacement: `if (isQuorum(membership, [options.id, ...role.granted])) {`,
      },
      {
        file: ELECTION,
        anchor: `    sendDurably(state, {
      type: 'vote-request',`,
        replacement: `    sendNow(state, {
      type: 'vote-request',`,
      },
    ],
    caughtBy: ['S3', 'S33', 'S16'],
    by: ['storm'],
  },
  {
    id: 'P04',
    title: 'counts a rejected vote as granted',
    class: 'a',
    edits: [
      {
        file: ELECTION,
        anchor: 'addVoter(message.granted ? role.granted : role.refused, message.from);',
        replacement: 'addVoter(role.granted, message.from);',
      },
    ],
    caughtBy: ['S10', 'S16'],
    by: ['storm', 'explore:elections'],
  },
  {
    id: 'M22',
    title: 'goes back to the term of a stale leader',
    seenIn: 'willemt/raft',
    class: 'b',
    edits: [
      {
        file: TERM_GATE,
        anchor: `    answerStale(state, message);
    return false;`,
        replacement: `    if (message.type !== 'heartbeat') return false;
    state.hardState = { ...state.hardState, term: message.term, votedFor: undefined };
    becomeFollower(state);
    return false;`,
      },
      {
        file: TERM_GATE,
        anchor: `import { enterTerm } from './roles.js';`,
        replacement: `import { becomeFollower, enterTerm } from './roles.js';`,
      },
      {
        file: 'packages/raft/src/invariants.ts',
        anchor: 'persistence.durableHardState.term <= hardState.term,',
        replacement: 'hardState.term >= 0,',
      },
    ],
    caughtBy: ['S1'],
    by: ['explore:elections'],
  },
  {
    id: 'M35',
    title: 'adopts the term of a pre-vote request',
    seenIn: 'hashicorp/raft#605',
    class: 'a',
    edits: [
      {
        file: TERM_GATE,
        anchor: `if (message.type === 'pre-vote-request' || `,
        replacement: `if (`,
      },
      { file: TERM_GATE, anchor: '<Message, PreVoteRequest | ', replacement: '<Message, ' },
      {
        file: TERM_GATE,
        anchor: `      return sendDurably(state, { type: 'vote-response',`,
        replacement: `    case 'pre-vote-request':
      return sendDurably(state, { type: 'vote-response',`,
      },
    ],
    caughtBy: ['S31'],
    by: ['storm', 'explore:prevote'],
  },
  {
    id: 'M37',
    title: 'resets its election timer on every message',
    seenIn: 'ktoso/akka-raft#43',
    class: 'a',
    edits: [
      {
        file: 'packages/raft/src/raft.ts',
        anchor: 'if (passTermGate(state, message)) dispatch(state, message);',
        replacement: `const { role } = state;
    if (role.type === 'follower') role.electionDeadlineMs = drawElectionDeadline(state);
    if (passTermGate(state, message)) dispatch(state, message);`,
      },
      {
        file: 'packages/raft/src/raft.ts',
        anchor: 'becomeFollower, followLeader } from',
        replacement: 'becomeFollower, drawElectionDeadline, followLeader } from',
      },
    ],
    caughtBy: ['S31', 'liveness'],
    by: ['storm'],
  },
  {
    id: 'M10a',
    title: 'treats the longer log as more up to date',
    seenIn: 'hydro-project/hydro#3192',
    class: 'b',
    edits: [
      {
        file: ELECTION,
        anchor:
          'if (candidate.lastTerm !== own.lastTerm) return candidate.lastTerm > own.lastTerm;',
        replacement: '',
      },
    ],
    caughtBy: ['S17', 'S12'],
    by: ['explore:elections'],
  },
];
