import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { connect } from '@raftd/client';
import { createFence } from '@raftd/fencing/postgres';
import { startCluster, startPostgres } from '@raftd/scripts';
import pg from 'pg';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { tokensOf } from './grant-kinds.js';
import { insert, LOG, pausedWrite, runAll, type SqlAdapter, waiting } from './sql-adapter.js';
import { outcome } from './store-contract.js';

const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

export function testPostgresRaise(sql: SqlAdapter) {
  let cluster;
  let client;
  let name;
  let old;
  beforeAll(async () => void (cluster = await startCluster({ nodes: 1 })));
  afterAll(() => cluster[Symbol.asyncDispose]());
  beforeEach(async () => {
    client = await connect(cluster.endpoints);
    name = randomUUID();
    old = { lock: `${name}/0`, token: 1n, holder: 'old' };
    return () => client.close();
  });
  const names = (count) => Array.from({ length: count }, (_, at) => `${name}/${at}`);

  async function guard(size = 10, options = {}) {
    const pool = sql.pool(size);
    const fence = sql.fence(options, pool);
    await fence.protect('log', { prefix: `${name}/` });
    await fence.raise(old);
    return { pool, fence };
  }

  test.each([1, 2, 100])('%i locks add one round trip to a plain transaction', async (count) => {
    const { pool, fence } = await guard(1);
    const db = await pool.connect();
    const [query, sent] = [db.query.bind(db), []];
    db.query = (...args) => (sent.push(args[0]), query(...args));
    db.release();
    // Once a second, a write also looks for lost triggers.
    const trips = async () => {
      sent.length = 0;
      await client.locks(names(count)).run((locks) => fence.write(locks, insert('new')));
      return sent.length;
    };
    await expect.poll(trips).toBe(4);
    expect(await outcome(fence.write(old, insert('late')))).toBe('FENCED');
  });

  const FAILURES = {
    'a callback that throws': () => Promise.reject(new Error('no')),
    'a failed statement that is ignored': (db) => db.query('SELECT 1/0').catch(() => undefined),
    'a deferred constraint': (db) => db.query('INSERT INTO once VALUES (1), (1)'),
    'a ROLLBACK': (db) => db.query('BEGIN').then(() => db.query('ROLLBACK')),
    'a lost connection': (db) => db.query(sql.killSelf),
  };
  test.each(Object.keys(FAILURES))('%s does not undo the raise', async (failure) => {
    await runAll(sql, 'CREATE TABLE once (id int UNIQUE DEFERRABLE INITIALLY DEFERRED)');
    const { fence } = await guard();
    const other = sql.fence();
    await client.lock(old.lock).run(async (lock) => {
      const failing = fence.write(lock, async (db) => {
        await insert('undone')(db);
        expect(await outcome(other.write(old, insert('during')))).toBe('FENCED');
        await FAILURES[failure](db);
      });
      await expect(failing).rejects.not.toMatchObject({ name: 'AssertionError' });
      expect(await outcome(other.write(old, insert('after')))).toBe('FENCED');
      await fence.write(lock, insert('again'));
    });
    expect(await sql.values(LOG)).toEqual(['again']);
  });

  test('writes run beside and around each other, in the context of its caller', async () => {
    const { fence } = await guard();
    const context = new AsyncLocalStorage();
    const note = (db) => insert(context.getStore())(db);
    await client.lock(old.lock).run((lock) =>
      Promise.all([
        context.run('first', () =>
          fence.write(lock, async (db) => {
            await note(db);
            await context.run('inner', () => fence.write(lock, note));
          }),
        ),
        context.run('second', () => fence.write(lock, note)),
      ]),
    );
    expect(new Set(await sql.values(LOG))).toEqual(new Set(['first', 'inner', 'second']));
  });

  test('no transaction is open when a body starts', async () => {
    const { pool } = await guard(1);
    expect(await client.lock(old.lock).run(() => pool.idleCount)).toBe(1);
  });

  test.each(['connect', 'acquire'])('a hook on %s runs for the first write', async (hook) => {
    const { pool, fence } = await guard(1);
    const tenant = new AsyncLocalStorage();
    const prepare = (db) => (void db.query(`SET app.tenant = '${tenant.getStore()}'`), db);
    const take = pool.connect.bind(pool);
    if (hook === 'connect') pool.connect = () => take().then(prepare);
    else pool.on('acquire', prepare);
    const read = (db) => sql.values("SELECT current_setting('app.tenant') AS value", db);
    const body = (lock) => tenant.run('blue', () => fence.write(lock, read));
    expect(await client.lock(old.lock).run(body)).toEqual(['blue']);
  });

  test('a successor ends the first write, if its holder freezes', async () => {
    const { fence } = await guard();
    const successor = sql.fence({ takeoverAfterMs: 100 });
    await client.locks(names(3)).run(async (locks) => {
      const resume = await pausedWrite(fence, locks, 'frozen');
      const token = locks.get(`${name}/2`).token + 1n;
      await successor.write({ lock: `${name}/1`, token, holder: 'next' }, insert('next'));
      expect(await resume()).not.toBe('ok');
    });
    expect(await sql.values(LOG)).toEqual(['next']);
  });

  describe('one statement for several tokens', () => {
    const grants = (tokens, holder = 'h') =>
      tokens.map((token, at) => ({ lock: `${name}/${at}`, token: BigInt(token), holder }));

    test.each([
      ['all are new', grants, [6, 6, 6], 'ok', [6, 6, 6]],
      ['all are stored', grants, [5, 5, 5], 'ok', [5, 5, 5]],
      ['one is new', grants, [5, 6, 5], 'ok', [5, 6, 5]],
      ['one is stale', grants, [6, 4, 6], 'FENCED', [5, 5, 5]],
      ['the holder differs', (it) => grants(it, 'x'), [5, 5, 5], 'TOKEN_CONFLICT', [5, 5, 5]],
    ])('decides like single checks if %s', async (_, make, tokens, result, stored) => {
      const { fence } = await guard();
      await fence.raise(grants([5, 5, 5]));
      const db = await sql.connect();
      const lists = ['lock', 'token', 'holder'].map((key) => make(tokens).map((it) => it[key]));
      for (const areNew of [true, false]) {
        await db.query('BEGIN');
        const call = db.query('SELECT raftd_fence_check_all($1, $2, $3, 0, $4)', [
          ...lists,
          areNew,
        ]);
        const answer = await call.then(() => insert('x')(db)).then(() => 'ok', String);
        expect(answer).toContain(result);
        await db.query('ROLLBACK');
      }
      expect(await outcome(sql.fence().write(make(tokens), insert('x')))).toBe(result);
      const maxima = await Promise.all(names(3).map((lock) => fence.maximum(lock)));
      expect(maxima.map(({ token }) => Number(token))).toEqual(stored);
    });

    test('new tokens wait for the open write of stored ones', async () => {
      const { fence } = await guard(10, { takeoverAfterMs: 60_000 });
      await fence.raise(grants([5, 5, 5]));
      const resume = await pausedWrite(fence, grants([5, 5, 5]), 'old');
      const next = fence.write(grants([6, 6, 6]), (db) => sql.values(LOG, db));
      await waiting(sql, 1);
      expect([await resume(), await next]).toEqual(['ok', ['old']]);
    });

    test('a role that may not call it uses single checks', async () => {
      await guard();
      await runAll(sql, 'REVOKE EXECUTE ON FUNCTION raftd_fence_check_all FROM PUBLIC');
      const fence = sql.fence({}, await sql.connectUnprivileged());
      await fence.write(grants([5, 5, 5]), insert('written'));
      expect(await sql.values(LOG)).toEqual(['written']);
    });
  });

  test.each(['on', 'off'])(
    'a token survives a crash at the start of its body, with synchronous_commit = %s',
    async (setting) => {
      await using server = await startPostgres();
      const pool = new pg.Pool({
        connectionString: server.url,
        options: `-c synchronous_commit=${setting}`,
      }).on('error', () => undefined);
      onTestFinished(() => pool.end());
      await pool.query('CREATE TABLE log (id serial, value text)');
      const fence = createFence(pool);
      await fence.protect('log', old.lock);
      await fence.raise(old);
      const writer = "SELECT pid AS value FROM pg_stat_activity WHERE backend_type = 'walwriter'";
      const [pid] = await sql.values(writer, pool);
      await pool.query('CHECKPOINT');
      // Only a commit that waits for the disk now survives.
      process.kill(pid, 'SIGSTOP');
      await client.lock(old.lock).run(async (lock) => {
        const forwarded = tokensOf(lock);
        process.kill(pid, 'SIGKILL');
        // The guard gets no turn before the server has ended its sessions.
        block(300);
        const isBack = async () =>
          ((await sql.values(writer, pool).catch(() => []))[0] ?? pid) !== pid;
        await expect.poll(isBack).toBe(true);
        const service = createFence(pool);
        expect(await outcome(service.write(old, insert('late')))).toBe('FENCED');
        await service.write(forwarded, insert('forwarded'));
        await fence.write(lock, insert('own'));
      });
      expect(await sql.values(LOG, pool)).toEqual(['forwarded', 'own']);
    },
  );
}
