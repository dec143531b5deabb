import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import { connect as connectRaftd } from '@raftd/client';
import { createFence, SCHEMA_SQL } from '@raftd/fencing/postgres';
import { findDatabaseProgram, startCluster, startPgBouncer, startPostgres } from '@raftd/scripts';
import { drizzle } from 'drizzle-orm/node-postgres';
import pg from 'pg';
import { from as copyFrom } from 'pg-copy-streams';
import Cursor from 'pg-cursor';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { requireProgram } from '../../src/require-program.js';
import { A, B } from '../../suites/fencing/guard.js';
import { restoreGuardMemory } from '../../suites/fencing/guard-memory.js';
import {
  type Connection,
  insert,
  LOG,
  pausedWrite,
  recordWarnings,
  type SqlAdapter,
} from '../../suites/fencing/sql-adapter.js';
import { open } from '../../suites/fencing/library-setup.js';
import { reasonToSkip, startBehindPgpool } from '../../suites/fencing/pgpool.js';
import { testPostgresAccess } from '../../suites/fencing/postgres-access.js';
import { testApiRoles } from '../../suites/fencing/postgres-api-roles.js';
import { testPostgresCommits } from '../../suites/fencing/postgres-commits.js';
import { testPostgresRaise } from '../../suites/fencing/postgres-raise.js';
import { testPostgresInstall } from '../../suites/fencing/postgres-install.js';
import { testPostgresTakeover } from '../../suites/fencing/postgres-takeover.js';
import { testSqlContract } from '../../suites/fencing/sql-contract.js';
import { expectTakeovers } from '../../suites/fencing/sql-takeover.js';
import { outcome, useServer } from '../../suites/fencing/store-contract.js';

const PGPOOL = process.env['RAFTD_PGPOOL'] !== undefined;
const used = PGPOOL
  ? useServer('pgpool', () => startBehindPgpool({ connections: 90 }))
  : useServer('postgres', startPostgres);
let pool: pg.Pool;

beforeEach(async ({ skip, task }) => {
  const reason = PGPOOL ? reasonToSkip(task.fullTestName) : undefined;
  skip(reason !== undefined, reason);
  pool = new pg.Pool({ connectionString: used.proxy.url }).on('error', () => undefined);
  await pool.query(`DROP SCHEMA IF EXISTS public, a, "b's" CASCADE; CREATE SCHEMA public;
    CREATE TABLE log (id serial, value text)`);
  await used.server.catchUp?.();
  return () => pool.end();
});

async function connect(user = 'postgres') {
  // Pgpool logs in to the standby too, which must know the role.
  if (user !== 'postgres') await used.server.catchUp?.();
  const client = new pg.Client({
    host: used.server.directory,
    port: used.server.port,
    user,
    database: 'postgres',
  });
  await client.connect();
  onTestFinished(() => client.end());
  // The socket of a session that a takeover has ended can close after the write has returned.
  return client.on('error', () => undefined);
}

async function values(sql: string, connection: Connection = pool) {
  // Behind Pgpool, a test's own look at the data must not go to the standby.
  const text = connection === pool ? `/*NO LOAD BALANCE*/ ${sql}` : sql;
  return (await (connection as pg.Pool).query(text)).rows.map((row) => row.value);
}

async function connectUnprivileged() {
  await pool.query(`DROP ROLE IF EXISTS worker; CREATE ROLE worker LOGIN;
    GRANT USAGE ON SCHEMA public TO worker; GRANT USAGE ON log_id_seq TO worker;
    GRANT SELECT, INSERT, UPDATE ON raftd_fence, log TO worker`);
  return await connect('worker');
}

