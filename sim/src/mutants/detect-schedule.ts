import { InvariantViolation } from '@raftd/raft';
import { DIRECTED_SCHEDULES } from '../harnesses/directed/schedules.js';
import { InvariantBroken } from '../checkers/invariants/invariant.js';
import { runPermissions } from '../harnesses/machines/run-permissions.js';
import { converge, Stalled } from '../harnesses/schedule/converge.js';
import { drawBreakage } from '../harnesses/schedule/draw-breakage.js';
import { drawSchedule } from '../harnesses/schedule/draw-schedule.js';
import { retell, runSchedule } from '../harnesses/schedule/run.js';
import type { Schedule } from '../harnesses/schedule/schedule.js';
import type { DetectionRequest, DetectionResult, OtherCatch, SeedRange } from './orders.js';
import { isCatch } from './orders.js';

/** The checker that failed, and its message. */
interface Noticed {
  readonly checker: string;
  readonly sentence: string;
}

/** A healthy quorum must elect a leader within this many timeouts (liveness.property.test.ts). */
const TIMEOUTS_MAX = 40;

/** The number of trace lines shown before a failure. */
const STORY_LINES = 30;

/** The number of extra runs that must reproduce a failure. */
const MORE_TIMES = 2;

/** Runs schedules of bare cores or of permission changes until the mutant is detected. */
export function detectBySchedule(
  orders: DetectionRequest,
  range: SeedRange,
  onSeed: () => void,
): DetectionResult {
  const startedAt = process.cpuUsage();
  const others: Record<string, OtherCatch> = {};
  let found: (Noticed & { readonly seed: number }) | undefined;
  let tried = 0;
  while (found === undefined && tried < range.count) {
    const seed = range.first + tried;
    const noticed = noticedIn(seed, orders);
    tried += 1;
    onSeed();
    if (noticed === undefined) continue;
    const { checker, sentence } = noticed;
    if (isCatch(orders.caughtBy, checker)) found = { ...noticed, seed };
    else {
      const known = others[checker] ?? { seed, sentence, times: 0 };
      others[checker] = { ...known, times: known.times + 1 };
    }
  }
  const used = process.cpuUsage(startedAt);
  return {
    hunt: orders.by[0] ?? 'schedule',
    found: found !== undefined,
    tried,
    first: range.first,
    seed: found?.seed,
    checker: found?.checker,
    sentence: found?.sentence,
    cpuSeconds: (used.user + used.system) / 1e6,
    others,
    ...(found === undefined || orders.once === true ? {} : lookCloser(found, orders)),
  };
}

function lookCloser(
  { seed, sentence }: Noticed & { readonly seed: number },
  orders: DetectionRequest,
): Pick<DetectionResult, 'isRepeatable' | 'trace'> {
  let isRepeatable = true;
  for (let time = 0; time < MORE_TIMES; time += 1) {
    isRepeatable &&= noticedIn(seed, orders)?.sentence === sentence;
  }
  if (orders.by.includes('permissions')) return { isRepeatable };
  const { lines } = retell(scheduleOf(seed, orders));
  return { isRepeatable, trace: [`last events of seed ${seed}:`, ...lines.slice(-STORY_LINES)] };
}

/** Checks liveness only for liveness bugs, because it doubles the run time. */
function noticedIn(seed: number, orders: DetectionRequest): Noticed | undefined {
  const { caughtBy, except } = orders;
  try {
    if (orders.by.includes('permissions')) return void runPermissions(seed);
    const schedule = scheduleOf(seed, orders);
    const world = runSchedule(schedule, except === undefined ? {} : { except });
    if (isCatch(caughtBy, LIVENESS)) {
      converge(world, { broken: drawBreakage(schedule), timeoutsMax: TIMEOUTS_MAX });
    }
    return undefined;
  } catch (thrown) {
    const sentence = thrown instanceof Error ? thrown.message : String(thrown);
    return { checker: checkerOf(thrown), sentence };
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
