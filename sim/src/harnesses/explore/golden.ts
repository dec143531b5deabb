import type { Exploration } from './scope.js';
import type { ScopeName } from './scopes.js';

/**
 * The counts that the model checker is expected to report for one bounded state space (scope). They
 * change only if the code's behavior or the bounds change.
 */
export interface Golden {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
}

/** The expected counts at the `ci` size. A commit that changes one must say why. */
const GOLDEN: Partial<Record<ScopeName, Golden>> = {
  elections: { states: 347_320, transitions: 1_490_959, depth: 24 },
  prevote: { states: 936_374, transitions: 6_565_362, depth: 29 },
  replication: { states: 2_950_875, transitions: 8_125_295, depth: 29 },
  membership: { states: 2_340_068, transitions: 7_275_840, depth: 35 },
  snapshot: { states: 664_679, transitions: 1_865_711, depth: 26 },
  lease: { states: 1_568_780, transitions: 4_681_767, depth: 30 },
};

/** Returns undefined if the scope has no expected counts yet. */
export function goldenOf(name: ScopeName): Golden | undefined {
  return GOLDEN[name];
}

/** Describes how the counts differ from the expected ones. Returns undefined if they match. */
export function unlikeGolden(
  { scope, states, transitions, depth }: Exploration,
  golden: Golden,
): string | undefined {
  const isAlike =
    states === golden.states && transitions === golden.transitions && depth === golden.depth;
  if (isAlike) return undefined;
  const found = `${states} states, ${transitions} transitions, depth ${depth}`;
  const known = `${golden.states}, ${golden.transitions} and ${golden.depth}`;
  return `${scope} has ${found}; expected ${known}`;
}