const adapter: SqlAdapter = {
  dialect: 'postgres',
  url: () => used.server.url,
  pool(max) {
    const own = new pg.Pool({ connectionString: used.server.url, max });
    onTestFinished(() => own.end());
    return own.on('error', () => undefined);
  },
  schema: 'public',
  dropTrigger: () => pool.query('DROP TRIGGER raftd_fence ON log'),
  connectUnprivileged,
  drizzle: (client) => drizzle(client as pg.Client),
  setDefaultIsolation: (level) => `SET default_transaction_isolation = '${level}'`,
  fence: (options, connection = pool) =>
    createFence(connection as pg.Pool, { allowUnprotected: true, ...options }),
  connect,
  values,
  restart: () => used.server.restart(),
  dropCommitReply: () => used.proxy.dropReplyTo(/COMMIT/),
  catchUp: () => used.server.catchUp?.(),
  rejectsNul: true,
  timedOut: 'SET LOCAL statement_timeout = 20; SELECT pg_sleep(1)',
  killSelf: 'SELECT pg_terminate_backend(pg_backend_pid())',
  lockWaits: 'SELECT 1 FROM pg_locks WHERE NOT granted',
};
testSqlContract(adapter);
describe('takeovers', () => testPostgresTakeover(adapter));
describe('access', () => testPostgresAccess(adapter));
describe('API roles', () => testApiRoles(adapter));
describe('unsafe installations', () => testPostgresInstall(adapter));
describe('commits', () => testPostgresCommits(adapter));
describe('the raise of PostgreSQL', () => testPostgresRaise(adapter));

test.each([1, 2, 100])(
  'a write with %i new locks takes the round trips of a plain transaction',
  async (count) => {
    // The list of families is read once a second.
    const now = vi.spyOn(performance, 'now').mockReturnValue(1);
    const query = vi.spyOn(pg.Client.prototype, 'query');
    onTestFinished(() => [now, query].forEach((spy) => spy.mockRestore()));
    const fence = createFence(pool);
    await fence.raise(A);
    query.mockClear();
    await fence.write(
      Array.from({ length: count }, (_, at) => ({ ...B, lock: `new/${at}` })),
      insert('first'),
    );
    expect(query).toHaveBeenCalledTimes(3);
  },
);

test('a grant that is replaced while its check waits is refused by an empty fence', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  await using client = await connectRaftd(cluster.endpoints);
  const [fence, db] = [createFence(pool), await connect()];
  await fence.install();
  await db.query('BEGIN; LOCK TABLE raftd_fence');
  const old = await client.lock('a').acquire({ ttlMs: 120_000 });
  const writing = outcome(fence.write(old, insert('stale')));
  await expect.poll(() => values(adapter.lockWaits)).toHaveLength(1);
  await old.release();
  await client.lock('a').acquire();
  await db.query('COMMIT');
  expect([await writing, await values(LOG)]).toEqual(['FENCED', []]);
});

test('behind PgBouncer, a successor writes in every state', async (context) => {
  requireProgram(context, 'pgbouncer');
  await using bouncer = await startPgBouncer(used.server);
  const admin = new pg.Client(bouncer.url.replace(/postgres$/, 'pgbouncer'));
  await admin.connect();
  await admin.query('SET default_pool_size = 40').finally(() => admin.end());
  const pooled = new pg.Pool({ connectionString: bouncer.url }).on('error', () => undefined);
  await expectTakeovers(adapter, bouncer.url, () => createFence(pooled)).finally(() =>
    pooled.end(),
  );
});

test('the client of a write takes every form of query, until the callback settles', async () => {
  const fence = createFence(pool);
  const sql = 'INSERT INTO log (value) VALUES ($1)';
  const kept = await fence.write(A, async (db) => {
    expect(db).toBeInstanceOf(pg.Client);
    await db.query({ name: 'add', text: sql, values: ['named'] });
    await new Promise((resolve) => db.query(sql, ['callback'], resolve));
    await new Promise((callback) => db.query({ text: sql, values: ['config'], callback }));
    await once(db.query(new pg.Query(sql, ['events'])), 'end');
    await pipeline(['copy\n'], db.query(copyFrom('COPY log (value) FROM STDIN')));
    (db as pg.PoolClient).release();
    await db.query('INSERT INTO log (value) VALUES ($$; COMMIT$$); -- ; COMMIT');
    expect(await db.query(new Cursor(LOG)).read(10)).toHaveLength(6);
    return db as pg.Client;
  });
  const ended = 'the guarded transaction has ended';
  expect(await new Promise((resolve) => kept.query(sql, ['late'], resolve))).toMatchObject({
    code: 'INVALID_OPERATION',
  });
  await expect(kept.query(new Cursor(LOG)).read(1)).rejects.toThrow(ended);
  await expect(pipeline(['x'], kept.query(copyFrom('COPY log FROM STDIN')))).rejects.toThrow(ended);
  expect(() => kept.end()).toThrow(ended);
  expect(await values(LOG)).toEqual(['named', 'callback', 'config', 'events', 'copy', '; COMMIT']);
});

