// Workers of the last release and of this checkout share one job.

import type * as ClientModule from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import * as current from '../../src/built-client.js';
import { BUILD_MS, buildRelease } from '../../src/releases.js';

const EVENTUALLY = { timeout: 60_000 };

test('released and current workers alternate without a repeated or lost tick', {
  timeout: BUILD_MS,
}, async (context) => {
  const released = await (await buildRelease(context, '0.1.0')).load<typeof ClientModule>(
    '@raftd/client',
  );
  await using cluster = await startCluster({ nodes: 1 });
  await using operator = await current.connect(cluster.endpoints);
  const job = operator.job('billing');
  const completed: number[] = [];
  const interrupted: number[] = [];
  const byCurrent: number[] = [];
  let triggered;

  // Each worker completes two scheduled ticks. The first four are stopped during a third.
  for (const [turn, library] of [
    released,
    current,
    released,
    current,
    released,
    current,
  ].entries()) {
    await using client = await library.connect(cluster.endpoints);
    const stop = new AbortController();
    const goal = completed.length + 2;
    const options = { cron: '* * * * * *', missed: 'all', signal: stop.signal };
    await client.schedule('billing', options, async ({ scheduledAt, attempt, signal }) => {
      const tickMs = scheduledAt.getTime();
      if (tickMs === triggered?.ticksMs[0]) return byCurrent.push(tickMs);
      expect(attempt).toBe(interrupted.includes(tickMs) ? 2 : 1);
      if (completed.length === goal) {
        interrupted.push(tickMs);
        stop.abort();
        signal.throwIfAborted();
      }
      // A request must not disturb the released worker's write of this tick.
      if (turn === 2) triggered ??= await job.trigger();
      if (library === current) byCurrent.push(tickMs);
      if (completed.push(tickMs) === goal && turn >= 4) stop.abort();
    });
  }

  expect(completed).toEqual(Array.from({ length: 12 }, (_, at) => completed[0] + at * 1_000));
  expect(triggered.warning).toContain('older version');
  await expect
    .poll(() => job.show(), EVENTUALLY)
    .toMatchObject({ completed: 13, failed: 0, duplicateAttempts: 4 });
  const history = (await job.runs()).toReversed();
  const succeeded = history.filter(({ result }) => result === 'succeeded');
  expect(succeeded.map(({ scheduledAtMs }) => scheduledAtMs)).toEqual(byCurrent);
  expect(byCurrent).toContain(triggered.ticksMs[0]);
  expect(history.filter(({ type }) => type === 'unrecorded-runs')).toHaveLength(3);
});
