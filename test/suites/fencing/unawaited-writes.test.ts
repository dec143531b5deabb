// A job that does not await its guarded writes. Vitest fails on an unhandled rejection.

import { currentLeadership } from '@raftd/client';
import { createFence as files } from '@raftd/fencing/files';
import { fenceHeaders } from '@raftd/fencing/http';
import { createFence as level } from '@raftd/fencing/level';
import { createFence as memory } from '@raftd/fencing/memory';
import { createFence as mongodb } from '@raftd/fencing/mongodb';
import { createFence as mysql } from '@raftd/fencing/mysql';
import { createFence as postgres } from '@raftd/fencing/postgres';
import { createFence as redis } from '@raftd/fencing/redis';
import { createFence as s3 } from '@raftd/fencing/s3';
import { createFence as sqlite } from '@raftd/fencing/sqlite';
import { withTestCluster } from '@raftd/testing';
import Database from 'better-sqlite3';
import { expect, test } from 'vitest';
import { recordWarnings } from './warnings.js';

const ignore = () => undefined;

/** Runs one tick, and resolves with its first attempt. `write` takes 100 ms, and fails for bob. */
function firstRunOf(job, options = {}) {
  return withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const data = new Map();
    const sleep = (ms) => cluster.advance(ms);
    const body = (tick) => {
      const write = (name, source) =>
        memory(data).write(source?.token ? source : tick, async (tx) => {
          await sleep(100);
          if (name === 'bob') throw new Error('declined');
          tx.set(name, 1);
        });
      return job({ tick, write, sleep, client });
    };
    const quiet = { cron: '@yearly', onError: ignore, onNotice: ignore };
    const running = client.schedule('job', { ...quiet, ...options }, body);
    await cluster.advance(500);
    await client.job('job').trigger();
    await cluster.advance(5_000);
    const { result, error } = (await client.job('job').runs()).findLast((it) => it.type === 'run');
    await Promise.all([client.shutdown(), running]);
    return { result, error, written: [...data.keys()] };
  });
}

async function writeQuietly(write, microtasks) {
  for (let left = microtasks; left > 0; left -= 1) await Promise.resolve();
  try {
    await write('bob');
  } catch {
    // The write is optional.
  }
}

test.each([
  ['one write', ({ write }) => void write('bob')],
  ['forEach', ({ write }) => ['ada', 'bob'].forEach(write)],
  [
    'a write under a lock',
    async ({ write, client }) => void write('bob', await client.lock('lock').acquire()),
  ],
  [
    'a write with a copy of the token',
    ({ write, tick: { token } }) => void write('bob', { lock: 'job', token, holder: 'a' }),
  ],
  ['a write that fails before the job returns', ({ write, sleep }) => (write('bob'), sleep(500))],
])('the tick fails with %s', async (_, job) => {
  const error = expect.stringContaining('declined');
  expect(await firstRunOf(job)).toMatchObject({ result: 'failed', error });
});

test("if the job throws too, the write's error is reported", async () => {
  const warnings = recordWarnings();
  const run = await firstRunOf(async ({ write, sleep }) => {
    void write('bob');
    await sleep(500);
    throw new Error('other');
  });
  expect(run.error).toContain('other');
  expect(warnings()).toMatch(/did not await failed: .*declined/);
});

test('the tick succeeds once its writes have', async () => {
  const run = await firstRunOf(({ write }) => ['ada', 'cy'].forEach(write));
  expect(run).toEqual({ result: 'succeeded', error: undefined, written: ['ada', 'cy'] });
});

test('the tick waits for the writes that follow each other in a callback', async () => {
  const job = ({ write }) => void write('ada').then(() => write('cy'));
  expect((await firstRunOf(job, { runTimeoutMs: 150 })).result).toBe('timed-out');
  expect((await firstRunOf(job, { runTimeoutMs: 250 })).result).toBe('succeeded');
});

