import { mutant, type Mutant } from '../bug.js';

const COMMIT = 'packages/raft/src/commit.ts';
const DISK = 'sim/src/kernel/disk.ts';
const HEARTBEAT = 'packages/raft/src/heartbeat.ts';
const INVARIANTS = 'packages/raft/src/invariants.ts';
const PERSISTENCE = 'packages/raft/src/persistence.ts';
const RECOVER = 'sim/src/harnesses/storm/node/storm-disk.ts';
const REPLICA = 'packages/server/src/replica/replica.ts';
const REPLICATION = 'packages/raft/src/replication.ts';
const SNAPSHOT = 'packages/raft/src/snapshot.ts';

/** Bugs in log replication and commitment. */
export const REPLICATION_BUGS: readonly Mutant[] = [
  mutant('M13', 'b', 'commits entries of earlier terms by counting (Figure 3.7)', {
    seenIn: 'logcabin/logcabin#44, bakwc/PySyncObj#169',
    file: COMMIT,
    anchor: 'if (termAt(state.log, index) === state.hardState.term) state.commitIndex = index;',
    replacement: 'state.commitIndex = index;',
    caughtBy: ['S34'],
    by: ['storm', 'explore:replication'],
  }),
  mutant('M15', 'a', 'truncates its log at every append, also where it matches', {
    seenIn: 'zhebrak/raftos#26, willemt/raft',
    file: REPLICATION,
    anchor: 'const known = countKnown(state, entries);',
    replacement: `const held = countKnown(state, entries);
  const known = Math.min(held, Math.max(0, state.commitIndex - prevIndex));`,
    moreEdits: [
      {
        file: REPLICATION,
        anchor: 'assert(from > leader.matchedIndex,',
        replacement: 'assert(from > 0,',
      },
    ],
    caughtBy: ['S9'],
    quickSeed: 6,
  }),
  mutant('M16', 'b', 'appends without checking the previous term', {
    file: REPLICATION,
    anchor: 'if (termAt(state.log, message.prevIndex) !== message.prevTerm) {',
    replacement: 'if (termAt(state.log, message.prevIndex) === undefined) {',
    caughtBy: ['S11', 'S7'],
    by: ['explore:replication'],
  }),
  mutant('M17', 'b', 'accepts the commit index of a heartbeat without a matching log', {
    file: HEARTBEAT,
    anchor: `if (isWithinLog(state, message.matchIndex)) {
    leader.matchedIndex = maxIndex(leader.matchedIndex, message.matchIndex);`,
    replacement: `if (isWithinLog(state, message.commitIndex)) {
    leader.matchedIndex = maxIndex(leader.matchedIndex, message.commitIndex);`,
    caughtBy: ['S14', 'S12'],
    faults: ['partition'],
  }),
  mutant('M18a', 'a', 'commits up to the end of its log, beyond the last new entry', {
    seenIn: 'bakwc/PySyncObj#166',
    file: COMMIT,
    anchor: 'const index = minIndex(leader.commitBound, leader.matchedIndex);',
    replacement: 'const index = minIndex(leader.commitBound, lastIndex(state.log));',
    caughtBy: ['S14', 'S12'],
    faults: ['partition'],
  }),
  mutant('M18b', 'a', 'decreases its commit index', {
    seenIn: 'bakwc/PySyncObj#166',
    file: COMMIT,
    anchor: 'state.commitIndex = maxIndex(state.commitIndex, index);',
    replacement: 'state.commitIndex = index;',
    moreEdits: [
      {
        file: 'packages/raft/src/invariants.ts',
        anchor: 'assert(handedIndex <= commitIndex,',
        replacement: 'assert(handedIndex >= 0,',
      },
    ],
    caughtBy: ['S4'],
    quickSeed: 3,
    by: ['storm', 'explore:replication'],
    faults: ['swizzle'],
  }),
  mutant('M19', 'a', 'lowers the match index on a late acknowledgement', {
    seenIn: 'bakwc/PySyncObj#167, zhebrak/raftos#25',
    file: REPLICATION,
    anchor: 'if (matchIndex < progress.match) return;',
    replacement: '',
    caughtBy: ['S18'],
    by: ['storm', 'explore:replication'],
    faults: ['reorder'],
  }),
  mutant('M21', 'a', 'lets a stale rejection move next below match', {
    seenIn: 'microsoft/CCF, willemt/raft#118',
    file: REPLICATION,
    anchor: 'if (isStaleRejection(progress, prevIndex)) return;',
    replacement: '',
    moreEdits: [
      {
        file: REPLICATION,
        anchor: 'becomeProbe(progress, maxIndex(next, nextIndex(progress.match)));',
        replacement: 'becomeProbe(progress, next);',
      },
      {
        file: 'packages/raft/src/invariants.ts',
        anchor: 'assert(match < next,',
        replacement: 'assert(next > 0,',
      },
    ],
    caughtBy: ['S18'],
    quickSeed: 21,
  }),
  mutant('M23', 'a', 'retries a lost append with no entries, forever', {
    seenIn: 'willemt/raft',
    file: REPLICATION,
    anchor: 'prevIndex !== next - 1 : prevIndex >= next;',
    replacement: 'prevIndex !== next - 1 : true;',
    caughtBy: ['liveness'],
    faults: ['drop'],
  }),
  mutant('M24', 'a', 'acknowledges as a follower before its append is synced', {
    seenIn: 'etcd-io/etcd#14370',
    file: PERSISTENCE,
    anchor: 'if (role.leader === undefined || role.leader.matchedIndex > persistence.durableIndex)',
    replacement: 'if (role.leader === undefined)',
    caughtBy: ['S7'],
    by: ['storm', 'explore:replication'],
  }),
  mutant('M25', 'a', 'counts itself as leader before its own disk has the entry', {
    file: COMMIT,
    anchor: 'const own = state.persistence.durableIndex;',
    replacement: 'const own = lastIndex(state.log);',
    caughtBy: ['S15'],
    quickSeed: 3,
    by: ['storm', 'explore:replication'],
  }),
  mutant('M26', 'b', 'applies a write completion to entries that were since overwritten', {
    file: PERSISTENCE,
    anchor: `  const { inFlight } = persistence;
  if (inFlight !== undefined) inFlight.claimIndex = minIndex(inFlight.claimIndex, kept);
`,
    replacement: '',
    moreEdits: [
      {
        file: INVARIANTS,
        anchor: 'assert(durableIndex <= writtenIndex,',
        replacement: 'assert(writtenIndex >= 0,',
      },
      {
        file: INVARIANTS,
        anchor: 'durableIndex === writtenIndex,',
        replacement: 'durableIndex >= writtenIndex,',
      },
      {
        file: INVARIANTS,
        anchor: 'assert(inFlight.claimIndex === writtenIndex,',
        replacement: 'assert(inFlight.claimIndex >= writtenIndex,',
      },
    ],
    caughtBy: ['S7', 'S15', 'S18'],
  }),
  mutant('P05', 'b', 'truncates one entry too many on disk and rewrites it', {
    file: PERSISTENCE,
    anchor: 'const written = persistence.writtenIndex;',
    replacement: `const lower = persistence.diskLastIndex > persistence.writtenIndex ? 1 : 0;
  const written = Math.max(0, persistence.writtenIndex - lower) as LogIndex;`,
    caughtBy: ['S9'],
  }),
  mutant('P06', 'a', 'removes entries of its own log when it begins to lead', {
    file: 'packages/raft/src/proposal.ts',
    anchor: 'const role = becomeLeader(state);',
    replacement: `const last = lastIndex(state.log);
  if (last > state.commitIndex && state.log.entries.length > 0) {
    state.log.entries.pop();
    state.log.bytesThrough.pop();
    const { persistence } = state;
    persistence.durableIndex = Math.min(persistence.durableIndex, last - 1) as LogIndex;
    persistence.writtenIndex = Math.min(persistence.writtenIndex, last - 1) as LogIndex;
  }
  const role = becomeLeader(state);`,
    caughtBy: ['S8', 'S9', 'S12'],
  }),
  mutant('P07', 'a', 'treats any acknowledgement as covering its whole log', {
    file: REPLICATION,
    anchor: 'const { matchIndex } = message;',
    replacement: 'const matchIndex = lastIndex(state.log);',
    caughtBy: ['S15', 'S18'],
    by: ['storm', 'explore:replication'],
  }),
  mutant('P08', 'a', 'applies the last entry twice', {
    file: COMMIT,
    anchor: 'return sliceEntries(state.log, from, through);',
    replacement: `const entries = sliceEntries(state.log, from, through);
  return [...entries, ...entries.slice(-1)];`,
    caughtBy: ['S5'],
  }),
  mutant('P19', 'b', 'never updates its catch-up target, so it cannot detect lag', {
    file: 'packages/raft/src/up-to-date.ts',
    anchor: `    leader.goalIndex = maxIndex(leader.goalIndex, commitIndex);
    leader.goalMs = state.nowMs;
`,
    replacement: '',
    caughtBy: ['L9'],
    faults: [],
    world: { nodeCount: 3, clientCount: 8 },
  }),
  mutant('P92', 'a', 'keeps a fully acknowledged append in its window', {
    file: 'packages/raft/src/inflight.ts',
    anchor: '(inflight.lastIndexes[inflight.head] as LogIndex) > matchIndex',
    replacement: '(inflight.lastIndexes[inflight.head] as LogIndex) >= matchIndex',
    caughtBy: ['S32'],
  }),
];