test.each([
  ['returns', () => undefined, 'cursor or stream still open'],
  ['throws', () => Promise.reject(new Error('declined')), 'declined'],
])('a callback that %s with an open cursor is rolled back', async (_, end, message) => {
  await createFence(pool).install();
  const write = createFence(pool, { idleTimeoutMs: 1_000 }).write(A, async (db) => {
    await insert('lost')(db);
    await db.query(new Cursor('SELECT generate_series(1, 10)')).read(1);
    await end();
  });
  await expect(write).rejects.toThrow(message);
  await createFence(pool).raise(B);
  expect(await values(LOG)).toEqual([]);
});

const hasStatus = 'getTransactionStatus' in pg.Client.prototype;

test.each(hasStatus ? ['at once', 'at the end'] : ['at the end'])(
  'a COMMIT that bypasses the client of a write is noticed %s',
  async (when) => {
    const { prototype } = pg.Client;
    if (hasStatus && when === 'at the end') {
      const { getTransactionStatus } = prototype;
      delete prototype.getTransactionStatus;
      onTestFinished(() => void Object.assign(prototype, { getTransactionStatus }));
    }
    const client = await connect();
    const fence = createFence(client);
    if (when === 'at the end') await fence.protect('log', A.lock);
    const write = fence.write(A, async (db) => {
      await client.query('COMMIT');
      await outcome(insert('unguarded')(db));
    });
    expect(await outcome(write)).toBe('OUTCOME_UNKNOWN');
    const failed = fence.write(A, (db) => outcome(db.query('SELECT 1 / 0')));
    expect(await outcome(failed)).toBe('ROLLED_BACK');
    await fence.write(A, insert('guarded'));
    expect(await values(LOG)).toEqual(['guarded']);
  },
);

test('dropped functions are FENCE_DAMAGED until protect restores them', async () => {
  const [fence, db] = [createFence(pool), await connect()];
  await fence.protect('log', A.lock);
  await pool.query('DROP FUNCTION raftd_fence_check, raftd_fence_trigger CASCADE');
  await expect(fence.raise(A)).rejects.toThrow(/^FENCE_DAMAGED.*protect\(\)/);
  await db.query('BEGIN');
  expect(await outcome(fence.check(A, db))).toBe('FENCE_DAMAGED');
  await db.query('ROLLBACK');
  expect(await outcome(createFence(pool).raise(A))).toBe('FENCE_DAMAGED');
  await fence.protect('log', A.lock);
  await fence.write(A, insert('x'));
  expect(await outcome(insert('x')(pool))).toBe('RF003');
});

const checkSerializable = (fence, db, grant) =>
  drizzle(db).transaction((tx) => fence.check(grant, tx), { isolationLevel: 'serializable' });

test('behind a full PgBouncer, a check fails with a remedy that works', async (context) => {
  requireProgram(context, 'pgbouncer');
  restoreGuardMemory();
  await using bouncer = await startPgBouncer(used.server);
  const admin = new pg.Client(bouncer.url.replace(/postgres$/, 'pgbouncer'));
  await admin.connect();
  await admin.query('SET default_pool_size = 1').finally(() => admin.end());
  const pooled = new pg.Pool({ connectionString: bouncer.url }).on('error', () => undefined);
  const fence = createFence(pooled, { allowUnprotected: true });
  await fence.install();
  await expect(checkSerializable(fence, pooled, A)).rejects.toThrow(/^FENCE_BUSY.*pooler.*raise/);
  // The abandoned attempt of the check may store the first of these tokens.
  const grants = [A, ...[...'abc'].map((lock) => ({ ...A, lock }))];
  await Promise.all(
    grants.map((it) => fence.raise(it).then(() => checkSerializable(fence, pooled, it))),
  );
  await pooled.end();
});

