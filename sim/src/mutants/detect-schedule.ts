import type { DetectionDetails, Detection } from './detect-seeds.js';
import { InvariantViolation } from '@raftd/raft';
import { DIRECTED_SCHEDULES } from '../harnesses/directed/schedules.js';
import { InvariantBroken } from '../checkers/invariants/invariant.js';
import { runPermissions } from '../harnesses/machines/run-permissions.js';
import { converge, Stalled } from '../harnesses/schedule/converge.js';
import { drawPermanentFaults, drawSchedule } from '../harnesses/schedule/draw-schedule.js';
import { traceSchedule, runSchedule } from '../harnesses/schedule/run.js';
import type { Schedule } from '../harnesses/schedule/schedule.js';
import type { DetectionRequest } from './detection.js';

/** A healthy quorum must elect a leader within this many timeouts (see the liveness property). */
const TIMEOUTS_MAX = 40;

/** The number of trace lines shown before a failure. */
const STORY_LINES = 30;

/** The number of extra runs that must reproduce a failure. */
const MORE_TIMES = 2;

function collectDetails(
  seed: number,
  sentence: string,
  request: DetectionRequest,
): DetectionDetails {
  let isRepeatable = true;
  for (let time = 0; time < MORE_TIMES; time += 1) {
    isRepeatable &&= trySchedule(seed, request)?.sentence === sentence;
  }
  if (request.by.includes('permissions')) return { isRepeatable };
  const { lines } = traceSchedule(scheduleOf(seed, request));
  return { isRepeatable, trace: [`last events of seed ${seed}:`, ...lines.slice(-STORY_LINES)] };
}

/**
 * Runs one schedule of Raft nodes without servers, or of permission changes. Checks liveness only
 * for liveness bugs, because that doubles the run time.
 */
export function trySchedule(seed: number, request: DetectionRequest): Detection | undefined {
  const { caughtBy, except } = request;
  try {
    if (request.by.includes('permissions')) return void runPermissions(seed);
    const schedule = scheduleOf(seed, request);
    const world = runSchedule(schedule, except === undefined ? {} : { except });
    if (caughtBy.includes(LIVENESS)) {
      converge(world, { broken: drawPermanentFaults(schedule), timeoutsMax: TIMEOUTS_MAX });
    }
    return undefined;
  } catch (thrown) {
    const sentence = thrown instanceof Error ? thrown.message : String(thrown);
    return {
      checker: checkerOf(thrown),
      sentence,
      collectDetails: () => collectDetails(seed, sentence, request),
    };
  }
}

function scheduleOf(seed: number, { directed }: DetectionRequest): Schedule {
  const name = directed?.schedule;
  return name === undefined ? drawSchedule(seed) : DIRECTED_SCHEDULES[name](seed);
}

const LIVENESS = 'liveness';

function checkerOf(thrown: unknown): string {
  if (thrown instanceof InvariantBroken) return thrown.invariant;
  if (thrown instanceof Stalled) return LIVENESS;
  return thrown instanceof InvariantViolation ? 'assertion' : 'crash';
}
