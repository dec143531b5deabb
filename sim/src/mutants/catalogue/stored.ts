import { mutant, type Mutant } from '../bug.js';

/** Bugs in the code that reads the log and the event history from disk. */
export const STORED_BUGS: readonly Mutant[] = [
  mutant('P401', 'a', 'sends nothing to a follower that needs entries from disk', {
    file: 'packages/raft/src/replication.ts',
    anchor: 'if (progress.next <= lastUnloaded(log)) sendUnloaded(state, progress);',
    replacement: '',
    caughtBy: ['liveness'],
    faults: ['crash', 'partition'],
  }),
  mutant('P402', 'a', 'forgets the configuration entries that it left on disk', {
    file: 'packages/raft/src/raft.ts',
    anchor: 'adoptConfigurations(state, loaded.unloaded?.selected ?? []);',
    replacement: '',
    caughtBy: ['S20'],
    quickSeed: 3,
    faults: ['crash', 'member-change'],
  }),
  mutant('P403', 'a', 'leaves out the last revision of each block of history', {
    file: 'packages/server/src/history/history.ts',
    anchor: 'return span.changes.filter((one) => one.revision >= revision);',
    replacement: `return span.changes
        .filter((one) => one.revision >= revision)
        .map((one) => (one === span.changes.at(-1) ? { ...one, events: [] } : one));`,
    caughtBy: ['L9'],
    directed: { storm: 'short-event-window' },
  }),
  mutant('P404', 'b', 'answers a past read with the scan of other keys', {
    file: 'packages/server/src/history/past-reads.ts',
    anchor: 'asked.every(isCovered)',
    replacement: 'ranges.every(isCovered)',
    caughtBy: ['I12'],
    quickSeed: 148,
    world: { features: true },
  }),
];
