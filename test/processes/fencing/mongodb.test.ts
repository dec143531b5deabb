import { setImmediate } from 'node:timers/promises';
import { createFence, type GuardedDb } from '@raftd/fencing/mongodb';
import { startMongoDb } from '@raftd/scripts';
import * as fc from 'fast-check';
import { Collection, type Db, MongoClient, type MongoClientOptions } from 'mongodb';
import { version } from 'mongodb/package.json';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { exampleOf } from '../../suites/fencing/examples.js';
import { CHARGED, freezeLeader, startProgram } from '../../suites/fencing/frozen-leader.js';
import { A, B } from '../../suites/fencing/guard.js';
import { testProxyFaults } from '../../suites/fencing/proxy-faults.js';
import {
  gate,
  outcome,
  testStoreContract,
  useServer,
} from '../../suites/fencing/store-contract.js';

const used = useServer('mongod', startMongoDb);
let db: Db;

function connect(options: MongoClientOptions = {}) {
  // Driver 5 cannot read its own handshake if the client has `raw`, so there the database has it.
  const isRawDb = options.raw === true && version.startsWith('5.');
  const client = new MongoClient(used.proxy.url, isRawDb ? {} : options);
  onTestFinished(() => client.close());
  return isRawDb ? client.db(undefined, options) : client.db();
}

const append = (tx: GuardedDb, value: string) => tx.collection('log').insertOne({ value });

/** The values in the order in which the server stored them. */
async function log(collection = 'log', field = 'value'): Promise<string[]> {
  return (await db.collection(collection).find().toArray()).map((document) => document[field]);
}

beforeEach(async () => {
  db = connect();
  await db.createCollection('log');
  for (const name of ['log', 'raftd_fence']) await db.collection(name).deleteMany();
});

const adapter = {
  entry: 'mongodb',
  guard(options, create = createFence) {
    const fence = create(connect(), { ...options, takeoverAfterMs: 60_000 });
    return {
      raise: (grant) => fence.raise(grant),
      counts: (lock) => fence.counts(lock),
      write: (grant, [operation]) =>
        fence.write(grant, async (tx) => {
          if (operation?.type === 'put') await append(tx, String(operation.value));
          else await tx.collection('log').deleteMany();
        }),
    };
  },
  log,
  async restart() {
    await used.server.restart();
    // A read is retried on a new connection, which replaces the broken ones.
    await log();
  },
  dropCommitReply: () => used.proxy.dropReplyTo(/commitTransaction/),
  confirmsLostCommit: true,
  concurrentWrites: 60,
};
testStoreContract({
  ...adapter,
  conflict: {
    error: { code: 112, codeName: 'WriteConflict' },
    async write() {
      await db.collection('log').insertOne({ value: 'first' });
      await createFence(db).write(A, async (tx) => {
        await db.collection('log').updateOne({}, { $set: { value: 'outside' } });
        await tx.collection('log').updateOne({}, { $set: { value: 'inside' } });
      });
    },
  },
});
testProxyFaults({
  guard() {
    // A transaction whose abort was dropped stays open until a newer token ends it.
    const fence = createFence(connect(), { takeoverAfterMs: 50 });
    return { write: (grant, [{ value }]) => fence.write(grant, (tx) => append(tx, value)) };
  },
  log,
  proxy: () => used.proxy,
  requests: /raftd_fence|insert|commitTransaction/,
});

test('a standalone server is refused with the remedy', async () => {
  await using standalone = await startMongoDb({ standalone: true });
  for (const retryWrites of [true, false]) {
    const client = new MongoClient(standalone.url, { retryWrites });
    const raise = createFence(client.db())
      .raise(A)
      .finally(() => client.close());
    await expect(raise).rejects.toThrow(/^UNSAFE_STORE.*must be a replica set/);
  }
});

test('a strict client says that it cannot end a running operation', async () => {
  await db.collection('log').insertOne({ value: 'first' });
  const slow = { $where: 'sleep(600000) || true' };
  const old = outcome(createFence(connect()).write(A, (tx) => tx.collection('log').findOne(slow)));
  const running = [{ $currentOp: {} }, { $match: { 'command.find': 'log' } }];
  await expect.poll(() => db.client.db('admin').aggregate(running).toArray()).toHaveLength(1);
  const strict = connect({ serverApi: { version: '1', strict: true } });
  const raise = createFence(strict, { takeoverAfterMs: 50 }).raise(B);
  await expect(raise).rejects.toThrow(/^FENCE_BUSY.*serverApi\.strict/);
  await createFence(db, { takeoverAfterMs: 50 }).raise(B);
  expect(await old).not.toBe('ok');
});

