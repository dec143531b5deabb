import type { Mutant } from '../bug.js';

/** Bugs in nodes that relay a client's connection to the leader. */
export const RELAY_BUGS: readonly Mutant[] = [
  {
    id: 'P200',
    title: 'answers status requests in a relay, so that a grace counts replies from a follower',
    class: 'a',
    edits: [
      {
        file: 'packages/server/src/server.ts',
        anchor: 'if (relay !== undefined) relay.forward(requests);',
        replacement: `const isPing = requests.every(({ type }) => type === 'status');
        if (relay !== undefined && !isPing) relay.forward(requests);`,
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
    directed: { storm: 'isolated-relay' },
  },
];