test("the guard's own connection is set up like the pool's, waits for a takeover, and closes", async () => {
  await pool.query('CREATE SCHEMA a');
  const settings = "SET search_path = a; SET application_name = 'two'";
  const two = adapter.pool(2).on('connect', (it) => void outcome(it.query(settings)));
  const fence = createFence(two, { allowUnprotected: true });
  await fence.install();
  const [old, current] = [A, B].map((grant) => ['x', 'y'].map((lock) => ({ ...grant, lock })));
  const frozen = createFence(pool, { schema: 'a', idleTimeoutMs: 0 });
  const resumes = await Promise.all(old.map((it) => pausedWrite(frozen, it, 'stale')));
  await Promise.all(current.map((it) => checkSerializable(fence, two, it)));
  for (const resume of resumes) expect(await resume()).not.toBe('ok');
  const sessions = "SELECT FROM pg_stat_activity WHERE application_name = 'two'";
  await expect.poll(async () => (await values(sessions)).length - two.totalCount).toBe(0);
});

test("the guard's own connection emits the pool's events, in pairs", async () => {
  await pool.query('CREATE SCHEMA a');
  const single = adapter.pool(1);
  // The end of the pool can interrupt the last of these statements.
  single.on('acquire', (it) => void outcome(it.query('SET search_path = a')));
  const events = new Map<pg.PoolClient, string[]>();
  for (const name of ['connect', 'acquire', 'release', 'remove']) {
    single.on(name, (...args) => {
      events.set(args.at(-1), [...(events.get(args.at(-1)) ?? []), name]);
    });
  }
  const fence = createFence(single, { allowUnprotected: true });
  await fence.install();
  await checkSerializable(fence, single, A);
  await expect
    .poll(() => [...events.values()][1])
    .toEqual(['connect', 'acquire', 'release', 'remove']);
});

test.each([1, 0])("an error of the guard's idle connection reaches %i listeners", async (count) => {
  const single = adapter.pool(1).removeAllListeners('error');
  const [errors, removed] = [[], vi.fn()];
  if (count > 0) single.on('error', (error) => errors.push(error.code));
  const fence = createFence(single.on('remove', removed));
  await fence.install();
  const taken = await single.connect();
  // The guard keeps its connection only briefly, so nothing may run until the server has closed it.
  single.once('release', (_, client) => {
    if (client === taken) return;
    const sql = `SELECT pg_terminate_backend(${client.processID}, 60000)`;
    spawnSync(findDatabaseProgram('psql') ?? 'psql', ['-Xc', sql, used.server.url]);
  });
  await fence.maximum(A.lock).finally(() => taken.release());
  await expect.poll(() => removed).toHaveBeenCalled();
  expect(errors).toEqual(Array(count).fill('57P01'));
});

test('a check that may open no further connection says why', async () => {
  await createFence(pool).install();
  await connectUnprivileged();
  await pool.query('ALTER ROLE worker CONNECTION LIMIT 2');
  const single = new pg.Pool({
    connectionString: used.server.url.replace('postgres@', 'worker@'),
    max: 1,
  }).on('error', () => undefined);
  onTestFinished(() => single.end());
  await expect(checkSerializable(createFence(single), single, A)).rejects.toThrow(
    /^FENCE_BUSY.*too many connections.*raise/,
  );
});

test('a write that its own guard ends during a statement is FENCED', async () => {
  const [fence, db] = [createFence(adapter.pool(1), { takeoverAfterMs: 1_000 }), await connect()];
  await db.query('SELECT pg_advisory_lock(1)');
  const old = outcome(fence.write(A, (it) => it.query('SELECT pg_advisory_lock(1)')));
  await expect.poll(() => values(adapter.lockWaits)).toHaveLength(1);
  await fence.raise(B);
  expect(await old).toBe('FENCED');
});

test('a full lock table is reported with its setting', async () => {
  const [fence, db] = [createFence(adapter.pool(1)), await connect()];
  await fence.raise(A);
  await outcome(db.query('SELECT count(pg_advisory_lock(n)) FROM generate_series(1, 1000000) n'));
  const grants = Array.from({ length: 100 }, (_, at) => ({ ...A, lock: `${at}` }));
  const error = await fence.raise(grants).catch((it) => it);
  await db.query('SELECT pg_advisory_unlock_all()');
  expect(`${error.code} ${error.message}`).toMatch(/^53200 .*max_locks_per_transaction/);
});

test('the script leaves the functions of a later release', async () => {
  await pool.query(SCHEMA_SQL.replace(/-- version \d+/, '-- version 99'));
  await pool.query(SCHEMA_SQL);
  const [body] = await values("SELECT pg_get_functiondef('raftd_fence_check'::regproc) AS value");
  expect(body).toContain('-- version 99');
});