test.each([
  ['at once', ({ write }) => write('bob').catch(ignore)],
  ...[0, 1, 2].map((microtasks) => [
    `in a function that writes after ${microtasks} microtasks`,
    async ({ write }) => void writeQuietly(write, microtasks),
  ]),
  ['after it has returned', ({ write }) => void write('bob').catch(ignore)],
  [
    'of the first of two writes',
    ({ write }) => Promise.all(['bob', 'bob'].map(write)).catch(ignore),
  ],
  [
    'after the write has failed',
    async ({ write, sleep }) => {
      const writing = write('bob');
      await sleep(500);
      await writing.catch(ignore);
    },
  ],
])('a job that handles the error %s succeeds', async (_, job) => {
  expect((await firstRunOf(job)).result).toBe('succeeded');
});

test.each([
  ['has forgotten', ({ write }) => void write('ada'), 'timed-out'],
  ['has given up', ({ write, sleep }) => Promise.race([write('ada'), sleep(10)]), 'timed-out'],
  ['has left with an error', ({ write }) => (write('ada'), Promise.reject(new Error())), 'failed'],
])('a write that the job %s outlasts runTimeoutMs', async (_, job, result) => {
  expect((await firstRunOf(job, { runTimeoutMs: 50 })).result).toBe(result);
});

test("the stack of a write's error names the job", async () => {
  let stack;
  const sendCommand = () => Promise.resolve(['failed', 'declined', 0]);
  async function chargeBob({ tick }) {
    await redis({ isOpen: true, options: {}, sendCommand }).write(tick, [['INCR', 'bob']]);
  }
  await firstRunOf(chargeBob, { onError: (error) => ({ stack } = error) });
  expect(stack).toContain('async chargeBob');
});

const driver = { query: ignore, on: ignore, execute: ignore, end: ignore };

test.each([
  ['keys', (tick) => tick.leadership.guard.put('key', 1)],
  ['files', (tick) => files('.').write(tick, 'a', 'b', 'extra')],
  ['LevelDB', (tick) => level({}).write(tick.leadership, [], 'extra')],
  ['MongoDB', (tick) => mongodb({ databaseName: 'a', collection: ignore }).write([tick], 1)],
  ['MySQL', (tick) => mysql(driver).write(new Set([tick]), 1)],
  ['PostgreSQL', (tick) => postgres(driver).write(tick, 1)],
  ['Redis', (tick) => redis({ isOpen: true }).write(tick, 1)],
  ['Redis, with buffers', (tick) => redis({ isOpen: true }).writeBuffer(tick, 1)],
  ['S3', (tick) => s3({ middlewareStack: 0 }, { bucket: 'a' }).write(tick, [], 'extra')],
])('the tick fails with a write that the guard of %s rejects', async (_, write) => {
  let writing;
  const { result, error } = await firstRunOf(({ tick }) => void (writing = write(tick)));
  const { message } = await writing.catch((it) => it);
  expect([result, error]).toEqual(['failed', expect.stringContaining(message)]);
});

const inMemory = (source) => memory(new Map()).write(source, ignore);
const inSqlite = (tick, sql) => sqlite(new Database(':memory:')).write(tick, (db) => db.exec(sql));

test.each([
  ['writes with its tick', 'succeeded', inMemory],
  ['writes with its leadership', 'succeeded', (tick) => inMemory(tick.leadership)],
  ['writes with currentLeadership()', 'succeeded', () => inMemory(currentLeadership())],
  ['writes to SQLite', 'succeeded', (tick) => inSqlite(tick, 'SELECT 1')],
  ['fails to write to SQLite', 'interrupted', (tick) => inSqlite(tick, 'no SQL')],
  ['calls check() for PostgreSQL', 'interrupted', (tick) => postgres(driver).check(tick, {})],
  ['calls check() for MySQL', 'interrupted', (tick) => mysql(driver).check(tick, {})],
  ['sends its token in headers', 'interrupted', (tick) => fenceHeaders(tick)],
])('in a shutdown, a job that %s and catches errors has %s', (_, result, write) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const [client, operator] = [await cluster.connect(), await cluster.connect()];
    const running = client.schedule('job', { cron: '@yearly', onNotice: ignore }, async (tick) => {
      void client.shutdown();
      await Promise.try(write, tick).catch(ignore);
    });
    await cluster.advance(500);
    await operator.job('job').trigger();
    await running;
    expect((await operator.job('job').show()).lastResult).toBe(result);
  }),
);
