import type { Mutant } from '../bug.js';

/**
 * Bugs in how the state machine tracks each election's leader and each resource's fencing token.
 */
export const RECORD_BUGS: readonly Mutant[] = [
  {
    id: 'P82',
    title: 'rebinds a resource to another election with a newer token',
    class: 'b',
    edits: [
      {
        file: 'packages/coordinator/src/elections/fences.ts',
        anchor: 'if (fence !== undefined && fence.election !== election) {',
        replacement:
          'if (fence !== undefined && fence.election !== election && token < fence.token) {',
      },
    ],
    caughtBy: ['C3'],
    by: ['storm'],
  },
  {
    id: 'P83',
    title: 'sends the record of a leader without its metadata',
    class: 'a',
    edits: [
      {
        file: 'packages/protocol/src/records/records.ts',
        anchor: '    leader.metadata,\n',
        replacement: '    leader.metadata.subarray(0, 0),\n',
      },
    ],
    caughtBy: ['I12'],
    by: ['storm'],
  },
];