test('a first check above READ COMMITTED is refused without a pool', async () => {
  await createFence(pool).install();
  const client = await connect();
  await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ');
  const check = createFence(client).check({ ...B, token: B.token + 1n }, client);
  await expect(check).rejects.toThrow(/^INVALID_OPERATION.*call raise/);
});

test('a check against a second fence table does not open a protected table', async () => {
  await pool.query('CREATE SCHEMA a');
  const client = await connect();
  await client.query('SET search_path = a, public');
  const other = createFence(client);
  await other.raise(A);
  const fence = createFence(pool, { schema: 'public' });
  await fence.protect('log', 'billing');
  await fence.raise(B);
  expect(await outcome(other.write(A, insert('stale')))).toBe('RF003');
  const overridden = client.query('SELECT a.raftd_fence_override(); DELETE FROM log');
  expect(await outcome(overridden)).toBe('RF003');
  await expect(other.protect('log', 'billing')).rejects.toThrow('the fence of another schema');
  expect(await values(LOG)).toEqual([]);
});

test('the schema option gives writers with different search paths one fence', async () => {
  await pool.query('CREATE SCHEMA a');
  const client = await connect();
  await client.query('SET search_path = a, public');
  const [first, second] = [client, pool].map((db) => createFence(db, { schema: "b's" }));
  await Promise.all([first.raise(A), second.install()]);
  await second.protect('log', 'billing');
  await second.write(B, insert('of B'));
  expect(await outcome(first.write(A, insert('stale')))).toBe('FENCED');
  await client.query('BEGIN');
  await first.check(B, client);
  await insert('checked')(client);
  await client.query('COMMIT');
  expect(await values(LOG)).toEqual(['of B', 'checked']);
  expect(await values("SELECT current_setting('search_path') AS value", client)).toEqual([
    'a, public',
  ]);
  expect(() => createFence(pool, { schema: '' })).toThrow('schema must be');
});

test('protect covers writes through a parent, and to present and later partitions', async () => {
  const fence = createFence(pool);
  await pool.query(`CREATE TABLE whole (n int) PARTITION BY LIST (n);
    CREATE TABLE one PARTITION OF whole FOR VALUES IN (1);
    CREATE TABLE two PARTITION OF whole FOR VALUES IN (2);
    CREATE TABLE base (n int); CREATE TABLE child () INHERITS (base);
    INSERT INTO child VALUES (1)`);
  const expectProtected = async (sql: string) => {
    expect(await outcome(pool.query(sql)), sql).toBe('RF003');
    await fence.write(A, (db) => db.query(sql));
  };
  await fence.protect('one', 'billing');
  await expectProtected('INSERT INTO whole VALUES (1)');
  await pool.query('INSERT INTO whole VALUES (2)');
  await fence.protect('child', 'billing');
  await expectProtected('UPDATE base SET n = 2');
  await fence.protect('whole', 'billing');
  await pool.query('CREATE TABLE three PARTITION OF whole FOR VALUES IN (3)');
  await expectProtected('TRUNCATE two');
  await expectProtected('INSERT INTO three VALUES (3)');
  await fence.unprotect('whole');
  await pool.query('INSERT INTO whole VALUES (1), (2), (3)');
});

test('a new partition makes protect neither wait nor fail', async () => {
  const fence = createFence(pool, { idleTimeoutMs: 0, takeoverAfterMs: 250 });
  await pool.query(`CREATE TABLE whole (n int) PARTITION BY LIST (n);
    CREATE TABLE one PARTITION OF whole FOR VALUES IN (1)`);
  for (const lock of ['billing', 'other']) await fence.protect('whole', lock);
  const worker = createFence(await connectUnprivileged());
  await pool.query(`GRANT TRIGGER, UPDATE ON whole TO worker;
    CREATE TABLE two PARTITION OF whole FOR VALUES IN (2);
    CREATE TABLE three PARTITION OF whole FOR VALUES IN (3)`);
  const warnings = recordWarnings();
  await worker.protect('whole', 'billing');
  expect(warnings()).toMatch(/^RAFTD_PARTITION_SKIPPED.*partition two.*permission denied/);
  await fence.write(A, async (db) => {
    await db.query('INSERT INTO whole VALUES (1), (3)');
    await fence.protect('whole', 'billing');
  });
  expect(warnings()).toMatch(/partition three.*lock timeout/);
  await fence.write({ ...A, lock: 'other' }, (db) => db.query('INSERT INTO two VALUES (2)'));
  for (const sql of ['TRUNCATE two', 'DELETE FROM three']) {
    expect(await outcome(pool.query(sql)), sql).toBe('RF003');
  }
  await fence.protect('whole', 'billing');
  expect(await outcome(pool.query('TRUNCATE three'))).toBe('RF003');
});

