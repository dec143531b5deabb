import type { Details, Noticed } from './detect-seeds.js';
import { InvariantViolation } from '@raftd/raft';
import { DIRECTED_SCHEDULES } from '../harnesses/directed/schedules.js';
import { InvariantBroken } from '../checkers/invariants/invariant.js';
import { runPermissions } from '../harnesses/machines/run-permissions.js';
import { converge, Stalled } from '../harnesses/schedule/converge.js';
import { drawBreakage, drawSchedule } from '../harnesses/schedule/draw-schedule.js';
import { retell, runSchedule } from '../harnesses/schedule/run.js';
import type { Schedule } from '../harnesses/schedule/schedule.js';
import type { DetectionRequest } from './orders.js';

/** A healthy quorum must elect a leader within this many timeouts (see the liveness property). */
const TIMEOUTS_MAX = 40;

/** The number of trace lines shown before a failure. */
const STORY_LINES = 30;

/** The number of extra runs that must reproduce a failure. */
const MORE_TIMES = 2;

function lookCloser(seed: number, sentence: string, orders: DetectionRequest): Details {
  let isRepeatable = true;
  for (let time = 0; time < MORE_TIMES; time += 1) {
    isRepeatable &&= trySchedule(seed, orders)?.sentence === sentence;
  }
  if (orders.by.includes('permissions')) return { isRepeatable };
  const { lines } = retell(scheduleOf(seed, orders));
  return { isRepeatable, trace: [`last events of seed ${seed}:`, ...lines.slice(-STORY_LINES)] };
}

/**
 * Runs one schedule of bare cores or of permission changes. Checks liveness only for liveness bugs,
 * because it doubles the run time.
 */
export function trySchedule(seed: number, orders: DetectionRequest): Noticed | undefined {
  const { caughtBy, except } = orders;
  try {
    if (orders.by.includes('permissions')) return void runPermissions(seed);
    const schedule = scheduleOf(seed, orders);
    const world = runSchedule(schedule, except === undefined ? {} : { except });
    if (caughtBy.includes(LIVENESS)) {
      converge(world, { broken: drawBreakage(schedule), timeoutsMax: TIMEOUTS_MAX });
    }
    return undefined;
  } catch (thrown) {
    const sentence = thrown instanceof Error ? thrown.message : String(thrown);
    return {
      checker: checkerOf(thrown),
      sentence,
      lookCloser: () => lookCloser(seed, sentence, orders),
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