test('the example in the manual refuses a frozen leader', async () => {
  await freezeLeader(exampleOf('guides/fencing-stores.md', 'MongoDB'), { url: used.server.url });
  expect(await log('charges', 'customer')).toEqual(CHARGED);
});

test('a successor aborts a frozen transaction in any state, and no other', async () => {
  const slow = '{ $where: "sleep(600000) || true" }';
  const states = {
    idle: '',
    query: `db.collection('log').findOne(${slow}).catch(() => undefined);`,
    cursor: `await db.collection('log').find({}, { batchSize: 1 }).next();`,
  };
  await db.collection('log').insertMany([{ value: 'first' }, { value: 'second' }]);
  const writes = Object.entries(states).map(
    ([lock, code]) => `write('${lock}', async (db) => { ${code} })`,
  );
  const old = startProgram(`
    import { once } from 'node:events';
    import { createFence } from '@raftd/fencing/mongodb';
    import { MongoClient } from 'mongodb';
    const fence = createFence(new MongoClient('${used.server.url}').db());
    const woken = once(process.stdin, 'data');
    const token = ${A.token}n;
    const write = (lock, enter) => fence.write({ lock, token, holder: 'A' }, async (db) => {
      await db.collection('log').insertOne({ value: lock + ' of A' });
      await enter(db);
      // The test reads this line and the outcomes below.
      console.log('open');
      await woken;
    }).then(() => lock + ' ok', (error) => lock + ' ' + error.code);
    // The test reads these outcomes.
    console.log(String(await Promise.all([
      ${writes},
      write('other', () => undefined),
    ])));`);
  for (let count = 0; count < 4; count += 1) expect(await old.next()).toBe('open');
  const running = [{ $currentOp: {} }, { $match: { 'command.filter': { $exists: true } } }];
  await expect.poll(() => db.client.db('admin').aggregate(running).toArray()).toHaveLength(1);
  old.signal('SIGSTOP');
  // With the default settings, a write that is not through after 12 s fails with FENCE_BUSY.
  const fence = createFence(db);
  await Promise.all(
    Object.keys(states).map((lock) => fence.write({ ...B, lock }, (tx) => append(tx, 'of B'))),
  );
  old.signal('SIGCONT');
  old.send('wake');
  expect(await old.next()).toBe('idle FENCED,query FENCED,cursor FENCED,other ok');
  expect((await log()).sort()).toEqual(['first', 'of B', 'of B', 'of B', 'other of A', 'second']);
});

/** Starts a write that has appended 'of A' and stays open until `finish` is called. */
async function openWrite(fence = createFence(db)) {
  const [started, resumed] = [gate(), gate()];
  const write = fence.write(A, async (tx) => {
    await append(tx, 'of A');
    started.open();
    await resumed.opened;
  });
  await started.opened;
  return () => {
    resumed.open();
    return outcome(write);
  };
}

test("a successor's first write waits for the old one and sees its work", async () => {
  const finish = await openWrite();
  const client = connect({ readConcernLevel: 'majority', monitorCommands: true });
  const claimed = new Promise((resolve) => client.client.once('commandStarted', resolve));
  const patient = createFence(client, { takeoverAfterMs: 60_000 });
  const seen = patient.write(B, (tx) => tx.collection('log').distinct('value'));
  await claimed;
  expect(await finish()).toBe('ok');
  expect(await seen).toEqual(['of A']);
});

test.each([
  {},
  { useBigInt64: true, retryWrites: false },
  { promoteLongs: false },
  { promoteValues: false },
  { promoteBuffers: true },
  { fieldsAsRaw: { claims: true } },
  { raw: true },
])('a write that hangs does not block a successor in its own process, with %j', async (options) => {
  const fence = createFence(connect(options), { takeoverAfterMs: 1 });
  for (let count = 0; count < 20; count += 1) await fence.raise(A);
  const finish = await openWrite(fence);
  await fence.write(B, (tx) => append(tx, 'of B'));
  expect(await finish()).toBe('FENCED');
  expect(await log()).toEqual(['of B']);
  expect(await fence.maximum(B.lock)).toEqual({ token: B.token, holder: B.holder });
});

