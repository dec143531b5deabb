import type { Mutant } from '../bug.js';

const APPLY = 'packages/server/src/replica/apply.ts';
const BUILDER = 'packages/coordinator/src/snapshot/state-builder.ts';
const FETCHER = 'packages/server/src/snapshots/snapshot-fetcher.ts';
const MAKER = 'packages/server/src/snapshots/snapshot-maker.ts';
const MEMBERS = 'packages/server/src/membership/members.ts';
const NODE = 'packages/server/src/cluster-node.ts';
const WALK = 'packages/coordinator/src/snapshot/snapshot-walk.ts';

const IN_FORCE = 'const { index, term } = this.#configuredAt;';

/** Snapshot and membership bugs in the server and coordinator. */
export const SERVER_MEMBER_BUGS: readonly Mutant[] = [
  {
    id: 'N07',
    title: 'restarts fencing tokens after a restore',
    class: 'a',
    edits: [
      {
        file: BUILDER,
        anchor: '    return this.#state;\n  }\n\n  #begin(',
        replacement:
          '    this.#state.token = 1n as never;\n    return this.#state;\n  }\n\n  #begin(',
      },
    ],
    // I17: a leader above all tokens makes the next snapshot unusable.
    caughtBy: ['L5', 'L1', 'I17'],
    by: ['storm'],
    faults: ['crash'],
  },
  {
    id: 'P130',
    title: 'leaves sessions out of its snapshots, so that a late retry runs again',
    class: 'b',
    edits: [
      { file: WALK, anchor: 'sessions: view.sessions.size,', replacement: 'sessions: 0,' },
      {
        file: WALK,
        anchor: '    const more = sizeOf(record);\n',
        replacement: `    if (record.type === 'session' || record.type === 'reply') continue;
    const more = sizeOf(record);
`,
      },
    ],
    caughtBy: ['I14', 'L5'],
    by: ['storm'],
    faults: ['crash', 'client-cut'],
  },
  {
    id: 'P131',
    title: 'loses lease expiry times in a restore',
    class: 'a',
    edits: [
      {
        file: BUILDER,
        anchor: '    return this.#state;\n  }\n\n  #begin(',
        replacement: `    for (const lease of this.#state.leases.values()) {
      this.#state.deadlines.leases.set(lease, Number.MAX_SAFE_INTEGER);
    }
    return this.#state;
  }

  #begin(`,
      },
    ],
    caughtBy: ['L11'],
    by: ['storm'],
    faults: ['crash-all'],
  },
  {
    id: 'P132',
    title: 'does not verify a downloaded snapshot',
    class: 'a',
    edits: [
      {
        file: FETCHER,
        anchor: 'writer.checksum !== result.checksum || writer.parts',
        replacement: 'writer.parts',
      },
    ],
    caughtBy: ['I17', 'L5'],
    by: ['storm'],
    faults: ['altered-part', 'partition', 'rejoin'],
    needs: 'altered-part',
  },
  {
    id: 'P133',
    title: 'compacts its log before the snapshot is durable',
    class: 'a',
    edits: [
      {
        file: MAKER,
        anchor: '      pending.writer.finish(',
        replacement: '      this.#replica.compact(pending.snapshot);\n      pending.writer.finish(',
      },
    ],
    caughtBy: ['S22'],
    by: ['storm'],
  },
  {
    id: 'P135',
    title: 'tells a node that it was removed before that is committed',
    class: 'b',
    edits: [
      { file: MEMBERS, anchor: 'const { index, term } = this.#settledAt;', replacement: IN_FORCE },
      {
        file: MEMBERS,
        anchor: 'return isIn(this.#latest, member) || isIn(this.#settled, member);',
        replacement: 'return isIn(this.#latest, member);',
      },
    ],
    caughtBy: ['I16'],
    by: ['storm'],
    faults: ['member-change', 'partition'],
    needs: 'member-change',
  },
  {
    id: 'P136',
    title: 'continues watches across a restore without reporting the gap',
    class: 'a',
    edits: [
      {
        file: APPLY,
        anchor: 'this.#watches.restartAfter(this.#machine.revision, this.#machine.lastChanges);',
        replacement: '',
      },
    ],
    caughtBy: ['L9'],
    by: ['storm'],
    faults: ['crash', 'partition'],
  },
  {
    id: 'P137',
    title: 'reports undecided commands as rejected when it shuts down',
    class: 'b',
    edits: [
      {
        file: NODE,
        anchor:
          'this.#proposals.abandonAll(OUTCOME_UNKNOWN);\n    this.#reads.stop(SHUTTING_DOWN);',
        replacement:
          'this.#proposals.abandonAll(SHUTTING_DOWN);\n    this.#reads.stop(SHUTTING_DOWN);',
      },
    ],
    caughtBy: ['I14'],
    by: ['storm'],
    directed: { storm: 'stop-during-write' },
  },
];
