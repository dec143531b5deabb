import { electionBounds } from '../harnesses/explore/elections.js';
import { preVoteBounds } from '../harnesses/explore/prevote.js';
import { replicationBounds } from '../harnesses/explore/replication.js';

/**
 * Matches the routine steps of a counterexample: message deliveries, write completions, request
 * handling and the passing of time. `CounterexampleLength.decisions` excludes them, because a
 * randomized simulation derives such steps from its seed instead of listing them in its plan.
 */
const COURSE: readonly RegExp[] = [
  /^\S+ receives /,
  /^\S+: the write completes$/,
  /^time passes: /,
  /^the reply to .+ arrives$/,
  / is notified of its grant$/,
  / asks for a lease$/,
  / sends renewal \d+$/,
  / resigns$/,
  /^applied: /,
  /^the write of \S+ with \S+: /,
  /^the leader decides /,
  /^then the code threw: /,
];

/** The length of a counterexample that `explore` found. */
export interface CounterexampleLength {
  /** The total number of steps. */
  readonly steps: number;
  /**
   * The injected events: elections, proposals, crashes, silences, requests and duplicates. They
   * correspond to the commands of a storm plan.
   */
  readonly decisions: number;
}

/** Whether the step only selects one of the scope's variants. */
function isWorld(step: string): boolean {
  return WORLDS.has(step) || /^variant \d+$/.test(step);
}

const WORLDS: ReadonlySet<string> = new Set(
  [electionBounds('ci'), preVoteBounds('ci'), replicationBounds('ci')]
    .flat()
    .map(({ name }) => name),
);

export function lengthOf(trace: readonly string[]): CounterexampleLength {
  const steps = trace.filter((step) => !isWorld(step));
  const decisions = steps.filter((step) => !COURSE.some((course) => course.test(step)));
  return { steps: steps.length, decisions: decisions.length };
}
