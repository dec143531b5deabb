import { mutant, type Mutant } from '../bug.js';

const CHANGE = 'packages/raft/src/membership-change.ts';
const ELECTION = 'packages/raft/src/election.ts';
const HEARTBEAT = 'packages/raft/src/heartbeat.ts';
const INVARIANTS = 'packages/raft/src/invariants.ts';
const LEASE = 'packages/raft/src/lease.ts';
const MEMBERSHIP = 'packages/raft/src/membership.ts';
const PERSISTENCE = 'packages/raft/src/persistence.ts';
const QUORUM = 'packages/raft/src/quorum.ts';
const READ_INDEX = 'packages/raft/src/read-index.ts';
const ROLES = 'packages/raft/src/roles.ts';
const TERM_GATE = 'packages/raft/src/term-gate.ts';
const TIMERS = 'packages/raft/src/timers.ts';
const TRANSFER = 'packages/raft/src/transfer.ts';

/** Bugs in votes, terms and elections. */
export const ELECTION_BUGS: readonly Mutant[] = [
  mutant('M01', 'a', 'answers a vote request before the vote is durable', {
    file: ELECTION,
    anchor: `sendDurably(state, { type: 'vote-response', ...envelope, granted });`,
    replacement: `sendNow(state, { type: 'vote-response', ...envelope, granted });`,
    caughtBy: ['S3', 'S2'],
  }),
  mutant('M02', 'a', 'writes the term first and the vote with the next write', {
    seenIn: 'hashicorp/raft#661',
    file: PERSISTENCE,
    anchor: `return state.hardState === state.persistence.submittedHardState ?`,
    replacement: `const { hardState, persistence } = state;
  const submitted = persistence.submittedHardState;
  if (hardState.term > submitted.term) return { ...hardState, votedFor: undefined };
  return hardState.votedFor === submitted.votedFor ?`,
    moreEdits: [
      {
        file: PERSISTENCE,
        anchor: 'persistence.submittedHardState = state.hardState;',
        replacement: 'persistence.submittedHardState = hardState ?? state.hardState;',
      },
    ],
    caughtBy: ['S3', 'S2'],
  }),
  mutant('M03', 'a', 'clears its vote when it steps down within a term', {
    seenIn: 'microsoft/CCF#5891',
    file: ROLES,
    anchor: `if (role.type === 'leader') abortReads(state, role);`,
    replacement: `if (role.type === 'leader') abortReads(state, role);
  if (role.type !== 'follower') state.hardState = { ...state.hardState, votedFor: undefined };`,
    caughtBy: ['S2'],
    by: ['storm', 'explore:elections'],
  }),
  mutant('M04', 'a', 'keeps its vote when the term changes', {
    file: ROLES,
    anchor: 'adoptTerm(state, term, undefined);',
    replacement: 'adoptTerm(state, term, state.hardState.votedFor);',
    caughtBy: ['liveness', 'S17', 'S25'],
  }),
  mutant('M05', 'b', 'counts votes, not voters', {
    seenIn: 'ktoso/akka-raft#45',
    file: ELECTION,
    anchor: 'if (!voters.includes(voter)) voters.push(voter);',
    replacement: 'voters.push(voter);',
    moreEdits: [
      {
        file: 'packages/raft/src/membership.ts',
        anchor: 'const agreeing = half.filter((id) => ids.includes(id));',
        replacement: 'const agreeing = ids.filter((id) => half.includes(id));',
      },
    ],
    caughtBy: ['S16', 'S10'],
    world: { nodeCount: 5 },
    faults: ['duplicate', 'crash', 'partition'],
  }),
  mutant('M06', 'b', 'counts votes of an earlier term', {
    seenIn: 'ktoso/akka-raft#46',
    file: TERM_GATE,
    anchor: 'if (message.term < term) {',
    replacement: `if (message.term < term && message.type === 'vote-response') return true;
  if (message.term < term) {`,
    caughtBy: ['S16', 'S10'],
    by: ['explore:elections'],
  }),
  mutant('M07', 'b', 'counts its own vote again after each timeout', {
    seenIn: 'ktoso/akka-raft#50',
    file: ELECTION,
    anchor: 'if (!isAnsweredByQuorum(state, role)) state.failedCandidacies += 1;',
    replacement: `role.granted.push(state.options.id);
    if (2 * role.granted.length > otherVoters(state).length + 1) return lead(state);`,
    caughtBy: ['S16', 'S10'],
    by: ['storm', 'explore:elections'],
  }),
  mutant('M08', 'b', 'grants a vote in the term that it leads', {
    seenIn: 'daos-stack/raft',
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
    caughtBy: ['S2'],
    by: ['storm', 'explore:elections'],
  }),
  mutant('M09', 'a', 'forgets its vote when it is asked again in the same term', {
    seenIn: 'ktoso/akka-raft#56',
    file: ELECTION,
    anchor: `    (votedFor === undefined || votedFor === message.from) &&
    isLogUpToDate(message, logEnd(state)) &&
    !isRequestWithheld(state, message);
  if (granted)`,
    replacement: `    isLogUpToDate(message, logEnd(state)) &&
    !isRequestWithheld(state, message);
  if (granted)`,
    caughtBy: ['S2', 'S3'],
    by: ['storm', 'explore:elections'],
  }),
  mutant('P01', 'b', 'forgets its vote after a restart', {
    file: 'packages/raft/src/state.ts',
    anchor: 'const { start, hardState } = loaded;',
    replacement: `const { start } = loaded;
  const hardState = { ...loaded.hardState, votedFor: undefined };`,
    caughtBy: ['S2', 'S16'],
    by: ['explore:elections'],
  }),
  mutant('M10b', 'a', 'compares last terms of logs, not their lengths', {
    seenIn: 'hydro-project/hydro#3192',
    file: ELECTION,
    anchor: 'return candidate.lastIndex >= own.lastIndex;',
    replacement: 'return true;',
    caughtBy: ['S17', 'S12'],
    quickSeed: 4,
    by: ['storm', 'explore:replication'],
  }),
  mutant('M11', 'a', 'treats half of the cluster as a quorum', {
    seenIn: 'hydro-project/hydro#3192',
    file: QUORUM,
    anchor: 'return Math.floor(voterCount / 2) + 1;',
    replacement: 'return Math.max(1, Math.floor(voterCount / 2));',
    caughtBy: ['S10', 'S15', 'S16'],
    by: ['storm', 'explore:elections'],
  }),
  mutant('M12', 'a', 'treats half of an even-sized cluster as a quorum', {
    file: QUORUM,
    anchor: 'return Math.floor(voterCount / 2) + 1;',
    replacement: 'return Math.ceil(voterCount / 2);',
    caughtBy: ['S10', 'S15', 'S16'],
    quickSeed: 3,
  }),
  mutant('P02', 'a', 'counts pre-votes as votes', {
    file: ROLES,
    anchor: 'granted: [],',
    replacement: `granted: (state.role.type === 'pre-candidate' ? state.role.granted : []).filter(
      (one) => one !== state.options.id,
    ),`,
    caughtBy: ['S16', 'S10'],
    by: ['storm', 'explore:prevote'],
  }),
  mutant('P03', 'a', 'leads before its own vote is durable', {
    file: ELECTION,
    anchor: `if (role.granted.includes(options.id) && isQuorum(membership, role.granted)) {`,
    replacement: `if (isQuorum(membership, [options.id, ...role.granted])) {`,
    moreEdits: [
      {
        file: ELECTION,
        anchor: `    sendDurably(state, {
      type: 'vote-request',`,
        replacement: `    sendNow(state, {
      type: 'vote-request',`,
      },
    ],
    caughtBy: ['S3', 'S33', 'S16'],
  }),
  mutant('P04', 'a', 'counts a rejected vote as granted', {
    file: ELECTION,
    anchor: 'addVoter(message.granted ? role.granted : role.refused, message.from);',
    replacement: 'addVoter(role.granted, message.from);',
    caughtBy: ['S10', 'S16'],
    quickSeed: 3,
    by: ['storm', 'explore:elections'],
  }),
  mutant('M22', 'b', 'goes back to the term of a stale leader', {
    seenIn: 'willemt/raft',
    file: TERM_GATE,
    anchor: `    answerStale(state, message);
    return false;`,
    replacement: `    if (message.type !== 'heartbeat') return false;
    state.hardState = { ...state.hardState, term: message.term, votedFor: undefined };
    becomeFollower(state);
    return false;`,
    moreEdits: [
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
  }),
  mutant('M35', 'a', 'adopts the term of a pre-vote request', {
    seenIn: 'hashicorp/raft#605',
    file: TERM_GATE,
    anchor: `if (message.type === 'pre-vote-request' || `,
    replacement: `if (`,
    moreEdits: [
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
  }),
  mutant('M37', 'a', 'resets its election timer on every message', {
    seenIn: 'ktoso/akka-raft#43',
    file: 'packages/raft/src/raft.ts',
    anchor: 'if (passTermGate(state, message)) dispatch(state, message);',
    replacement: `const { role } = state;
    if (role.type === 'follower') role.electionDeadlineMs = drawElectionDeadline(state);
    if (passTermGate(state, message)) dispatch(state, message);`,
    moreEdits: [
      {
        file: 'packages/raft/src/raft.ts',
        anchor: 'becomeFollower, followLeader } from',
        replacement: 'becomeFollower, drawElectionDeadline, followLeader } from',
      },
    ],
    caughtBy: ['S31', 'liveness'],
  }),
  mutant('M10a', 'b', 'treats the longer log as more up to date', {
    seenIn: 'hydro-project/hydro#3192',
    file: ELECTION,
    anchor: 'if (candidate.lastTerm !== own.lastTerm) return candidate.lastTerm > own.lastTerm;',
    replacement: '',
    caughtBy: ['S17', 'S12'],
    by: ['explore:elections'],
  }),
];

/** Bugs in linearizable reads: heartbeat rounds and the leader's lease. */
export const READ_BUGS: readonly Mutant[] = [
  mutant('M14', 'a', 'serves reads before it has committed in its own term', {
    seenIn: 'adjoint-io/raft#54',
    file: READ_INDEX,
    anchor: 'if (!hasOwnTermCommit(state) || role.transfer !== undefined) {',
    replacement: 'if (role.transfer !== undefined) {',
    moreEdits: [
      {
        file: 'packages/raft/src/invariants.ts',
        anchor: 'assert(isGone || term === state.hardState.term,',
        replacement: 'assert(isGone || term !== undefined,',
      },
    ],
    caughtBy: ['S23', 'I12', 'linearizability'],
    quickSeed: 3,
  }),
  mutant('M36', 'b', 'serves lease reads as an isolated leader', {
    seenIn: 'Consul 2014',
    file: TIMERS,
    anchor: `if (role.type === 'leader' && isQuorumSilent(state, role, excusedMs))`,
    replacement: `if (role.type === 'leader' && state.nowMs < 0)`,
    moreEdits: [
      {
        file: LEASE,
        anchor: 'return role.leaseEndMs !== undefined && nowMs < role.leaseEndMs;',
        replacement: 'return role.leaseEndMs !== undefined;',
      },
    ],
    caughtBy: ['S24', 'S23', 'I12', 'linearizability'],
    faults: ['one-way-cut'],
  }),
  mutant('M40', 'a', 'answers a read at the commit index of its arrival, and checks no quorum', {
    seenIn: 'etcd-io/etcd#20418',
    file: READ_INDEX,
    anchor: 'reads.pending.push({ readId, index: state.commitIndex, round:',
    replacement: `state.outbox.confirmedReads.push({ readId, index: state.commitIndex });
  ({ round:`,
    moreEdits: [
      {
        file: TIMERS,
        anchor: `if (role.type === 'leader' && isQuorumSilent(state, role, excusedMs))`,
        replacement: `if (role.type === 'leader' && state.nowMs < 0)`,
      },
    ],
    caughtBy: ['S23', 'I12', 'linearizability'],
    quickSeed: 2,
  }),
  mutant('P13', 'b', 'votes despite a live leader or a lease promise', {
    file: LEASE,
    anchor: 'return promise !== undefined && state.nowMs < promise.untilMs &&',
    replacement: 'return promise !== undefined && state.nowMs < 0 &&',
    moreEdits: [
      {
        file: 'packages/raft/src/withholding.ts',
        anchor: `if (role.type === 'follower' && isHeard(`,
        replacement: `if (role.type === 'follower' && state.nowMs < 0 && isHeard(`,
      },
    ],
    caughtBy: ['S25', 'S24'],
  }),
  mutant('P12', 'b', 'forgets its lease promise after a restart', {
    file: LEASE,
    anchor: 'if (promiseMs === 0) return;',
    replacement: 'return;',
    caughtBy: ['S25', 'S24'],
    by: ['schedule'],
  }),
  mutant('P14', 'b', 'counts a lease without the promise of a quorum', {
    file: LEASE,
    anchor: '(one) => one.promisedFromMs ?? -ownMs',
    replacement: '() => sentMs',
    moreEdits: [
      {
        file: TIMERS,
        anchor: `if (role.type === 'leader' && isQuorumSilent(state, role, excusedMs))`,
        replacement: `if (role.type === 'leader' && state.nowMs < 0)`,
      },
    ],
    caughtBy: ['S24', 'S23', 'I12', 'linearizability'],
    faults: ['partition'],
    world: { nodeCount: 5 },
  }),
  mutant('P15', 'b', 'bases its leader lease on the longest election timeout', {
    file: LEASE,
    anchor: 'return (electionTimeoutMs * (1 - clockRateBound)) / (1 + clockRateBound)',
    replacement: 'return 2 * electionTimeoutMs * (1 - clockRateBound)',
    caughtBy: ['S24', 'S23', 'I12', 'linearizability'],
    faults: ['freeze-node'],
  }),
  mutant('P10', 'a', 'counts any reply toward the latest read round', {
    file: HEARTBEAT,
    anchor: 'progress.ackedRound = message.round;',
    replacement: 'progress.ackedRound = role.reads.startedRound;',
    caughtBy: ['S23'],
    quickSeed: 2,
  }),
  mutant('P90', 'a', 'lets a read join the round that is already under way', {
    file: READ_INDEX,
    anchor: 'round: reads.startedRound + 1 });',
    replacement: 'round: reads.startedRound + (reads.pending.length > 0 ? 0 : 1) });',
    caughtBy: ['S23'],
    quickSeed: 4,
  }),
  mutant('P11', 'a', 'starts its leader lease when a reply arrives', {
    file: LEASE,
    anchor: 'progress.promisedFromMs = Math.max(progress.promisedFromMs ?? sentMs, sentMs);',
    replacement: 'progress.promisedFromMs = state.nowMs;',
    caughtBy: ['S24'],
  }),
  mutant('P91', 'a', 'ignores clock drift in its leader lease', {
    file: LEASE,
    anchor: 'return (electionTimeoutMs * (1 - clockRateBound)) / (1 + clockRateBound) - LEASE',
    replacement: 'return electionTimeoutMs + 0 * clockRateBound - LEASE',
    caughtBy: ['S24'],
  }),
  mutant('P93', 'b', 'checks its lease at the time of its last input, not of the reply', {
    file: LEASE,
    anchor: 'return isLeaseValid(state, role, nowMs) && hasOwnTermCommit(state);',
    replacement: `const heardMs = Math.min(nowMs, state.nowMs);
  return isLeaseValid(state, role, heardMs) && hasOwnTermCommit(state);`,
    caughtBy: ['S24', 'S23', 'I12', 'linearizability'],
    faults: ['freeze-node'],
  }),
];

/** Bugs in membership changes and leadership transfers. */
export const MEMBER_BUGS: readonly Mutant[] = [
  mutant('M32', 'b', 'changes its members before it has committed in its own term', {
    seenIn: 'the dissertation, until raft-dev 2015; hydro-project/hydro#3192',
    file: CHANGE,
    anchor: `  if (!hasOwnTermCommit(state)) return { type: 'rejected', code: 'NOT_READY' };\n`,
    replacement: '',
    caughtBy: ['S20'],
    by: ['schedule'],
  }),
  mutant('M33', 'a', 'begins a change of its members while another is not committed', {
    file: CHANGE,
    anchor: 'if (membership.index > commitIndex || isJoint(membership)) {',
    replacement: 'if (isJoint(membership)) {',
    moreEdits: [
      {
        file: INVARIANTS,
        anchor: `assert(state.role.type !== 'leader' || own.length <= 1,`,
        replacement: 'assert(own.length >= 0,',
      },
    ],
    caughtBy: ['S20'],
    by: ['schedule'],
  }),
  mutant('M34', 'b', 'keeps the match index of a member that rejoined with an empty disk', {
    seenIn: 'tikv/raft-rs#571',
    file: MEMBERSHIP,
    anchor: 'return member !== undefined && member.incarnation === known?.incarnation;',
    replacement: 'return member !== undefined && known !== undefined;',
    caughtBy: ['S18'],
    by: ['schedule', 'storm'],
    faults: ['rejoin', 'crash', 'partition'],
  }),
  mutant('P110', 'b', 'accepts replies from a former incarnation of a member', {
    file: 'sim/src/kernel/world.ts',
    anchor: 'to === receiver.incarnation && letsIn(receiver, from);',
    replacement: 'to !== undefined;',
    caughtBy: ['S18', 'S25'],
    by: ['schedule'],
  }),
  mutant('P111', 'a', 'commits with only one quorum of a joint configuration', {
    file: MEMBERSHIP,
    anchor: 'for (const half of state.membership.halves) {',
    replacement: 'for (const half of state.membership.halves.slice(-1)) {',
    caughtBy: ['S15'],
    by: ['schedule'],
  }),
  mutant('P112', 'b', 'wins with only one quorum of a joint configuration', {
    file: MEMBERSHIP,
    anchor: 'return halves.every((half) => {',
    replacement: 'return halves.some((half) => {',
    caughtBy: ['S16'],
    by: ['schedule'],
  }),
  mutant('P113', 'b', 'keeps the configuration of an overwritten entry', {
    file: 'packages/raft/src/persistence.ts',
    anchor: '  rollBackConfiguration(state, from);\n',
    replacement: '',
    moreEdits: [
      {
        file: INVARIANTS,
        anchor: 'assert(index <= lastIndex(log),',
        replacement: 'assert(index >= 0,',
      },
    ],
    caughtBy: ['S20'],
    by: ['schedule'],
  }),
  mutant('P114', 'a', 'counts learners toward the commit quorum', {
    file: MEMBERSHIP,
    anchor: 'if (half.includes(progress.id)) values.push(valueOf(progress));',
    replacement: 'values.push(valueOf(progress));',
    caughtBy: ['S15', 'S23'],
    by: ['schedule'],
  }),
  mutant('P115', 'a', 'counts itself as leader after it has removed itself', {
    seenIn: 'apache/kafka#16079',
    file: MEMBERSHIP,
    anchor: 'const values: number[] = half.includes(state.options.id) ? [own] : [];',
    replacement: 'const values: number[] = [own];',
    caughtBy: ['S15'],
    by: ['schedule'],
  }),
  mutant('P116', 'b', 'acts as the voter that it was before losing its disk', {
    seenIn: 'this core, until schedules of bare cores found it',
    file: MEMBERSHIP,
    anchor: 'return isVoter(membership, id) && (!isNamed || member.incarnation === incarnation);',
    replacement: 'return isVoter(membership, id) && (!isNamed || incarnation.length > 0);',
    caughtBy: ['S12', 'S10', 'S14', 'S11'],
    by: ['schedule'],
  }),
  mutant('P117', 'a', 'stays in a joint configuration until the next change', {
    file: CHANGE,
    anchor: `    if (hasOwnTermCommit(state))
      appendConfiguration(state, withoutJointRoles(membership.configuration));
`,
    replacement: '',
    caughtBy: ['liveness'],
    by: ['schedule'],
  }),
  mutant('P118', 'a', 'accepts commands during a leadership transfer', {
    seenIn: 'hashicorp/raft#581',
    file: 'packages/raft/src/proposal.ts',
    anchor: 'if (role.transfer !== undefined) return',
    replacement: 'if (role.transfer !== undefined && state.nowMs < 0) return',
    caughtBy: ['S36'],
    by: ['schedule'],
  }),
  mutant('P119', 'a', 'accepts reads during a leadership transfer', {
    file: 'packages/raft/src/read-index.ts',
    anchor: 'if (!hasOwnTermCommit(state) || role.transfer !== undefined) {',
    replacement: 'if (!hasOwnTermCommit(state)) {',
    caughtBy: ['S36'],
    by: ['schedule'],
  }),
  mutant('P120', 'a', 'keeps its lease during a leadership transfer', {
    seenIn: 'etcd-io/raft, whose lease does not look at transfers',
    file: LEASE,
    anchor: 'if (!state.options.leaseReads || mayTransferTargetWin(state, role)) return false;',
    replacement: 'if (!state.options.leaseReads) return false;',
    caughtBy: ['S24'],
    by: ['schedule'],
  }),
  mutant('P121', 'b', 'campaigns on a transfer request that does not match its log', {
    seenIn: 'databendlabs/openraft#1805',
    file: TRANSFER,
    anchor:
      '  if (lastIndex(log) !== message.lastIndex || lastTerm(log) !== message.term) return;\n',
    replacement: '',
    caughtBy: ['S25'],
    by: ['schedule'],
  }),
];
