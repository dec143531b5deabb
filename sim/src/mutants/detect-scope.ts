import type { Exploration, Violation } from '../harnesses/explore/scope.js';
import type { Detector } from './bug.js';
import type { DetectionRequest, DetectionResult } from './orders.js';
import { isCatch } from './orders.js';

/**
 * Runs the model checker on one bounded state space (scope) until it finds a counterexample. That
 * counterexample is the shortest, because states are explored breadth-first.
 */
export function detectByScope(
  hunt: Detector,
  search: () => Exploration,
  caughtBy: DetectionRequest['caughtBy'],
): DetectionResult {
  const startedAt = process.cpuUsage();
  const { states, violations } = search();
  const used = process.cpuUsage(startedAt);
  const [violation] = violations;
  const found = violation !== undefined && isCatch(caughtBy, violation.invariant);
  return {
    hunt,
    found,
    tried: states,
    first: undefined,
    seed: undefined,
    checker: found ? violation.invariant : undefined,
    sentence: violation?.sentence,
    cpuSeconds: (used.user + used.system) / 1e6,
    trace: violation?.trace,
    others: violation === undefined || found ? {} : otherCatch(violation),
  };
}

function otherCatch({ invariant, sentence }: Violation): DetectionResult['others'] {
  return { [invariant]: { times: 1, seed: undefined, sentence } };
}
