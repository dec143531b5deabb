// Without a planted bug, every directed scenario passes. `planted` runs them with their bugs.

import { expect, test } from 'vitest';
import { DIRECTED_SCHEDULES } from '../src/harnesses/directed/schedules.js';
import { DIRECTED_STORMS } from '../src/harnesses/directed/storms.js';
import { converge } from '../src/harnesses/schedule/converge.js';
import { drawPermanentFaults } from '../src/harnesses/schedule/draw-schedule.js';
import { runSchedule } from '../src/harnesses/schedule/run.js';
import { runStorm } from '../src/harnesses/storm/run.js';

const SEEDS = [1, 2, 3, 4, 5, 6];

test.each(Object.entries(DIRECTED_SCHEDULES))('the schedule %s passes', (_, scheduleOf) => {
  for (const schedule of SEEDS.map(scheduleOf)) {
    const world = runSchedule(schedule);
    converge(world, { broken: drawPermanentFaults(schedule), timeoutsMax: 40 });
    expect(world.leader()).toBeDefined();
  }
});

test.each(Object.entries(DIRECTED_STORMS))('the storm %s passes', async (_, planOf) => {
  for (const seed of SEEDS) expect((await runStorm(planOf(seed))).failure).toBeUndefined();
});
