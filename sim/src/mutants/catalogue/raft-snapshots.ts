import type { Mutant } from '../bug.js';

const PERSISTENCE = 'packages/raft/src/persistence.ts';
const SNAPSHOT = 'packages/raft/src/snapshot.ts';

/** Bugs in snapshots and log compaction. */
export const SNAPSHOT_BUGS: readonly Mutant[] = [
  {
    id: 'M30',
    title: 'installs a snapshot over a longer log that agrees with it',
    class: 'b',
    edits: [
      {
        file: SNAPSHOT,
        anchor: 'if (index > state.commitIndex) return own === term;',
        replacement: 'if (index > state.commitIndex) return false;',
      },
      {
        file: 'packages/raft/src/invariants.ts',
        anchor: 'assert(role.leader.matchedIndex <= lastIndex(log),',
        replacement: 'assert(role.leader.matchedIndex >= 0,',
      },
    ],
    caughtBy: ['S9'],
    by: ['schedule'],
    directed: { schedule: 'needless-snapshot' },
  },
  {
    id: 'M31a',
    title: 'stores the current configuration in a snapshot of an earlier index',
    seenIn: 'canonical/raft#250',
    class: 'a',
    edits: [
      {
        file: SNAPSHOT,
        anchor: 'const membership = membershipAt(state, index);',
        replacement: 'const { membership } = state;',
      },
    ],
    caughtBy: ['S22'],
    by: ['schedule'],
  },
  {
    id: 'M31b',
    title: 'gives a snapshot the present term, not that of its last entry',
    class: 'a',
    edits: [
      {
        file: SNAPSHOT,
        anchor: '    term: entry.term,\n',
        replacement: '    term: state.hardState.term,\n',
      },
    ],
    caughtBy: ['S22'],
    by: ['schedule'],
  },
  {
    id: 'P122',
    title: 'acknowledges a snapshot before its installation is durable',
    seenIn: 'vesoft-inc/nebula#795',
    class: 'a',
    edits: [
      {
        file: SNAPSHOT,
        anchor: '  role.leader.ackDue = true;\n',
        replacement: `  sendNow(state, {
    type: 'append-accepted',
    from: state.options.id,
    to: role.leader.id,
    term: state.hardState.term,
    matchIndex: snapshot.index,
  });
`,
      },
    ],
    caughtBy: ['S7', 'S3'],
    by: ['schedule'],
  },
  {
    id: 'P123',
    title: 'keeps entries behind an installed snapshot that contradicts them',
    seenIn: 'hashicorp/raft#697',
    class: 'b',
    edits: [
      {
        file: PERSISTENCE,
        anchor: '  restartLog(state.log, base);\n',
        replacement: `  const tail = state.log.entries.filter(({ index }) => index > base.index);
  restartLog(state.log, base);
  for (const entry of tail) {
    state.log.entries.push(entry);
    state.log.bytesThrough.push(64 * state.log.entries.length);
  }
`,
      },
    ],
    caughtBy: ['S11', 'S14'],
    by: ['schedule'],
  },
  {
    id: 'P124',
    title: 'does not write the first entry that comes after its log was compacted',
    class: 'a',
    edits: [
      {
        file: PERSISTENCE,
        anchor: 'entries: sliceEntries(log, maxIndex(written, log.base.index), last),',
        replacement: `entries: sliceEntries(
      log,
      written === log.base.index && written > 0
        ? nextIndex(written)
        : maxIndex(written, log.base.index),
      last,
    ),`,
      },
    ],
    caughtBy: ['S6'],
    by: ['schedule'],
  },
  {
    id: 'P125',
    title: 'applies entries while its machine is being restored',
    seenIn: 'databendlabs/openraft@eed681d5',
    class: 'a',
    edits: [
      {
        file: 'packages/raft/src/commit.ts',
        anchor: '  if (state.installation !== undefined) return [];\n',
        replacement: '',
      },
    ],
    caughtBy: ['S13', 'S5'],
    by: ['schedule'],
  },
];
