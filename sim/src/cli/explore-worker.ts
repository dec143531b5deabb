import type { Exploration } from '../harnesses/explore/scope.js';
import { exploreScope, type ScopeName } from '../harnesses/explore/scopes.js';

export interface ExploreJob {
  readonly scope: ScopeName;
  readonly size: 'ci' | 'large';
}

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
