import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Level } from 'level';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { createFence } from '../src/level.js';
import {
  A,
  B,
  BATCH_CASES,
  FAILURE_CASES,
  INTERLEAVING_CASES,
  RULE_CASES,
  memoryStore,
  put,
  type Store,
} from '@raftd/test/fencing-contract';

const opened: Level[] = [];
const directories: string[] = [];

afterEach(async () => {
  await Promise.all(opened.splice(0).map((db) => db.close()));
  for (const directory of directories.splice(0)) await rm(directory, { recursive: true });
});

async function makeDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'raftd-fencing-'));
  directories.push(directory);
  return directory;
}

async function openLevel(directory: string): Promise<Level> {
  const db = new Level(directory);
  await db.open();
  opened.push(db);
  return db;
}

async function levelStore(directory: string): Promise<Store> {
  const db = await openLevel(directory);
  const restart = async (): Promise<Store> => {
    await db.close();
    return await levelStore(directory);
  };
  return { db, restart };
}

describe('over LevelDB', () => {
  for (const { name, run } of [...RULE_CASES, ...FAILURE_CASES, ...BATCH_CASES]) {
    test(name, async () => {
      await run(createFence, await levelStore(await makeDirectory()));
    });
  }
});

describe('over a database that loses what was not synced', () => {
  for (const { name, run } of [
    ...RULE_CASES,
    ...FAILURE_CASES,
    ...BATCH_CASES,
    ...INTERLEAVING_CASES,
  ]) {
    test(name, async () => {
      await run(createFence, memoryStore());
    });
  }
});

test('one batch spans sublevels and encodings, and the record is read as a sublevel', async () => {
  const db = await openLevel(await makeDirectory());
  const charges = db.sublevel<string, { cents: number }>('charges', { valueEncoding: 'json' });
  const fence = createFence(db);
  await fence.write(A, [
    { type: 'put', sublevel: charges, key: 'anna', value: { cents: 5 } },
    { type: 'put', key: Uint8Array.of(1), value: 'b', keyEncoding: 'view' },
  ]);
  expect(await charges.get('anna')).toEqual({ cents: 5 });
  expect(await db.get(Uint8Array.of(1), { keyEncoding: 'view' })).toBe('b');
  expect(await db.sublevel('raftd-fence').get('billing')).toBe(`["${A.token}","A"]`);
  expect(await fence.maximum('billing')).toEqual({ token: A.token, holder: 'A' });
  expect(await fence.maximum('other')).toBe(undefined);
});

test('a database with binary keys and values is guarded in the same way', async () => {
  const db = new Level<Uint8Array, Uint8Array>(await makeDirectory(), {
    keyEncoding: 'view',
    valueEncoding: 'view',
  });
  try {
    await createFence(db).write(B, [
      { type: 'put', key: Uint8Array.of(1), value: Uint8Array.of(2) },
    ]);
    expect([...((await db.get(Uint8Array.of(1))) ?? [])]).toEqual([2]);
    await expect(createFence(db).write(A, put('x'))).rejects.toMatchObject({ code: 'FENCED' });
  } finally {
    await db.close();
  }
});

test('a sublevel that is used as the database keeps its own maxima', async () => {
  const db = await openLevel(await makeDirectory());
  await createFence(db.sublevel('invoices')).raise(B);
  await createFence(db).write(A, put('of A'));
  await expect(createFence(db.sublevel('invoices')).raise(A)).rejects.toMatchObject({
    code: 'FENCED',
  });
});

test('with concurrent writers, every accepted write had the highest token so far', async () => {
  const db = await openLevel(await makeDirectory());
  const writers = Array.from({ length: 200 }, (_, index) => {
    const token = BigInt(1 + ((index * 7919) % 50));
    const write = createFence(db).write(
      { lock: 'billing', token, holder: `${token}` },
      put(`${token}`),
    );
    return write.then(
      () => token,
      () => undefined,
    );
  });
  const admitted = (await Promise.all(writers)).filter((token) => token !== undefined);
  expect(admitted).toEqual([...admitted].sort((left, right) => Number(left - right)));
  expect(await db.get('charge')).toBe('50');
  expect(admitted.length).toBeLessThan(writers.length);
});

test.each(['', 'null', '[]', '["5"]', '["x","A"]', '[5,"A"]', '{"token":"5"}'])(
  'a damaged record accepts no grant: %j',
  async (record) => {
    const db = await openLevel(await makeDirectory());
    await db.put('!raftd-fence!billing', record);
    const refusals: string[] = [];
    const fence = createFence(db, { onRefused: ({ code }) => refusals.push(code) });
    await expect(fence.write(B, put('of B'))).rejects.toMatchObject({ code: 'FENCE_DAMAGED' });
    expect(await db.get('charge')).toBe(undefined);
    expect(refusals).toEqual([]);
  },
);

test('a write above the queue limit is refused at once, and queued writes succeed', async () => {
  const { db } = memoryStore();
  const fence = createFence(db);
  const waiting = Array.from({ length: 10_000 }, () => fence.write(A, put('of A')));
  await expect(createFence(db).write(A, put('one too many'))).rejects.toMatchObject({
    code: 'OVERLOADED',
  });
  await Promise.all(waiting);
  await fence.write(A, put('room again'));
  expect(fence.counts()).toMatchObject({ admitted: 10_001, raised: 1 });
});

test('after an I/O error every fence of the database refuses writes until it is reopened', async () => {
  const db = await openLevel(await makeDirectory());
  const fence = createFence(db);
  const failure = Object.assign(new Error('IO error: disk full'), { code: 'LEVEL_IO_ERROR' });
  vi.spyOn(db, 'batch').mockRejectedValueOnce(failure);
  const outcomes = await Promise.allSettled([
    fence.write(A, put('fails')),
    fence.write(A, put('queued')),
    createFence(db.sublevel('other')).raise(B),
  ]);
  const refused = { reason: { code: 'REOPEN_REQUIRED' } };
  expect(outcomes).toMatchObject([{ reason: failure }, refused, refused]);
  await db.open();
  await expect(fence.raise(B)).rejects.toMatchObject(refused.reason);
  await db.close();
  await db.open();
  await fence.write(B, put('of B'));
  expect(await db.get('charge')).toBe('of B');
});

test('a misspelled lock is refused', async () => {
  const db = await openLevel(await makeDirectory());
  expect(() => createFence(db, { lokc: 'other' } as object)).toThrow(/option lokc.*lock/);
});