test('the lock of a row follows it between partitions, and does not allow TRUNCATE', async () => {
  const fence = createFence(pool);
  await pool.query(`CREATE TABLE whole (n int) PARTITION BY LIST (n);
    CREATE TABLE one PARTITION OF whole FOR VALUES IN (1); INSERT INTO whole VALUES (1)`);
  await fence.protect(['whole'], { prefix: 'n/', column: 'n' });
  await pool.query('CREATE TABLE two PARTITION OF whole FOR VALUES IN (2)');
  const both = ['n/1', 'n/2'].map((lock) => ({ ...A, lock }));
  const send = (grant, sql) => outcome(fence.write(grant, (db) => db.query(sql)));
  for (const grant of both) expect(await send(grant, 'UPDATE whole SET n = 2')).toBe('RF003');
  expect(await send(both, 'UPDATE whole SET n = 2')).toBe('ok');
  expect(await send(both, 'TRUNCATE whole')).toBe('RF003');
  expect(await outcome(pool.query('DELETE FROM two'))).toBe('RF003');
});

test('a role without grants cannot change which tables are watched', async () => {
  await createFence(pool).protect('log', 'billing');
  await pool.query(`DROP ROLE IF EXISTS guest; CREATE ROLE guest LOGIN;
    GRANT USAGE ON SCHEMA public TO guest; CREATE TABLE customers ()`);
  const guest = await connect('guest');
  await guest.query(`SELECT raftd_fence_record('customers', 'billing');
    CREATE TEMP TABLE own (); SELECT raftd_fence_protect('own', 'billing');
    DROP TRIGGER raftd_fence ON own`);
  await createFence(pool).raise(A);
  await adapter.dropTrigger();
  await guest.query("SELECT raftd_fence_record('log', NULL), raftd_fence_record('log', 'billing')");
  expect(await outcome(createFence(pool).raise(A))).toBe('FENCE_DAMAGED');
});

test('a connection to a server that became read-only leaves the pool', async () => {
  const single = adapter.pool(1);
  const fence = createFence(single);
  await fence.raise(A);
  await single.query('SET default_transaction_read_only = on');
  expect([await outcome(fence.raise(A)), await outcome(fence.raise(A))]).toEqual(['25006', 'ok']);
});

test('several locks can protect one table, and repeating one waits for no writer', async () => {
  const fence = createFence(pool, { idleTimeoutMs: 0 });
  const locks = ['shard/0', 'shard\\000/ä', 'Ā'];
  await Promise.all(locks.map((lock) => fence.protect('log', lock)));
  for (const lock of locks) {
    await fence.write({ ...A, lock }, (db) =>
      insert('x')(db).then(() => fence.protect('log', lock)),
    );
  }
  expect(await outcome(fence.write(A, insert('x')))).toBe('RF003');
  expect(await values(LOG)).toHaveLength(3);
});

test('named users are matched after SET ROLE, must exist, and other users need no access', async () => {
  const odd = `o'dd,"r\\ole`;
  const role = pg.escapeIdentifier(odd);
  await pool.query(`DROP ROLE IF EXISTS ${role}; CREATE ROLE ${role};
    GRANT USAGE ON SCHEMA public TO PUBLIC; GRANT ALL ON log, log_id_seq TO PUBLIC`);
  const fence = createFence(pool, { schema: 'a' });
  await expect(fence.protect('log', A.lock, { users: ['typo'] })).rejects.toThrow('role "typo"');
  await fence.protect('log', A.lock, { users: [odd] });
  await fence.protect('log', A.lock, { users: ['pg_monitor'] });
  await adapter.catchUp();
  const client = await connect();
  await client.query(`SET ROLE ${role}`);
  expect(await outcome(insert('x')(client))).not.toBe('ok');
  await client.query('SET ROLE pg_signal_backend');
  await insert('without access to the fence')(client);
  await pool.query('ALTER TABLE log DISABLE TRIGGER ALL');
  expect(await outcome(fence.raise(A))).toBe('FENCE_DAMAGED');
  await fence.protect('log', A.lock, { users: [odd] });
  await fence.raise(A);
});

