import { createFence } from '@raftd/fencing/mysql';
import { startMariaDb, startMySql } from '@raftd/scripts';
import { drizzle } from 'drizzle-orm/mysql2';
import { createPool as createCallbackPool } from 'mysql2';
import { createConnection, createPool, type Pool, type RowDataPacket } from 'mysql2/promise';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { A, B } from '../suites/fencing/guard.js';
import { type Connection, insert, LOG, pausedWrite } from '../suites/fencing/sql-adapter.js';
import { testSqlContract } from '../suites/fencing/sql-contract.js';
import { outcome, useServer } from '../suites/fencing/store-contract.js';

const MYSQLD = process.env['RAFTD_MYSQLD'];
const used = MYSQLD
  ? useServer(MYSQLD, () => startMySql(MYSQLD))
  : useServer('mariadbd', startMariaDb);
let pool: Pool;

beforeEach(async () => {
  pool = createPool(used.proxy.url);
  await pool.query('DROP TABLE IF EXISTS log, raftd_fence');
  await pool.query('CREATE TABLE log (id SERIAL, value TEXT)');
  return () => pool.end();
});

async function connect(user = 'root') {
  const connection = await createConnection(used.server.url.replace('root', user));
  onTestFinished(() => connection.destroy());
  return connection;
}

async function values(sql: string, connection: Connection = pool) {
  const [rows] = await (connection as Pool).query<RowDataPacket[]>(sql);
  return rows.map((row) => row['value']);
}

testSqlContract({
  dialect: 'mysql',
  url: () => used.server.url,
  async connectUnprivileged() {
    await pool.query("CREATE USER IF NOT EXISTS worker@'127.0.0.1'");
    await pool.query("GRANT SELECT, INSERT, UPDATE ON test.* TO worker@'127.0.0.1'");
    return await connect('worker');
  },
  drizzle: (connection) => drizzle(connection as Pool),
  setDefaultIsolation: (level) => `SET SESSION TRANSACTION ISOLATION LEVEL ${level}`,
  fence: (options, connection = pool) => createFence(connection as Pool, options),
  connect,
  values,
  restart: () => used.server.restart(),
  dropCommitReply: () => used.proxy.dropReplyTo(/COMMIT/),
  killSelf: 'KILL CONNECTION_ID()',
  lockWaits: MYSQLD
    ? 'SELECT DISTINCT requesting_thread_id FROM performance_schema.data_lock_waits'
    : "SELECT 1 FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'",
});

test('a write that waits for a newer token does not read the list of lock holders', async () => {
  await createFence(pool).raise(A);
  const resume = await pausedWrite(createFence(pool, { idleTimeoutMs: 0 }), B, 'of B');
  await pool.query("SET GLOBAL log_output = 'TABLE', GLOBAL general_log = 1");
  const sent = async (text) =>
    (await values('SELECT CONVERT(argument USING utf8mb4) AS value FROM mysql.general_log')).filter(
      (query) => query.includes(text),
    );
  const write = outcome(createFence(pool, { takeoverAfterMs: 100 }).write(A, insert('of A')));
  await expect.poll(async () => (await sent('SHOW PROCESSLIST')).length).toBeGreaterThan(2);
  await pool.query('SET GLOBAL general_log = 0');
  expect([await resume(), await write]).toEqual(['ok', 'FENCED']);
  expect(await sent('lock_waits')).toEqual([]);
});

test('a naive text column confuses lock names that our table keeps apart', async () => {
  await insert('billing')(pool);
  expect(await values("SELECT value FROM log WHERE value = 'Billing '")).toEqual(['billing']);
  await createFence(pool).raise(B);
  expect(await createFence(pool).maximum('Billing ')).toBe(undefined);
});

test.each([
  ['ROLLBACK', 'ROLLED_BACK'],
  ['TRUNCATE log', 'INVALID_OPERATION'],
  ['/*!50000 SET autocommit = 1 */', 'INVALID_OPERATION'],
])('%s fails the write, even if the callback goes on', async (sql, code) => {
  const fence = createFence(pool);
  await fence.write(A, insert('kept'));
  const write = fence.write(A, async (connection) => {
    await insert('before')(connection);
    await outcome(connection.query(sql));
    await outcome(insert('after')(connection));
  });
  expect(await outcome(write)).toBe(code);
  expect(await values(LOG)).toEqual(['kept']);
});

