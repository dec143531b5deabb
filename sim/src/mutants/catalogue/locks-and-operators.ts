import type { Mutant } from '../bug.js';

const GRANTS = 'packages/coordinator/src/elections/grants.ts';
const INTERVENTIONS = 'packages/coordinator/src/elections/interventions.ts';
const LOCK = 'packages/client/src/elections/lock.ts';
const PROGRESS = 'packages/client/src/elections/progress.ts';
const RECLAIM = 'packages/coordinator/src/elections/reclaim.ts';
const SEMAPHORE = 'packages/client/src/elections/semaphore.ts';

/**
 * Bugs in shared locks, operator commands, job checkpoints and the `reclaim` command. A holder that
 * stopped its work because its renewals went unanswered sends `reclaim` to get a new leadership.
 */
export const LOCK_BUGS: readonly Mutant[] = [
  {
    id: 'P140',
    title: 'grants one permit more than the limit',
    class: 'a',
    edits: [
      {
        file: GRANTS,
        anchor: 'settings.permits > 0 && grants.size >= settings.permits;',
        replacement: 'settings.permits > 0 && grants.size > settings.permits;',
      },
    ],
    caughtBy: ['L2'],
    by: ['storm'],
  },
  {
    id: 'P141',
    title: 'grants an exclusive lock beside shared holders',
    class: 'a',
    edits: [
      {
        file: GRANTS,
        anchor: 'return shared && oldest.leader.shared && !isFull;',
        replacement: 'return (shared || grants.size > 0) && oldest.leader.shared && !isFull;',
      },
    ],
    caughtBy: ['L2'],
    by: ['storm'],
  },
  {
    id: 'P142',
    title: 'lets shared requests overtake a waiting exclusive request',
    class: 'a',
    edits: [
      {
        file: GRANTS,
        anchor: 'if (!hasRoomFor(election, candidate)) break;',
        replacement: 'if (!hasRoomFor(election, candidate)) continue;',
      },
    ],
    caughtBy: ['C5'],
    by: ['storm'],
  },
  {
    id: 'P143',
    title: 'requests a permit without setting the permit count',
    class: 'a',
    edits: [
      {
        file: SEMAPHORE,
        anchor: 'if (permits === undefined) return waitMs;',
        replacement: 'if (permits === undefined || permits > 0) return waitMs;',
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
  },
  {
    id: 'P144',
    title: 'requests an exclusive lock as shared',
    class: 'a',
    edits: [
      {
        file: LOCK,
        anchor: 'return { ...rest, candidate: candidate ??',
        replacement: 'return { ...rest, shared: true, candidate: candidate ??',
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
  },
  {
    id: 'P145',
    title: 'grants an election that is paused',
    class: 'a',
    edits: [
      {
        file: GRANTS,
        anchor: 'election.pause !== undefined || election.delayedSinceMs !== undefined;',
        replacement: 'election.delayedSinceMs !== undefined;',
      },
    ],
    caughtBy: ['C5'],
    by: ['storm'],
  },
  {
    id: 'P146',
    title: 'ends a lock delay early',
    class: 'a',
    edits: [
      {
        file: GRANTS,
        anchor:
          'if (sinceMs === undefined || entry.timeMs < sinceMs + settings.lockDelayMs) return;',
        replacement: 'if (sinceMs === undefined || settings.lockDelayMs === 0) return;',
      },
    ],
    caughtBy: ['C5'],
    by: ['storm'],
  },
  {
    id: 'P147',
    title: 'does not wait for an evicted holder to stop',
    class: 'a',
    edits: [
      {
        file: INTERVENTIONS,
        anchor: 'if (leftMs > 0 && !now) {',
        replacement: 'if (leftMs > 3_600_000 && !now) {',
      },
    ],
    caughtBy: ['L4', 'L10'],
    by: ['storm'],
  },
  {
    id: 'P148',
    title: 'evicts the current holder instead of the named one',
    class: 'b',
    edits: [
      {
        file: INTERVENTIONS,
        anchor: 'const grant = grantOf(state, name, expectToken);\n',
        replacement: `const known = grantOf(state, name, expectToken);
  const [oldest] = election?.grants.values() ?? [];
  const grant = known ?? oldest;
`,
      },
    ],
    caughtBy: ['C26'],
    by: ['storm'],
  },
  {
    id: 'P149',
    title: 'transfers to the next candidate instead of the named one',
    class: 'a',
    edits: [
      {
        file: INTERVENTIONS,
        anchor: 'new Map([[chosen.campaignId, first], ...others]);',
        replacement: 'new Map([...others, [chosen.campaignId, first]]);',
      },
    ],
    caughtBy: ['C5'],
    by: ['storm'],
  },
  {
    id: 'P150',
    title: 'lets a former leader reclaim the grant of another client',
    class: 'a',
    edits: [
      {
        file: RECLAIM,
        anchor: 'const grant = activeGrant(state, name, token);',
        replacement: 'const [grant] = election?.grants.values() ?? [];',
      },
      {
        file: RECLAIM,
        anchor: 'grant === undefined || owner !== session) {',
        replacement: 'grant === undefined || owner === undefined) {',
      },
    ],
    caughtBy: ['L13'],
    by: ['storm'],
    faults: ['freeze-client'],
    world: { stormMs: 40_000 },
  },
  {
    id: 'P152',
    title: 'writes a checkpoint over one that it has not read',
    class: 'a',
    edits: [
      {
        file: PROGRESS,
        anchor: "compare: [{ key, target: 'mod-revision', operator: '=', operand }],",
        replacement: 'compare: [],',
      },
    ],
    caughtBy: ['L12'],
    by: ['storm'],
  },
  {
    id: 'P153',
    title: 'reports an in-flight checkpoint as not written when leadership is lost',
    class: 'b',
    edits: [
      {
        file: PROGRESS,
        anchor: 'throw wasOver || error !== signal.reason ? error : lostInFlight(election, error);',
        replacement: 'throw wasOver ? lostInFlight(election, error) : error;',
      },
    ],
    caughtBy: ['I14'],
    by: ['storm'],
  },
];
