import type { Mutant } from '../bug.js';

const LEADERSHIP = 'packages/server/src/replica/leadership.ts';
const REQUESTS = 'packages/server/src/requests/requests.ts';
const SESSIONS = 'packages/coordinator/src/leases/sessions.ts';
const ENDPOINTS = 'packages/client/src/calls/endpoints.ts';
const GRANT = 'packages/client/src/elections/grant.ts';

/** Bugs that the simulator misses. Each comment says why, and which unit test catches the bug. */
export const UNDETECTED_BUGS: readonly Mutant[] = [
  // Leases last longer across a leader change, which is safe, and no checker limits that time.
  // Caught by packages/server/test/leadership.test.ts.
  {
    id: 'P47',
    title: 'logs no time while leases live, so that a change of leader adds what had passed',
    class: 'a',
    edits: [
      {
        file: LEADERSHIP,
        anchor: 'else if (nowMs - this.#proposedAtMs >= TIME_ENTRY_EVERY_MS &&',
        replacement: 'else if (nowMs - this.#proposedAtMs >= 240 * TIME_ENTRY_EVERY_MS &&',
      },
    ],
    caughtBy: ['L11', 'L7'],
    by: ['storm'],
  },
  // To a client this looks like a lost reply, so it only adds a delay.
  // Caught by packages/server/test/requests.test.ts.
  {
    id: 'P49',
    title: 'forgets the commands that it held while it began to lead',
    class: 'b',
    edits: [
      {
        file: REQUESTS,
        anchor: 'this.#takeHeld()) this.#propose(connection, request);',
        replacement: 'this.#takeHeld()) void [connection, request];',
      },
    ],
    caughtBy: ['liveness'],
    by: ['storm'],
  },
  // The client must learn of its grant, miss the event that ends it, and still get the reply to
  // an older renewal. Storm commands cut whole connections and cannot drop a single frame.
  // Caught by packages/client/test/leadership.test.ts.
  {
    id: 'P73',
    title: 'hears nothing from a renewal that was built before its grant was known',
    seenIn: 'this client, until the simulator found it',
    class: 'b',
    edits: [
      {
        file: GRANT,
        anchor: 'if (isGone || mine?.ending === true)',
        replacement: 'if (isGone || (mine?.ending === true && attempt > this.#knownAtAttempt))',
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
  },
  // A duplicate must arrive after its session has closed. A connection keeps the order, and
  // simulated clients close only after all replies.
  // Caught by packages/coordinator/test/sessions.test.ts.
  {
    id: 'P84',
    title: 'forgets a session that is closed, so that a late duplicate opens it again',
    class: 'c',
    edits: [
      {
        file: SESSIONS,
        anchor: `  const draft = state.sessions.edit(session);
  draft.closed = true;
  draft.replies.clear();
  state.sessions.addBytes(session, -session.bytes);
  state.deadlines.sessions.set(session, endsAtMs(session, settings));`,
        replacement: `  state.sessions.delete(stamp.session);
  state.deadlines.sessions.clear(session);`,
      },
    ],
    caughtBy: ['I14'],
    by: ['storm'],
  },
  // It costs one extra redirect and never changes a result.
  // Caught by packages/client/test/endpoints.test.ts.
  {
    id: 'P85',
    title: 'believes hints of a leader whose term is over',
    class: 'b',
    edits: [
      {
        file: ENDPOINTS,
        anchor: 'if (known !== undefined && hint.term < known.term) return false;',
        replacement: '',
      },
    ],
    caughtBy: ['liveness'],
    by: ['storm'],
  },
];
