import type { Violation } from '../harnesses/explore/scope.js';
import { exploreScope, SCOPE_NAMES } from '../harnesses/explore/scopes.js';
import type { Detector } from './bug.js';
import { cpuSecondsSince } from './detect-seeds.js';
import type { DetectionRequest, DetectionResult } from './detection.js';

/** The maximum number of states to explore, because a mutant may make the state space infinite. */
const STATES_MAX = 4_000_000;

/**
 * Runs the model checker on one bounded state space (scope) until it finds a counterexample. That
 * counterexample is the shortest, because states are explored breadth-first.
 */
export function detectByScope(
  detector: Detector,
  caughtBy: DetectionRequest['caughtBy'],
): DetectionResult {
  const scope = SCOPE_NAMES.find((name) => detector === `explore:${name}`);
  if (scope === undefined) throw new RangeError(`${detector} names no scope`);
  const startedAt = process.cpuUsage();
  const { states, violations } = exploreScope(scope, 'ci', { statesMax: STATES_MAX });
  const cpuSeconds = cpuSecondsSince(startedAt);
  const [violation] = violations;
  const found = violation !== undefined && caughtBy.includes(violation.invariant);
  return {
    detector,
    found,
    tried: states,
    first: undefined,
    seed: undefined,
    checker: found ? violation.invariant : undefined,
    sentence: violation?.sentence,
    cpuSeconds,
    trace: violation?.trace,
    others: violation === undefined || found ? {} : otherFailure(violation),
  };
}

function otherFailure({ invariant, sentence }: Violation): DetectionResult['others'] {
  return { [invariant]: { times: 1, seed: undefined, sentence } };
}