test("a takeover spares a later transaction on the old leader's session", async () => {
  const old = connect();
  await createFence(old).raise(A);
  const [{ claims }] = await db.collection('raftd_fence').find().toArray();
  const sessions = [0, 1, 2, 3].map(() => old.client.startSession());
  const session = sessions.find(
    ({ id }) => id?.id.toString('hex') === claims[0].session.toString('hex'),
  );
  await session.withTransaction(async () => {
    await old.collection('log').insertOne({ value: 'unrelated' }, { session });
    const finish = await openWrite();
    await createFence(db, { takeoverAfterMs: 1 }).raise(B);
    expect(await finish()).toBe('FENCED');
    await session.commitTransaction().catch(() => expect.unreachable('it was aborted'));
  });
  expect(await log()).toEqual(['unrelated']);
});

test('several processes with one token all get their turn', async () => {
  const fences = Array.from({ length: 4 }, () =>
    createFence(connect(), { takeoverAfterMs: 60_000 }),
  );
  const increment = async (tx: GuardedDb) =>
    append(tx, `${await tx.collection('log').countDocuments()}`);
  await Promise.all(
    Array.from({ length: 24 }, (_, index) => fences[index % 4].write(A, increment)),
  );
  expect(await log()).toEqual(Array.from({ length: 24 }, (_, index) => `${index}`));
});

test('a running query that a successor interrupts fails with FENCED', async () => {
  const started = gate();
  const write = createFence(db).write(A, async (tx) => {
    await append(tx, 'of A');
    started.open();
    await tx.collection('log').findOne({ $where: 'sleep(600000) || true' });
  });
  const old = outcome(write);
  await started.opened;
  await createFence(db, { takeoverAfterMs: 1 }).raise(B);
  expect(await old).toBe('FENCED');
});

test('a successor that stalls while it aborts the old transaction still writes', async () => {
  const finish = await openWrite();
  const client = connect({ monitorCommands: true });
  const stall = ({ command }) => {
    if (command.abortTransaction === undefined) return;
    client.client.off('commandStarted', stall);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3_100);
  };
  client.client.on('commandStarted', stall);
  await createFence(client, { takeoverAfterMs: 1 }).write(B, (tx) => append(tx, 'of B'));
  expect(await finish()).toBe('FENCED');
  expect(await log()).toEqual(['of B']);
});

test('a claim that times out gets more time, in case the server is only slow', async () => {
  const finish = await openWrite();
  const client = connect({ monitorCommands: true });
  const limits = [];
  client.client.on('commandStarted', ({ command }) => {
    if (command.findAndModify && limits.push(command.maxTimeMS) === 2) void finish();
  });
  await createFence(client, { takeoverAfterMs: 1 }).raise(A);
  expect(limits.slice(0, 2)).toEqual([250, 500]);
});

test('a transaction of the same token is named, not aborted, and waits do not add up', async () => {
  const finish = await openWrite();
  const fence = createFence(db, { takeoverAfterMs: 1 });
  const errors = await Promise.all([1, 2, 3].map(() => fence.raise(A).catch((error) => error)));
  expect(errors[0].message).toMatch(RegExp(`^FENCE_BUSY: .* holder A with token ${A.token}`));
  expect(new Set(errors).size).toBe(1);
  expect(await finish()).toBe('ok');
  await fence.raise(A);
});

/** Drivers before 6.5 report an expired session themselves. */
const EXPIRED = /^(5|6\.[0-4])\./.test(version) ? 'Unable to acquire server session' : 'has ended';

test('a driver that would send late operations is refused', async () => {
  const started = vi.spyOn(db.client, 'startSession');
  const { updateOne } = Collection.prototype;
  const spy = vi.spyOn(Collection.prototype, 'updateOne');
  onTestFinished(() => spy.mockRestore());
  // This driver reaches the server session without the session that it was given.
  spy.mockImplementation(function (filter, update, options) {
    const session = options.session && started.mock.results[0].value;
    return updateOne.call(this, filter, update, { ...options, session });
  });
  expect(await outcome(createFence(db).write(A, (tx) => append(tx, 'x')))).toBe('UNSAFE_STORE');
  expect(await log()).toEqual([]);
});

test('a kept database, cursor or session reaches nothing', async () => {
  const kept = await createFence(db).write(A, (tx) => ({
    tx,
    cursor: tx.collection('log').find(),
  }));
  expect(await outcome(append(kept.tx, 'late'))).toBe('INVALID_OPERATION');
  await expect(kept.cursor.toArray()).rejects.toThrow(EXPIRED);
  // Mongoose copies a session with valueOf, and saves without one that has ended.
  const session = kept.tx.session.valueOf();
  expect(session.hasEnded).toBe(false);
  await expect(db.collection('log').insertOne({}, { session })).rejects.toThrow(EXPIRED);
  expect(await log()).toEqual([]);
});

