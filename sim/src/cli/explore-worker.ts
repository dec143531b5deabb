import type { Exploration } from '../harnesses/explore/scope.js';
import { exploreScope, type ScopeName } from '../harnesses/explore/scopes.js';

export interface ExploreJob {
  readonly scope: ScopeName;
  /** The search bounds: `large` with `--large`, and `ci` otherwise. */
  readonly size: 'ci' | 'large';
}

/** The result of searching one scope, and how long the search took. */
export interface Explored {
  readonly exploration: Exploration;
  readonly wallMs: number;
}

/** Runs the model checker on one bounded state space (scope), in a worker thread. */
export function work({ scope, size }: ExploreJob): Explored {
  const startedMs = performance.now();
  const exploration = exploreScope(scope, size);
  return { exploration, wallMs: performance.now() - startedMs };
}