/** Bugs in snapshots and log compaction. */
export const SNAPSHOT_BUGS: readonly Mutant[] = [
  mutant('M30', 'b', 'installs a snapshot over a longer log that agrees with it', {
    file: SNAPSHOT,
    anchor: 'if (index > state.commitIndex) return own === term;',
    replacement: 'if (index > state.commitIndex) return false;',
    moreEdits: [
      {
        file: 'packages/raft/src/invariants.ts',
        anchor: 'assert(role.leader.matchedIndex <= lastIndex(log),',
        replacement: 'assert(role.leader.matchedIndex >= 0,',
      },
    ],
    caughtBy: ['S9'],
    by: ['schedule'],
    directed: { schedule: 'needless-snapshot' },
  }),
  mutant('M31a', 'a', 'stores the current configuration in a snapshot of an earlier index', {
    seenIn: 'canonical/raft#250',
    file: SNAPSHOT,
    anchor: 'const membership = membershipAt(state, index);',
    replacement: 'const { membership } = state;',
    caughtBy: ['S22'],
    by: ['schedule'],
  }),
  mutant('M31b', 'a', 'gives a snapshot the present term, not that of its last entry', {
    file: SNAPSHOT,
    anchor: '    term,\n    clusterTimeMs,\n',
    replacement: '    term: state.hardState.term,\n    clusterTimeMs,\n',
    caughtBy: ['S22'],
    by: ['schedule'],
  }),
  mutant('P122', 'a', 'acknowledges a snapshot before its installation is durable', {
    seenIn: 'vesoft-inc/nebula#795',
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
    caughtBy: ['S7', 'S3'],
    by: ['schedule'],
  }),
  mutant('P123', 'b', 'keeps entries behind an installed snapshot that contradicts them', {
    seenIn: 'hashicorp/raft#697',
    file: PERSISTENCE,
    anchor: '  restartLog(state.log, base);\n',
    replacement: `  const tail = state.log.entries.filter(({ index }) => index > base.index);
  restartLog(state.log, base);
  for (const entry of tail) {
    state.log.entries.push(entry);
    state.log.bytesThrough.push(64 * state.log.entries.length);
  }
`,
    caughtBy: ['S11', 'S14'],
    by: ['schedule'],
  }),
  mutant('P124', 'a', 'does not write the first entry that comes after its log was compacted', {
    file: PERSISTENCE,
    anchor: 'entries: sliceEntries(log, maxIndex(written, log.base.index), last),',
    replacement: `entries: sliceEntries(
      log,
      written === log.base.index && written > 0
        ? nextIndex(written)
        : maxIndex(written, log.base.index),
      last,
    ),`,
    caughtBy: ['S6'],
    by: ['schedule'],
  }),
  mutant('P125', 'a', 'applies entries while its machine is being restored', {
    seenIn: 'databendlabs/openraft@eed681d5',
    file: 'packages/raft/src/commit.ts',
    anchor: '  if (state.installation !== undefined) return [];\n',
    replacement: '',
    caughtBy: ['S13', 'S5'],
    by: ['schedule'],
  }),
];

