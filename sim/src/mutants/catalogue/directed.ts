import type { Mutant } from '../bug.js';

const ROLES = 'packages/raft/src/roles.ts';
const TERM_GATE = 'packages/raft/src/term-gate.ts';
const REPLICATION = 'packages/raft/src/replication.ts';
const WINDOW = 'packages/server/src/watches/event-window.ts';
const WATCHES = 'packages/server/src/watches/watches.ts';
const CLIENT_REQUESTS = 'packages/client/src/calls/requests.ts';

/**
 * Bugs that random runs almost never trigger. Each entry names a scripted scenario that triggers
 * its bug.
 */
export const DIRECTED_BUGS: readonly Mutant[] = [
  {
    id: 'M20',
    title: 'accepts acknowledgements from an earlier term',
    class: 'a',
    edits: [
      {
        file: TERM_GATE,
        anchor: 'if (message.term < term) {',
        replacement: `if (message.term < term && message.type === 'append-accepted') return true;
  if (message.term < term) {`,
      },
      {
        file: REPLICATION,
        anchor: 'assert(matchIndex <= lastIndex(state.log),',
        replacement: 'assert(matchIndex >= 0,',
      },
    ],
    caughtBy: ['S18', 'S15'],
    by: ['schedule'],
    directed: { schedule: 'late-acknowledgement' },
  },
  {
    id: 'M38',
    title: 'never picks a new random election timeout',
    class: 'a',
    edits: [
      {
        file: ROLES,
        anchor: 'return electionTimeoutMs * (1 + random());',
        replacement: 'return electionTimeoutMs * (random() > 1 ? 2 : 1.5);',
      },
    ],
    caughtBy: ['liveness'],
    by: ['schedule'],
    directed: { schedule: 'equal-timing' },
  },
  {
    id: 'P62',
    title: 'counts the lease from the last attempt of its grant, not from the first',
    class: 'a',
    edits: [
      {
        file: CLIENT_REQUESTS,
        anchor: '    call.at = connection;\n    call.uncertainAttempts += 1;',
        replacement: `    call.firstSentAt &&= this.#ports.time.now();
    call.at = connection;
    call.uncertainAttempts += 1;`,
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
    directed: { storm: 'resent-lease-grant' },
  },
  {
    id: 'P51',
    title: 'reports one more revision of watch history than it retains',
    class: 'a',
    edits: [
      {
        file: WINDOW,
        anchor: 'this.#lowestRevision = first.revision + 1;',
        replacement: 'this.#lowestRevision = first.revision;',
      },
    ],
    caughtBy: ['L9'],
    by: ['storm'],
    directed: { storm: 'short-event-window' },
  },
  {
    id: 'P86',
    title: 'skips compacted events that a watch has not received',
    class: 'a',
    edits: [
      {
        file: WATCHES,
        anchor: `      this.#end(watch, this.#compacted());
      return false;
    }
    const stop =`,
        replacement: `      position = this.#window.firstPosition;
    }
    const stop =`,
      },
    ],
    caughtBy: ['L9'],
    by: ['storm'],
    directed: { storm: 'short-event-window' },
  },
];
