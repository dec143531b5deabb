// A tick that may have run is run again only if the caller says so.

import { Advances, NO_COUNTS, outcomesKey } from '@raftd/jobs';
import { withTestCluster } from '@raftd/testing';
import { expect, test } from 'vitest';

const REFUSED = { code: 'INVALID_ARGUMENT', message: expect.stringMatching(/allowRepeat.*--yes/) };

/** A daily job whose ticks of 29 to 31 December are unconfirmed. */
async function advancedJob(cluster) {
  const client = await cluster.connect();
  const schedules = [{ cron: '0 3 * * *', timezone: 'UTC' }];
  const record = { tick: '2025-12-28T03:00:00Z', ...NO_COUNTS, schedules };
  const keys = { record, outcomes: undefined, history: [], requests: [] };
  const plan = new Advances().plan(keys, Date.parse('2025-12-31T12:00:00Z'));
  await client.put('schedule/job', plan.record);
  await client.put(outcomesKey('job'), plan.outcomes);
  return client.job('job');
}

test.each([
  ['retry', {}],
  ['retry', { allFailed: true }],
  ['retry', { tick: '2025-12-30' }],
  ['backfill', { from: '2025-12-30', to: '2025-12-30' }],
  ['backfill', { from: '2025-11-01', to: '2025-11-01' }],
])('%s(%j) of a tick that may have run needs allowRepeat', (action, options) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const job = await advancedJob(cluster);
    await expect(job[action](options)).rejects.toMatchObject(REFUSED);
    const { unknownMs } = await job[action]({ ...options, dryRun: true });
    expect((await job.show()).requests).toEqual([]);
    await job[action]({ ...options, allowRepeat: true });
    expect((await job.show()).requests).toMatchObject([{ ticksMs: unknownMs }]);
  }),
);