test('operations that wait for a connection when the work throws are not sent', async () => {
  const narrow = connect({ maxPoolSize: 1 });
  const late: Promise<string>[] = [];
  const write = createFence(narrow).write(A, ({ session }) => {
    const insert = () => narrow.collection('log').insertOne({ value: 'late' }, { session });
    const repeat = async (): Promise<string> => {
      for (;;) await insert();
    };
    late.push(...Array.from({ length: 5 }, () => outcome(repeat())));
    throw new Error('declined');
  });
  await expect(write).rejects.toThrow('declined');
  await Promise.all(late);
  expect(await log()).toEqual([]);
});

/** Careless steps of work. Each appends `value` unless it fails. */
const STEPS: Record<string, (tx: GuardedDb, value: string, nest: () => unknown) => unknown> = {
  awaited: append,
  parallel: (tx, value) => Promise.all([append(tx, value), tx.collection('log').findOne()]),
  throws: (tx, value) => Promise.all([append(tx, value), Promise.reject(new Error('declined'))]),
  forgotten: (tx, value) => void append(tx, value),
  caught: (tx, value) =>
    tx
      .collection('log')
      .insertMany([{ _id: 1, value }, { _id: 1 }])
      .catch(() => undefined),
  commits: (tx) => tx.session.commitTransaction(),
  nestsTransaction: (tx, value) => tx.session.withTransaction(() => append(tx, value)),
  nestsWrite: (_tx, _value, nest) => nest(),
  async otherSession(tx, value) {
    await db.client.withSession((session) =>
      tx.collection('log').insertOne({ value }, { session }),
    );
  },
  losesConnection(tx, value) {
    used.proxy.dropReplyTo(/lose this/);
    return tx
      .collection('log')
      .insertOne({ value, note: 'lose this' })
      .catch(() => undefined);
  },
};

test.each([
  ['forgotten', 'INVALID_OPERATION'],
  ['caught', 'ROLLED_BACK'],
  ['commits', 'INVALID_OPERATION'],
  ['nestsTransaction', 'INVALID_OPERATION'],
  ['nestsWrite', 'INVALID_OPERATION'],
  ['otherSession', 'INVALID_OPERATION'],
  ['losesConnection', 'ROLLED_BACK'],
])('careless work (%s) commits nothing and fails with %s', async (step, code) => {
  const fence = createFence(db);
  const write = fence.write(A, async (tx) => {
    await append(tx, 'before');
    await STEPS[step](tx, 'careless', () => fence.raise(A));
  });
  expect(await outcome(write)).toBe(code);
  expect(await log()).toEqual([]);
});

test('under careless use, writes commit whole and in token order', async () => {
  const step = fc.oneof(fc.constant('awaited'), fc.constantFrom(...Object.keys(STEPS)));
  const works = await fc.sample(fc.array(step, { minLength: 1, maxLength: 3 }), { numRuns: 80 });
  const fences = [0, 1, 2].map(() => createFence(connect(), { takeoverAfterMs: 500 }));
  const expected: string[] = [];
  const late: Promise<string>[] = [];
  const waiting = works.entries();
  await Promise.all(
    fences.map(async (fence) => {
      for (const [index, steps] of waiting) {
        const grant = { ...A, token: BigInt(1 + (index >> 2)) };
        const value = `${grant.token}/${index}`;
        let kept: GuardedDb | undefined;
        const write = fence.write(grant, async (tx) => {
          kept = tx;
          for (const name of steps) await STEPS[name](tx, value, () => fence.raise(grant));
        });
        if ((await outcome(write)) === 'ok') expected.push(...steps.map(() => value));
        if (kept) late.push(outcome(setImmediate().then(() => append(kept, value))));
      }
    }),
  );
  expect(new Set(await Promise.all(late))).toEqual(new Set(['INVALID_OPERATION']));
  const values = await log();
  expect(values.length).toBeGreaterThan(5);
  expect(values.toSorted()).toEqual(expected.sort());
  const tokens = values.map((value) => Number.parseInt(value));
  expect(tokens).toEqual(tokens.toSorted((a, b) => a - b));
});

test.each([{ token: '5', holder: 'A' }, { token: -1, holder: 'A' }, { token: 5 }])(
  'the damaged record %j accepts no grant',
  async (record) => {
    await db.collection('raftd_fence').insertOne({ _id: 'billing', ...record });
    expect(await outcome(createFence(db).raise(B))).toBe('FENCE_DAMAGED');
  },
);
