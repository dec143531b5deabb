import { exploreScope, SCOPE_NAMES } from '../harnesses/explore/index.js';
import type { Exploration } from '../harnesses/explore/scope.js';
import type { StormEngine } from '../harnesses/replay/engine.js';
import { planStorm, runStorm } from '../harnesses/storm/index.js';

/** The maximum number of states to explore, because a mutant may make the state space infinite. */
const STATES_MAX = 4_000_000;

export const STORMS: StormEngine = { plan: planStorm, run: runStorm };

/** Searches a scope at its default size. */
export function searchOf(scope: string): Exploration {
  const name = SCOPE_NAMES.find((known) => known === scope);
  if (name === undefined) throw new RangeError(`no scope is called ${scope}`);
  return exploreScope(name, 'ci', { statesMax: STATES_MAX });
}
