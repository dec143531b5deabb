import { randomUUID } from 'node:crypto';
import { connect as connectSocket } from 'node:net';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { createConnection } from 'mysql2/promise';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { exampleText } from './examples.js';
import { tokensOf } from './grant-kinds.js';
import {
  insert,
  installersOf,
  LOG,
  pausedWrite,
  runAll,
  type SqlAdapter,
  waiting,
} from './sql-adapter.js';
import { connectionsOf, firstResult, KINDS, poolAt, tenantOf } from './sql-holders.js';
import { outcome } from './store-contract.js';

export function testRaiseFirst(sql: SqlAdapter) {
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

  const first = (kind, body) => firstResult(client, name, kind, body);
  const tenant = () => tenantOf(sql);
  const isRaised = async (fence = sql.fence()) => (await outcome(fence.precheck(old))) === 'FENCED';
  const raisedInBody = () => client.lock(old.lock).run(() => isRaised());

  /** Makes each raise fail with an error of the server, until the returned function is called. */
  async function breakFence() {
    await runAll(sql, 'ALTER TABLE raftd_fence RENAME COLUMN token TO away');
    return () => runAll(sql, 'ALTER TABLE raftd_fence RENAME COLUMN away TO token');
  }

  test.each(Object.keys(KINDS))(
    '%s: a body that reads first sees the last old write',
    async (kind) => {
      const fence = sql.fence({ takeoverAfterMs: 60_000, idleTimeoutMs: 0 });
      await fence.protect('log', kind === 'shard' ? { prefix: `${name}/` } : old.lock);
      await fence.raise(old);
      const resume = await pausedWrite(fence, old, 'of the old holder');
      const read = first(kind, () => sql.values(LOG));
      await Promise.race([read, waiting(sql, 1)]);
      expect([await resume(), await read]).toEqual(['ok', ['of the old holder']]);
      expect(await outcome(fence.write(old, insert('late')))).toBe('FENCED');
    },
  );

  test.each(Object.keys(KINDS))('%s: a failed raise is the error of the body', async (kind) => {
    const fence = sql.fence();
    await fence.protect('log', old.lock);
    const repair = await breakFence();
    const body = vi.fn();
    expect(await first(kind, body)).toMatchObject({
      message: expect.stringContaining('restore the columns'),
    });
    expect(body).not.toHaveBeenCalled();
    await repair();
    await client.lock(old.lock).run({ waitMs: 20_000 }, body);
  });

  test.each(['election', 'tick', 'shard'])(
    '%s: the body starts once the database is back',
    async (kind) => {
      await sql.fence().protect('log', old.lock);
      const onError = vi.fn().mockImplementationOnce(await breakFence());
      await new Promise((resolve, reject) =>
        KINDS[kind](client, name, resolve, { onError }).catch(reject),
      );
      expect([onError.mock.calls.length > 0, await isRaised()]).toEqual([true, true]);
    },
  );

  test('a body does not start if its caller cancels during the raise', async () => {
    const fence = sql.fence({ takeoverAfterMs: 60_000, idleTimeoutMs: 0 });
    await fence.protect('log', old.lock);
    const resume = await pausedWrite(fence, old, 'old');
    const [stop, body] = [new AbortController(), vi.fn()];
    const running = client
      .lock(old.lock)
      .run({ signal: stop.signal }, body)
      .catch((it) => it);
    await waiting(sql, 1);
    stop.abort('cancelled');
    await resume();
    expect([await running, body.mock.calls]).toEqual(['cancelled', []]);
  });

  test.each(['campaign', 'acquire', 'several'])(
    '%s: a signal ends a blocked raise',
    async (kind) => {
      const fence = sql.fence({ takeoverAfterMs: 60_000, idleTimeoutMs: 0 });
      await fence.protect('log', old.lock);
      const resume = await pausedWrite(fence, old, 'old');
      const stop = new AbortController();
      const { signal } = stop;
      const asking = {
        campaign: () => client.election(old.lock).campaign({ signal }),
        acquire: () => client.lock(old.lock).acquire({ signal }),
        several: () => client.locks([old.lock, name]).acquire({ signal }),
      }
        [kind]()
        .catch((it) => it);
      await waiting(sql, 1);
      stop.abort('cancelled');
      expect(await asking).toBe('cancelled');
      await resume();
      expect(await raisedInBody()).toBe(true);
    },
  );

  test('other names and shared grants store nothing', async () => {
    const fence = sql.fence();
    await fence.protect('log', { prefix: `${name}/` });
    await client.lock(name).run(() => undefined);
    await client.lock(old.lock).run({ shared: true }, () => undefined);
    await client.semaphore(`${name}/1`, { permits: 2 }).run(() => undefined);
    expect(fence.counts().admitted).toBe(0);
  });

  test('the first raise of a body sends nothing, and a later one repairs a lost token', async () => {
    const fence = sql.fence({ lock: old.lock });
    await fence.protect('log', old.lock);
    // A busy machine can delay the body, after which `raise` rightly sends its own transaction.
    const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
    onTestFinished(() => now.mockRestore());
    await client.lock(old.lock).run(async (lock) => {
      await fence.raise(lock);
      expect(fence.counts().admitted).toBe(1);
      await (await sql.connect()).query('DELETE FROM raftd_fence WHERE token > 0');
      await fence.raise(lock);
    });
    expect([fence.counts().admitted, await isRaised()]).toEqual([2, true]);
  });

  test('protect raises the token of the body that calls it', async () => {
    const fence = sql.fence({ lock: 'another' });
    const read = await first('tick', () => fence.protect('log', old.lock).then(() => isRaised()));
    expect(read).toBe(true);
  });

  test('a body that calls protect starts although a trigger is lost', async () => {
    const fence = sql.fence();
    await fence.protect('log', old.lock);
    await sql.dropTrigger();
    await client.lock(old.lock).run(async (lock) => {
      expect(await outcome(fence.write(lock, insert('unprotected')))).toBe('FENCE_DAMAGED');
      await fence.protect('log', old.lock);
      await fence.write(lock, insert('repaired'));
    });
    expect(await sql.values(LOG)).toEqual(['repaired']);
  });

  test('a lock inside a write is raised although the pool has no free connection', async () => {
    const fence = sql.fence({}, sql.pool(1));
    await fence.protect('log', old.lock);
    await fence.write({ ...old, lock: 'job' }, (db) =>
      client.lock(old.lock).run((lock) => fence.check(lock, db).then(() => insert('inner')(db))),
    );
    expect(await sql.values(LOG)).toEqual(['inner']);
  });

  test('a single connection raises, and leaves an open transaction alone', async () => {
    const db = await sql.connect();
    const [fence, other] = [sql.fence({}, db), `${name}/1`];
    await fence.protect('log', { prefix: `${name}/` });
    expect(await raisedInBody()).toBe(true);
    await db.query('BEGIN');
    await fence.check({ ...old, ...(await sql.fence().maximum(old.lock)) }, db);
    await insert('x')(db);
    await client.lock(other).run(() => undefined);
    await db.query('ROLLBACK');
    expect(await sql.values(LOG)).toEqual([]);
  });

  test("a raise never commits or ends a single connection's transaction", async () => {
    const db = await sql.connect();
    await sql.fence({}, db).protect('log', old.lock);
    let isDone = false;
    const locking = (async () => {
      for (let round = 0; round < 50; round += 1) await client.lock(old.lock).run(() => undefined);
    })().finally(() => (isDone = true));
    await db.query('CREATE TABLE plain (value text)');
    while (!isDone) {
      await db.query('BEGIN');
      await db.query("INSERT INTO plain VALUES ('half')");
      await sql.values(LOG, db);
      await db.query('ROLLBACK');
      await sql.values(LOG);
    }
    await locking;
    expect(await sql.values('SELECT value FROM plain')).toEqual([]);
  });

  test('a single connection waits for the last old write, at any isolation level', async () => {
    const db = await sql.connect();
    await db.query(sql.setDefaultIsolation('REPEATABLE READ'));
    const options = { takeoverAfterMs: 60_000, idleTimeoutMs: 0 };
    await sql.fence(options, db).protect('log', old.lock);
    const resume = await pausedWrite(sql.fence(options), old, 'of the old holder');
    const read = client.lock(old.lock).run(() => sql.values(LOG));
    await Promise.race([read, waiting(sql, 1)]);
    expect([await resume(), await read]).toEqual(['ok', ['of the old holder']]);
  });

  test('many pools that have protected a name raise it once, also while they close', async () => {
    const pools = Array.from({ length: 6 }, () => poolAt(sql));
    const fences = pools.map((pool) => sql.fence({}, pool));
    for (const fence of fences) await fence.protect('log', { prefix: `${name}/` });
    const usedPools = async () => {
      const used = pools.map(connectionsOf);
      await client.lock(old.lock).run(() => undefined);
      return used.map((it) => it.size);
    };
    await expect.poll(usedPools).toEqual([0, 0, 0, 0, 0, 1]);
    const work = async (at) => {
      for (let round = 0; round < 3 * (6 - at); round += 1) {
        const stale = { ...old, lock: `${name}/${at}` };
        const read = (lock) => fences[0].maximum(stale.lock).then((it) => it.token === lock.token);
        expect(await client.lock(stale.lock).run(read)).toBe(true);
      }
      await pools[at].end();
    };
    await Promise.all(pools.map((_, at) => work(at)));
    sql.fence();
    expect(await isRaised()).toBe(true);
  });

  test('each database of a name is raised, until it is unprotected or dropped', async () => {
    const tenants = [await tenant(), await tenant(), await tenant()];
    for (const { fence, table } of tenants) await fence.protect(table, old.lock);
    const admitted = async () => {
      await client.lock(old.lock).run(() => undefined);
      return tenants.map(({ fence }) => fence.counts().admitted);
    };
    expect(await admitted()).toEqual([1, 1, 1]);
    await tenants[0].fence.unprotect(tenants[0].table);
    await runAll(sql, tenants[1].drop);
    expect(await admitted()).toEqual([1, 1, 2]);
  });

  test('a name stays raised while it protects another table, and after a restore', async () => {
    const fence = sql.fence();
    await runAll(sql, 'CREATE TABLE second (id int PRIMARY KEY)');
    await fence.protect(['log', 'second'], old.lock);
    await fence.unprotect('second');
    const rename = (table, to) => `ALTER TABLE ${table} RENAME TO ${to}`;
    await runAll(sql, rename('log', 'log_away'), rename('raftd_fence', 'away'));
    await client.lock(old.lock).run(() => undefined);
    await runAll(sql, rename('log_away', 'log'), rename('away', 'raftd_fence'));
    expect(await raisedInBody()).toBe(true);
  });

  test.runIf(sql.dialect === 'mysql')('a full pool that does not wait is no obstacle', async () => {
    const pool = poolAt(sql, sql.url(), { connectionLimit: 1, waitForConnections: false });
    await sql.fence({}, pool).protect('log', old.lock);
    const held = await pool.getConnection();
    expect(await raisedInBody().finally(() => held.release())).toBe(true);
  });

  test.runIf(sql.dialect === 'mysql')(
    'without a second connection, a body must raise',
    async () => {
      const { hostname, port } = new URL(sql.url());
      const tunnel = vi.fn(() => {
        throw new Error('the tunnel has only one stream');
      });
      tunnel.mockImplementationOnce(() => connectSocket(Number(port), hostname));
      const db = await createConnection({ uri: sql.url(), stream: tunnel });
      onTestFinished(() => db.end());
      const fence = sql.fence({}, db);
      await fence.protect('log', old.lock);
      const other = await tenant();
      await other.fence.protect(other.table, old.lock);
      await client.lock(old.lock).run(async (lock) => {
        await other.fence.raise(lock);
        await expect(fence.write(lock, insert('early'))).rejects.toThrow(
          /single connection.*raise.*no second connection/,
        );
        await fence.raise(lock);
        await fence.protect('log', old.lock);
        await fence.write(lock, insert('raised'));
      });
      sql.fence();
      await client.lock(old.lock).run((lock) => fence.write(lock, insert('by a pool')));
      expect(await sql.values(LOG)).toEqual(['raised', 'by a pool']);
    },
  );

  test.runIf(sql.dialect === 'postgres')('a raise that can get no connection ends', async () => {
    const pool = poolAt(sql, sql.url(), { max: 1 });
    await sql.fence({}, pool).protect('log', old.lock);
    const held = await pool.connect();
    // No further connection can be opened.
    pool.options.connectionString = sql.url().replace(/\/\/\w+/, '//nobody');
    const running = client.lock(old.lock).run(() => undefined);
    await expect(running.finally(() => held.release())).rejects.toThrow('take the lock before');
    expect(await raisedInBody()).toBe(true);
  });

  test("another user's pool stands in for one that can no longer log in", async () => {
    await sql.fence().protect('log', `${name}/other`);
    await sql.connectUnprivileged();
    const migrations = poolAt(sql, sql.url().replace(/\/\/\w+/, '//worker'));
    const fence = sql.fence({}, migrations);
    vi.spyOn(fence, 'addTriggers').mockImplementation(() =>
      installersOf(sql).script('log', old.lock),
    );
    await fence.protect('log', old.lock);
    const method = sql.dialect === 'mysql' ? 'getConnection' : 'connect';
    using _login = vi.spyOn(migrations, method).mockRejectedValue(new Error('it has expired'));
    expect(await raisedInBody()).toBe(true);
  });

  test('a pool stands in for a closed one, whatever the other pools are', async () => {
    const migrations = poolAt(sql);
    const options = sql.dialect === 'postgres' ? { schema: sql.schema } : {};
    await sql.fence(options, migrations).protect('log', old.lock);
    await migrations.end();
    sql.fence({}, poolAt(sql, sql.url().replace(/\w+$/, 'missing')));
    const reader = poolAt(sql);
    const readOnly = 'SET SESSION TRANSACTION READ ONLY';
    reader.on('connection', (it) => it.query(readOnly));
    reader.on('connect', (it) => it.query(readOnly.replace('ION', 'ION CHARACTERISTICS AS')));
    await sql.fence({}, reader).maximum(old.lock);
    const body = vi.fn();
    await expect(client.lock(old.lock).run(body)).rejects.toThrow(/read.only/i);
    expect(body).not.toHaveBeenCalled();
    sql.fence();
    expect(await raisedInBody()).toBe(true);
  });

  test.each(['pool', 'connection'])('another pool stands in for a closed %s', async (kind) => {
    const db = kind === 'pool' ? sql.pool(1) : await sql.connect();
    await sql.fence({}, db).protect('log', old.lock);
    await db.end();
    // The end of the test closes it again.
    db.end = async () => undefined;
    sql.fence();
    expect(await raisedInBody()).toBe(true);
  });

  test('a connection that was returned to its pool is not used again', async () => {
    const pool = sql.pool(1);
    const db = await (pool.getConnection?.() ?? pool.connect());
    const fence = sql.fence({}, db);
    await fence.protect('log', old.lock).finally(() => db.release());
    sql.fence();
    expect([await raisedInBody(), fence.counts().admitted]).toEqual([true, 0]);
  });

  test("a worker's pool ends a transaction that the pool of protect may not end", async () => {
    const options = { takeoverAfterMs: 200, idleTimeoutMs: 0 };
    const fence = sql.fence(options);
    await fence.raise(old);
    const migrations = sql.fence(options, await sql.connectUnprivileged());
    await sql.fence({}, await sql.connect()).protect('log', old.lock);
    vi.spyOn(migrations, 'addTriggers').mockResolvedValue(undefined);
    await migrations.protect('log', old.lock);
    const resume = await pausedWrite(fence, old, 'frozen');
    expect(await raisedInBody()).toBe(true);
    expect(await resume()).not.toBe('ok');
  });

  test("the manual's update undoes a token of another cluster, and admits no older one", async () => {
    const fence = sql.fence();
    await fence.protect('log', old.lock);
    await sql.fence().write({ ...old, token: 2n ** 52n, holder: 'developer' }, insert('foreign'));
    const error = await first('election', () => undefined);
    expect(error).toMatchObject({ code: 'FENCED', foreignToken: true });
    const { lock, token, holder, current } = error;
    const values = { LOCK: lock, TOKEN: token, HOLDER: holder, CURRENT: current };
    const [postgres, mysql] = exampleText(
      'reference/fencing.md',
      'Tokens from another cluster',
      'sql',
    )
      .replace(/LOCK|TOKEN|HOLDER|CURRENT/g, (it) => values[it])
      .split('\n');
    const db = await sql.connect();
    await db.query({ postgres, mysql }[sql.dialect]);
    expect(await isRaised()).toBe(true);
    await client.lock(old.lock).run(async (held) => {
      await db.query('BEGIN');
      await sql.values(LOG, db);
      await fence.check(held, db);
      await db.query('COMMIT');
      await fence.write(tokensOf(held), insert('own'));
    });
    expect(await sql.values(LOG)).toEqual(['foreign', 'own']);
  });
}
