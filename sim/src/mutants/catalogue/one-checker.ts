import type { Mutant } from '../bug.js';

/** Bugs that only one checker detects. */
export const ONE_CHECKER_BUGS: readonly Mutant[] = [
  {
    id: 'P09',
    title: 'assumes as a new leader that all followers have the first entry',
    class: 'a',
    edits: [
      {
        file: 'packages/raft/src/progress.ts',
        anchor: '    match: NO_INDEX,',
        replacement: '    match: Math.min(1, next - 1) as LogIndex,',
      },
    ],
    caughtBy: ['S19'],
    by: ['storm'],
    only: 'S19',
  },
  {
    id: 'P16',
    title: 'lets entry timestamps decrease after a leader change',
    class: 'a',
    edits: [
      {
        file: 'packages/raft/src/proposal.ts',
        anchor: 'const clusterTimeMs = Math.max(atMs, lastClusterTimeMs(state));',
        replacement: 'const clusterTimeMs = atMs;',
      },
      {
        file: 'packages/server/src/replica/leadership.ts',
        anchor: 'Math.max(replica.lastClusterTimeMs, this.#machine.clusterTimeMs)',
        replacement: 'Math.max(0, replica.lastClusterTimeMs - 200)',
      },
    ],
    caughtBy: ['S6'],
    by: ['storm'],
    only: 'S6',
  },
  {
    id: 'P17',
    title: 'requests votes in the step in which it steps down',
    class: 'a',
    edits: [
      {
        file: 'packages/raft/src/timers.ts',
        anchor: 'excusedMs)) becomeFollower(state);',
        replacement: `excusedMs)) {
    becomeFollower(state);
    electionTimeout(state);
  }`,
      },
    ],
    caughtBy: ['S33'],
    by: ['storm'],
    faults: ['partition'],
    only: 'S33',
  },
  {
    id: 'P18',
    title: 'sends unlimited appends to a follower that acknowledges none',
    class: 'a',
    edits: [
      {
        file: 'packages/raft/src/progress.ts',
        anchor: `  return (
    inflightCount(inflight) < limits.inflightMessagesMax && inflight.bytes < limits.inflightBytesMax
  );`,
        replacement: '  return inflightCount(inflight) < 1_000 * limits.inflightMessagesMax;',
      },
      {
        file: 'packages/raft/src/invariants.ts',
        anchor: 'inflightCount(inflight) <= state.options.limits.inflightMessagesMax,',
        replacement: 'inflightCount(inflight) >= 0,',
      },
    ],
    caughtBy: ['S32'],
    by: ['storm'],
    faults: ['partition'],
    only: 'S32',
  },
  {
    id: 'P74',
    title: 'reports a rejection as an unknown outcome',
    class: 'a',
    edits: [
      {
        file: 'packages/client/src/calls/outcome.ts',
        anchor: '...(isUnapplied && {',
        replacement: `class: 'indeterminate', ...(isUnapplied && {`,
      },
    ],
    caughtBy: ['C20'],
    by: ['storm'],
    only: 'C20',
  },
  {
    id: 'D06',
    title: 'accepts every token at a resource',
    class: 'a',
    edits: [
      {
        file: 'sim/src/harnesses/workload/resource.ts',
        anchor: 'return token === maximum.token && holder === maximum.holder;',
        replacement: 'return token > 0n || holder === maximum.holder;',
      },
    ],
    caughtBy: ['L3'],
    by: ['storm'],
    faults: ['freeze-client'],
    only: 'L3',
  },
  {
    id: 'P75',
    title: 'reuses the session ids of a previous process',
    class: 'a',
    edits: [
      {
        file: 'packages/client/src/calls/sessions.ts',
        anchor: 'new Session(this.#ports.randomId() as SessionId,',
        replacement: `new Session(
      this.#ports.randomId().replace(/^[^-]*-([^.]*)[.][0-9]+/, '$1') as SessionId,`,
      },
    ],
    caughtBy: ['C20', 'I14', 'linearizability'],
    by: ['storm'],
    faults: ['client-death'],
    needs: 'client-death',
  },
];
