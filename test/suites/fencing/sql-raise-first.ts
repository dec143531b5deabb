import { randomUUID } from 'node:crypto';
import { connect as connectSocket } from 'node:net';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { createConnection, createPool } from 'mysql2/promise';
import pg from 'pg';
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
import { outcome } from './store-contract.js';

/** Each calls `body` under the lock `NAME/0`, and passes its errors to `onError`. */
const KINDS = {
  election: (client, name, body, options) => client.election(`${name}/0`).run(options, body),
  tick: (client, name, body, options) =>
    client.schedule(`${name}/0`, { cron: '@every 1s', retries: 5, ...options }, body),
  shard: (client, name, body, options) =>
    client.shards(name, { count: 1, ...options }, (_, leadership) => body(leadership)),
  lock: (client, name, body, { onError }) => client.lock(`${name}/0`).run(body).catch(onError),
  locks: (client, name, body, { onError }) =>
    client
      .locks([`${name}/0`, `a/${name}`])
      .run(body)
      .catch(onError),
  campaign: (client, name, body, { onError }) =>
    client.election(`${name}/0`).campaign().then(body, onError),
  acquire: (client, name, body, { onError }) =>
    client.lock(`${name}/0`).acquire().then(body, onError),
  'acquire of several': (client, name, body, { onError }) =>
    client
      .locks([`${name}/0`, `a/${name}`])
      .acquire()
      .then(body, onError),
};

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

  /** Resolves with the first result of the body, or with the first error. */
  function first(kind, body) {
    const stop = new AbortController();
    return new Promise((resolve) => {
      const options = { signal: stop.signal, onError: resolve };
      KINDS[kind](client, name, async (it) => resolve(await body(it)), options).catch(resolve);
    }).finally(() => stop.abort());
  }
  const isRaised = async (fence = sql.fence()) => (await outcome(fence.precheck(old))) === 'FENCED';
  const raisedInBody = () => client.lock(old.lock).run(() => isRaised());

  function poolAt(url, options = {}) {
    const pool =
      sql.dialect === 'mysql'
        ? createPool({ uri: url, ...options })
        : new pg.Pool({ connectionString: url, ...options }).on('error', () => undefined);
    onTestFinished(() => pool.end().catch(() => undefined));
    return pool;
  }

  /** A guard with a table `log` and a fence table of its own, and the statement that drops both. */
  async function tenant() {
    const schema = `t${randomUUID().slice(0, 8)}`;
    const isMysql = sql.dialect === 'mysql';
    const drop = `DROP SCHEMA IF EXISTS ${schema} ${isMysql ? '' : 'CASCADE'}`;
    const db = await sql.connect();
    await db.query(`CREATE SCHEMA ${schema}`);
    await db.query(`CREATE TABLE ${schema}.log (id serial, value text)`);
    onTestFinished(() => db.query(drop));
    const fence = isMysql
      ? sql.fence({}, poolAt(sql.url().replace(/test$/, schema)))
      : sql.fence({ schema });
    return { fence, table: isMysql ? 'log' : `${schema}.log`, drop };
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
    await (await sql.connect()).query('DROP TABLE raftd_fence');
    const body = vi.fn();
    expect(await first(kind, body)).toMatchObject({ code: 'FENCE_DAMAGED' });
    expect(body).not.toHaveBeenCalled();
    await sql.fence().install();
    await client.lock(old.lock).run({ waitMs: 20_000 }, body);
  });

  test.each(['election', 'tick', 'shard'])(
    '%s: the body starts once the database is back',
    async (kind) => {
      await sql.fence().protect('log', old.lock);
      const db = await sql.connect();
      await db.query('ALTER TABLE raftd_fence RENAME TO away');
      const onError = vi
        .fn()
        .mockImplementationOnce(() => db.query('ALTER TABLE away RENAME TO raftd_fence'));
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
    const transact = vi.spyOn(fence, 'transact');
    // A busy machine can delay the body, after which `raise` rightly sends its own transaction.
    const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
    onTestFinished(() => now.mockRestore());
    await client.lock(old.lock).run(async (lock) => {
      await fence.raise(lock);
      expect(transact).toHaveBeenCalledOnce();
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
    const fence = sql.fence({}, db);
    await fence.protect('log', old.lock);
    expect(await raisedInBody()).toBe(true);
    await db.query('BEGIN');
    await client.lock(old.lock).run((lock) => fence.check(lock, db).then(() => insert('x')(db)));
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
    const pools = Array.from({ length: 6 }, () => poolAt(sql.url()));
    const fences = pools.map((pool) => sql.fence({}, pool));
    for (const fence of fences) await fence.protect('log', { prefix: `${name}/` });
    await client.lock(old.lock).run(() => undefined);
    expect(fences.map((it) => it.counts().admitted)).toEqual([0, 0, 0, 0, 0, 1]);
    const work = async (at) => {
      for (let round = 0; round < 3 * (6 - at); round += 1) {
        await client.lock(`${name}/${at}`).run(() => undefined);
      }
      await pools[at].end();
    };
    await Promise.all(pools.map((_, at) => work(at)));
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

  test('a pool that is only busy gets no extra connection', async () => {
    const pool = sql.pool(2);
    await sql.fence({}, pool).protect('log', { prefix: `${name}/` });
    const connections = new Set();
    pool.on('acquire', (it) => connections.add(it));
    const names = Array.from({ length: 200 }, (_, at) => `${name}/${at}`);
    await Promise.all(names.map((it) => client.lock(it).run(() => undefined)));
    expect(connections.size).toBe(2);
  });

  test.runIf(sql.dialect === 'mysql')('a full pool that does not wait is no obstacle', async () => {
    const pool = poolAt(sql.url(), { connectionLimit: 1, waitForConnections: false });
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
        await expect(fence.write(lock, insert('early'))).rejects.toThrow('call raise() before you');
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
    const pool = poolAt(sql.url(), { max: 1 });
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
    const migrations = poolAt(sql.url().replace(/\/\/\w+/, '//worker'));
    const fence = sql.fence({}, migrations);
    vi.spyOn(fence, 'addTriggers').mockImplementation(() =>
      installersOf(sql).script('log', old.lock),
    );
    await fence.protect('log', old.lock);
    const method = sql.dialect === 'mysql' ? 'getConnection' : 'connect';
    using _login = vi.spyOn(migrations, method).mockRejectedValue(new Error('it has expired'));
    using _ping = vi.spyOn(fence, 'ping').mockResolvedValue(undefined);
    expect(await raisedInBody()).toBe(true);
  });

  test('a pool stands in for a closed one, whatever the other pools are', async () => {
    const migrations = poolAt(sql.url());
    const options = sql.dialect === 'postgres' ? { schema: sql.schema } : {};
    await sql.fence(options, migrations).protect('log', old.lock);
    await migrations.end();
    sql.fence({}, poolAt(sql.url().replace(/\w+$/, 'missing')));
    const reader = poolAt(sql.url());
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

  test('with two clusters and two protected databases, none gets a foreign token', async () => {
    await using other = await startCluster({ nodes: 1 });
    const otherClient = await connect(other.endpoints);
    await sql.fence().protect('log', old.lock);
    expect(await raisedInBody()).toBe(true);
    const { fence: second, table } = await tenant();
    await second.protect(table, old.lock);
    await otherClient.lock(old.lock).run(() => undefined);
    expect(second.counts().admitted).toBe(0);
    await otherClient.close();
    await client.lock(old.lock).run(() => undefined);
    expect(second.counts().admitted).toBe(1);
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