/** The source text of the last statement in `recover`. Several mutants replace it. */
const OPENED = `return { type: 'opened', content: { incarnation, cluster, hardState, entries } };`;

/** Bugs in fsync, checksums and recovery. */
export const STORAGE_BUGS: readonly Mutant[] = [
  mutant('D01', 'a', 'acknowledges writes that a crash can still lose (fsync off)', {
    file: DISK,
    anchor: '    if (!this.#skipsSync) {',
    replacement: '    if (this.#skipsSync) {',
    caughtBy: ['S3', 'S7', 'S15'],
  }),
  mutant('M27', 'b', 'treats a torn last record as complete', {
    file: RECOVER,
    anchor: OPENED,
    replacement: `const { torn: cut } = image;
  const written = cut?.type === 'log' ? cut.write.entries[0] : undefined;
  const half = (bytes: Uint8Array): Uint8Array => bytes.slice(0, bytes.length >> 1);
  const torn =
    written?.index === entries.length + 1 && written.payload.length > 1
      ? [{ ...written, payload: half(written.payload) }]
      : [];
  const content = { incarnation, cluster, hardState, entries: [...entries, ...torn] };
  return { type: 'opened', content };`,
    caughtBy: ['S11', 'S13', 'I7', 'S14'],
    faults: ['crash', 'torn-write'],
  }),
  mutant('M28', 'b', 'truncates its log at a corrupt record and keeps voting', {
    file: RECOVER,
    anchor: 'if (damagedIndex !== undefined) return damaged(',
    replacement: 'if (damagedIndex === -1) return damaged(',
    moreEdits: [
      {
        file: RECOVER,
        anchor: 'const { incarnation, cluster, hardState, entries } = image;',
        replacement: `const { incarnation, cluster, hardState } = image;
  const end = Math.max(1, damagedIndex ?? Infinity) - 1;
  const entries = image.entries.slice(0, end);`,
      },
    ],
    caughtBy: ['I13'],
    faults: ['corrupt-record'],
  }),
  mutant('D07', 'a', 'starts with a corrupt identity record', {
    file: RECOVER,
    anchor: 'if (damagedIndex !== undefined) return damaged(',
    replacement: 'if (damagedIndex !== undefined && damagedIndex > 0) return damaged(',
    caughtBy: ['I13'],
    quickSeed: 15,
    faults: ['corrupt-record'],
  }),
  mutant('D02', 'a', 'discards an acknowledged last batch as torn', {
    file: RECOVER,
    anchor: OPENED,
    replacement: `const kept = entries.slice(0, -1);
  return { type: 'opened', content: { incarnation, cluster, hardState, entries: kept } };`,
    caughtBy: ['S12', 'S14', 'S15', 'S18', 'S7'],
    quickSeed: 7,
    faults: ['crash'],
  }),
  mutant('D03', 'a', 'finds an empty log after a restart, though its term and vote are there', {
    file: RECOVER,
    anchor: OPENED,
    replacement: `const none = entries.slice(0, 0);
  return { type: 'opened', content: { incarnation, cluster, hardState, entries: none } };`,
    caughtBy: ['S12', 'S14', 'S15', 'S18', 'S7'],
    faults: ['crash-all'],
  }),
  mutant('D04', 'a', 'ignores a failed write', {
    seenIn: 'the fsync errors of PostgreSQL, 2018',
    file: REPLICA,
    anchor: '    if (error !== undefined) {',
    replacement: `    if (error !== undefined && !error.message.startsWith('EIO')) {`,
    caughtBy: ['S3', 'S7', 'S15', 'S16', 'S33'],
    quickSeed: 4,
    faults: ['write-failure'],
  }),
  mutant('D05', 'a', 'treats a write to a full disk as successful', {
    file: REPLICA,
    anchor: '    if (error !== undefined) {',
    replacement: `    if (error !== undefined && !error.message.startsWith('ENOSPC')) {`,
    caughtBy: ['S3', 'S7', 'S15', 'S16', 'S33'],
    quickSeed: 9,
    faults: ['disk-full'],
  }),
];