test.each([
  ['DO 0', 'ok', ['charged']],
  ['START TRANSACTION', 'INVALID_OPERATION', []],
  ['COMMIT', 'OUTCOME_UNKNOWN', []],
])(
  'a procedure that runs %s writes only inside the guarded transaction',
  async (sql, code, log) => {
    for (const name of ['bill', 'charge']) await pool.query(`DROP PROCEDURE IF EXISTS ${name}`);
    await pool.query(`CREATE PROCEDURE charge() BEGIN
    ${sql}; INSERT INTO log (value) VALUES ('charged'); ${code === 'ok' ? '' : 'COMMIT;'} END`);
    await pool.query('CREATE PROCEDURE bill() CALL `test`.`charge`()');
    expect(await outcome(createFence(pool).write(A, (db) => db.query('call bill')))).toBe(code);
    expect(await values(LOG)).toEqual(log);
  },
);

test('a caught deadlock fails the write, and no later statement is sent', async () => {
  const fence = createFence(pool);
  await fence.write(A, (db) => db.query("INSERT INTO log VALUES (1, '1'), (2, '2')"));
  const update = (db: Connection, id: number) =>
    db.query(`UPDATE log SET value = 0 WHERE id = ${id}`);
  // InnoDB rolls back the transaction that has changed fewer rows.
  const rival = await connect();
  await rival.query('BEGIN');
  await rival.query('INSERT INTO log (value) SELECT 0 FROM information_schema.collations');
  await update(rival, 2);
  const write = fence.write(A, async (db) => {
    await update(db, 1);
    await Promise.allSettled([update(rival, 1), update(db, 2)]);
    expect(await outcome(db.query('DO 0'))).toBe('ER_LOCK_DEADLOCK');
  });
  expect(await outcome(write)).toBe('ER_LOCK_DEADLOCK');
});

test('the connection of a write takes every form of query, until the callback settles', async () => {
  const sql = 'INSERT INTO log (value) VALUES (?)';
  const [kept, statement] = await createFence(pool).write(A, async (db) => {
    await db.query('CREATE TEMPORARY TABLE scratch (n INT)');
    await db.beginTransaction();
    await db.execute(sql, ['executed']);
    await db.commit();
    const batch = [['batch']];
    const queued = [db.query('DO 0'), db.query('INSERT INTO log (value) VALUES ?', [batch])];
    batch.length = 0;
    await Promise.all(queued);
    const prepared = await db.prepare(sql);
    await prepared.execute(['prepared']);
    db.release();
    await new Promise((resolve) => db.connection.query(sql, ['callback'], resolve));
    expect(await db.connection.query(LOG).stream().toArray()).toHaveLength(4);
    expect(await db.connection.execute(LOG).stream().toArray()).toHaveLength(4);
    return [db, prepared];
  });
  for (const use of [
    () => kept.execute(sql, ['late']),
    () => statement.execute(['late']),
    () => kept.prepare(sql),
    () => kept.commit(),
    () => kept.connection.promise().query(sql, ['late']),
    () => kept.connection.query(sql, ['late']).stream().toArray(),
    () => kept.destroy(),
  ]) {
    await expect(async () => use(), String(use)).rejects.toThrow('transaction has ended');
  }
  expect(await values(LOG)).toEqual(['executed', 'batch', 'prepared', 'callback']);
});

test('session settings are restored, and the default engine is not used', async () => {
  const connection = await connect();
  await connection.query('SET wait_timeout = 777, default_storage_engine = MyISAM');
  const fence = createFence(connection);
  await expect(fence.write(B, () => Promise.reject(new Error('no')))).rejects.toThrow('no');
  await fence.raise(A);
  const settings = "SELECT CONCAT(@@wait_timeout, ' ', @@autocommit + 0) AS value";
  expect(await values(settings, connection)).toEqual(['777 1']);
  await insert('not read-only')(connection);
});

test('a callback pool with its own row format works', async () => {
  const other = createCallbackPool({
    uri: used.server.url,
    nestTables: true,
    namedPlaceholders: true,
  });
  onTestFinished(() => other.promise().end());
  await createFence(other).raise(B);
  expect(await outcome(createFence(other).raise(A))).toBe('FENCED');
});