test("check leaves pg's prototype alone, and warns if Kysely has another pool", async () => {
  const warnings = recordWarnings();
  const library = await open(adapter, 'Kysely');
  const before = Object.getOwnPropertyDescriptor(pg.Client.prototype, 'query');
  Object.defineProperty(pg.Client.prototype, 'query', { writable: false });
  onTestFinished(() => void Object.defineProperty(pg.Client.prototype, 'query', before));
  await library.charge(adapter.fence({}, library.pool), A, 1, 1);
  expect(warnings()).toBe('');
  await library.charge(adapter.fence(), A, 2, 1);
  expect(warnings()).toContain('Pass the same pg.Pool to both');
});

test('a new guard repairs a dropped table and says so', async () => {
  await createFence(pool).install();
  await pool.query('DROP TABLE raftd_fence');
  const warnings = recordWarnings();
  await createFence(pool).raise(A);
  expect(warnings()).toContain('raftd_fence was dropped');
});

test('invalid names and options are refused', async () => {
  expect(await outcome(createFence(pool).raise({ ...A, lock: 'a\0' }))).toBe('INVALID_GRANT');
  expect(() => createFence(pool, { idleTimeoutMs: -1 })).toThrow('idleTimeoutMs must be');
});

test('the trigger refuses writes without a check of its lock in the same transaction', async () => {
  const client = await connect();
  const fence = createFence(client);
  const table = '"a\'; DROP TABLE log"';
  const grant = { ...A, lock: "ä'\\%s" };
  await client.query(`CREATE TABLE ${table} (n int)`);
  await fence.protect(table, grant.lock);
  for (const sql of [
    `INSERT INTO ${table} VALUES (1)`,
    `UPDATE ${table} SET n = 2`,
    `DELETE FROM ${table}`,
    `TRUNCATE ${table}`,
  ]) {
    await fence.write(grant, (db) => db.query(sql));
    expect(await outcome(client.query(sql))).toBe('RF003');
    expect(await outcome(fence.write(B, (db) => db.query(sql)))).toBe('RF003');
  }
  expect(await fence.maximum(grant.lock)).toEqual({ token: A.token, holder: 'A' });
});

test('a role without CREATE can use an installed fence', async () => {
  await createFence(pool).install();
  const client = await connectUnprivileged();
  await createFence(client).raise(B);
  expect(await outcome(createFence(client).raise(A))).toBe('FENCED');
});

test('psql installs the output of raftctl fence sql and shares the fence with Node.js', async () => {
  const bin = fileURLToPath(new URL('../../../packages/cli/bin/raftctl.js', import.meta.url));
  const schema = spawnSync(process.execPath, [bin, 'fence', 'sql', 'postgres']).stdout.toString();
  const psql = (input: string) => {
    const args = ['-X1', '-f-', '-vON_ERROR_STOP=1', '-vVERBOSITY=verbose', used.server.url];
    return spawnSync(findDatabaseProgram('psql') ?? 'psql', args, { input, encoding: 'utf8' });
  };
  const write = (token: bigint | number, holder: string) =>
    psql(`SELECT raftd_fence_check('billing', ${token}, '${holder}');
      INSERT INTO log (value) VALUES ('${holder}');`).stderr;
  expect(psql(`${schema} SELECT raftd_fence_protect('log', 'billing');`).status).toBe(0);
  expect(write(A.token, 'A')).toBe('');
  await createFence(pool).raise(B);
  expect(psql(schema).status).toBe(0);
  expect(write(A.token, 'A')).toContain(`RF001: FENCED: token ${A.token} is below ${B.token}`);
  expect(write(B.token, 'C')).toContain('RF002');
  expect(write(0, 'B')).toContain('RF003');
  expect(write(2 ** 53, 'B')).toContain('RF004');
  expect(await values(LOG)).toEqual(['A']);
});
