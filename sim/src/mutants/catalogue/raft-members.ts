import type { Mutant } from '../bug.js';

const INVARIANTS = 'packages/raft/src/invariants.ts';
const LEASE = 'packages/raft/src/lease.ts';
const MEMBERSHIP = 'packages/raft/src/membership.ts';
const CHANGE = 'packages/raft/src/membership-change.ts';
const TRANSFER = 'packages/raft/src/transfer.ts';

/** Bugs in membership changes and leadership transfers. */
export const MEMBER_BUGS: readonly Mutant[] = [
  {
    id: 'M32',
    title: 'changes its members before it has committed in its own term',
    seenIn: 'the dissertation, until raft-dev 2015; hydro-project/hydro#3192',
    class: 'b',
    edits: [
      {
        file: CHANGE,
        anchor: `  if (!hasOwnTermCommit(state)) return { type: 'rejected', code: 'NOT_READY' };\n`,
        replacement: '',
      },
    ],
    caughtBy: ['S20'],
    by: ['schedule'],
  },
  {
    id: 'M33',
    title: 'begins a change of its members while another is not committed',
    class: 'a',
    edits: [
      {
        file: CHANGE,
        anchor: 'if (membership.index > commitIndex || isJoint(membership)) {',
        replacement: 'if (isJoint(membership)) {',
      },
      {
        file: INVARIANTS,
        anchor: `assert(state.role.type !== 'leader' || own.length <= 1,`,
        replacement: 'assert(own.length >= 0,',
      },
    ],
    caughtBy: ['S20'],
    by: ['schedule'],
  },
  {
    id: 'M34',
    title: 'keeps the match index of a member that rejoined with an empty disk',
    seenIn: 'tikv/raft-rs#571',
    class: 'b',
    edits: [
      {
        file: MEMBERSHIP,
        anchor: 'return member !== undefined && member.incarnation === known?.incarnation;',
        replacement: 'return member !== undefined && known !== undefined;',
      },
    ],
    caughtBy: ['S18'],
    by: ['schedule', 'storm'],
    faults: ['rejoin', 'crash', 'partition'],
    needs: 'rejoin',
  },
  {
    id: 'P110',
    title: 'accepts replies from a former incarnation of a member',
    class: 'b',
    edits: [
      {
        file: 'sim/src/kernel/envelope.ts',
        anchor: 'to === receiver.incarnation && letsIn(receiver, from);',
        replacement: 'to !== undefined;',
      },
    ],
    caughtBy: ['S18', 'S25'],
    by: ['schedule'],
  },
  {
    id: 'P111',
    title: 'commits with only one quorum of a joint configuration',
    class: 'a',
    edits: [
      {
        file: MEMBERSHIP,
        anchor: 'for (const half of state.membership.halves) {',
        replacement: 'for (const half of state.membership.halves.slice(-1)) {',
      },
    ],
    caughtBy: ['S15'],
    by: ['schedule'],
  },
  {
    id: 'P112',
    title: 'wins with only one quorum of a joint configuration',
    class: 'b',
    edits: [
      {
        file: MEMBERSHIP,
        anchor: 'return halves.every((half) => {',
        replacement: 'return halves.some((half) => {',
      },
    ],
    caughtBy: ['S16'],
    by: ['schedule'],
  },
  {
    id: 'P113',
    title: 'keeps the configuration of an overwritten entry',
    class: 'b',
    edits: [
      {
        file: 'packages/raft/src/persistence.ts',
        anchor: '  rollBackConfiguration(state, from);\n',
        replacement: '',
      },
      {
        file: INVARIANTS,
        anchor: 'assert(index <= lastIndex(log),',
        replacement: 'assert(index >= 0,',
      },
    ],
    caughtBy: ['S20'],
    by: ['schedule'],
  },
  {
    id: 'P114',
    title: 'counts learners toward the commit quorum',
    class: 'a',
    edits: [
      {
        file: MEMBERSHIP,
        anchor: 'if (half.includes(progress.id)) values.push(valueOf(progress));',
        replacement: 'values.push(valueOf(progress));',
      },
    ],
    caughtBy: ['S15', 'S23'],
    by: ['schedule'],
  },
  {
    id: 'P115',
    title: 'counts itself as leader after it has removed itself',
    seenIn: 'apache/kafka#16079',
    class: 'a',
    edits: [
      {
        file: MEMBERSHIP,
        anchor: 'const values: number[] = half.includes(state.options.id) ? [own] : [];',
        replacement: 'const values: number[] = [own];',
      },
    ],
    caughtBy: ['S15'],
    by: ['schedule'],
  },
  {
    id: 'P116',
    title: 'acts as the voter that it was before losing its disk',
    seenIn: 'this core, until schedules of bare cores found it',
    class: 'b',
    edits: [
      {
        file: MEMBERSHIP,
        anchor:
          'return isVoter(membership, id) && (!isNamed || member.incarnation === incarnation);',
        replacement: 'return isVoter(membership, id) && (!isNamed || incarnation.length > 0);',
      },
    ],
    caughtBy: ['S12', 'S10', 'S14', 'S11'],
    by: ['schedule'],
  },
  {
    id: 'P117',
    title: 'stays in a joint configuration until the next change',
    class: 'a',
    edits: [
      {
        file: CHANGE,
        anchor: `    if (hasOwnTermCommit(state))
      appendConfiguration(state, withoutJointRoles(membership.configuration));
`,
        replacement: '',
      },
    ],
    caughtBy: ['liveness'],
    by: ['schedule'],
  },
  {
    id: 'P118',
    title: 'accepts commands during a leadership transfer',
    seenIn: 'hashicorp/raft#581',
    class: 'a',
    edits: [
      {
        file: 'packages/raft/src/proposal.ts',
        anchor: 'if (role.transfer !== undefined) return',
        replacement: 'if (role.transfer !== undefined && state.nowMs < 0) return',
      },
    ],
    caughtBy: ['S36'],
    by: ['schedule'],
  },
  {
    id: 'P119',
    title: 'accepts reads during a leadership transfer',
    class: 'a',
    edits: [
      {
        file: 'packages/raft/src/read-index.ts',
        anchor: 'if (!hasOwnTermCommit(state) || role.transfer !== undefined) {',
        replacement: 'if (!hasOwnTermCommit(state)) {',
      },
    ],
    caughtBy: ['S36'],
    by: ['schedule'],
  },
  {
    id: 'P120',
    title: 'keeps its lease during a leadership transfer',
    seenIn: 'etcd-io/raft, whose lease does not look at transfers',
    class: 'a',
    edits: [
      {
        file: LEASE,
        anchor: 'if (!state.options.leaseReads || mayTransferTargetWin(state, role)) return false;',
        replacement: 'if (!state.options.leaseReads) return false;',
      },
    ],
    caughtBy: ['S24'],
    by: ['schedule'],
  },
  {
    id: 'P121',
    title: 'campaigns on a transfer request that does not match its log',
    seenIn: 'databendlabs/openraft#1805',
    class: 'b',
    edits: [
      {
        file: TRANSFER,
        anchor:
          '  if (lastIndex(log) !== message.lastIndex || lastTerm(log) !== message.term) return;\n',
        replacement: '',
      },
    ],
    caughtBy: ['S25'],
    by: ['schedule'],
  },
];
