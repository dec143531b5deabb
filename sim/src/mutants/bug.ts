import type { DirectedSchedule } from '../harnesses/directed/schedules.js';
import type { DirectedStorm } from '../harnesses/directed/storms.js';
import type { FaultKind } from '../harnesses/storm/plan.js';
import type { PlanOptions } from '../harnesses/storm/planner/draw-profile.js';

/**
 * How hard a deliberate bug (mutant) is to detect, from `a` (easiest) to `c`. The simulator must
 * detect the bug within the number of seeds that `SEED_BUDGET` gives for its class.
 */
export type BugClass = 'a' | 'b' | 'c';

/** The number of seeds within which a mutant of each class must be detected. */
export const SEED_BUDGET: Readonly<Record<BugClass, number>> = { a: 100, b: 2_000, c: 20_000 };

/** A text replacement in a source file. */
export interface Edit {
  /** The path from the repository root, such as `packages/raft/src/commit.ts`. */
  readonly file: string;
  /** The text to replace. It must occur exactly once in the file. */
  readonly anchor: string;
  readonly replacement: string;
}

/** The harness that detects a mutant. `explore` searches one scope; the others try seeds. */
export type Detector = 'storm' | 'schedule' | 'permissions' | `explore:${string}`;

/** Cluster sizes and storm duration. To save time, `features` is false unless a mutant sets it. */
export type MutantPlanOptions = Pick<
  PlanOptions,
  'stormMs' | 'nodeCount' | 'clientCount' | 'features'
>;

/** A realistic bug that is planted at load time to test the checkers. */
export interface Mutant {
  readonly id: string;
  /** A description of the bug that completes the sentence "the code …". */
  readonly title: string;
  /** Reports of the same bug in other systems. */
  readonly seenIn?: string;
  readonly class: BugClass;
  readonly edits: readonly Edit[];
  /** One of these checkers must fail. A crash, a timeout or another checker does not count. */
  readonly caughtBy: readonly string[];
  /** The harnesses to run. Each of them must detect the mutant. Default: storms. */
  readonly by: readonly Detector[];
  /**
   * Where `planted --once` starts its search, to skip seeds that miss the mutant. If this seed
   * stops detecting it, the search only takes longer. Default: 1.
   */
  readonly quickSeed?: number;
  /** A fixed scenario to run instead of random ones. The seed only varies its timing. */
  readonly directed?: { readonly storm?: DirectedStorm; readonly schedule?: DirectedSchedule };
  /** The only fault kinds in the mutant's storms. Default: chosen by the seed. */
  readonly faults?: readonly FaultKind[];
  /** Other fixed settings of the mutant's storms, such as the number of nodes. */
  readonly world?: MutantPlanOptions;
}

/** A mutant's first edit, any further edits, and how to detect it. */
interface Details extends Edit, Omit<Mutant, 'id' | 'class' | 'title' | 'edits' | 'by'> {
  readonly moreEdits?: readonly Edit[];
  readonly by?: Mutant['by'];
}

/** Creates a catalogue entry. */
export function mutant(id: string, bugClass: BugClass, title: string, details: Details): Mutant {
  const { file, anchor, replacement, moreEdits = [], by = ['storm'], ...rest } = details;
  const edits = [{ file, anchor, replacement }, ...moreEdits];
  return { id, class: bugClass, title, edits, by, ...rest };
}
