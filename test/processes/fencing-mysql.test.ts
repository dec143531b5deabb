import { createFence } from '@raftd/fencing/mysql';
import { startMariaDb } from '@raftd/scripts';
import { createPool as createCallbackPool } from 'mysql2';
import { createConnection, createPool, type Pool, type RowDataPacket } from 'mysql2/promise';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { A, B } from '../suites/fencing/guard.js';
import { type Connection, insert, LOG, testSqlContract } from '../suites/fencing/sql-contract.js';
import { outcome, useServer } from '../suites/fencing/store-contract.js';

const used = useServer('mariadbd', startMariaDb);
let pool: Pool;

beforeEach(async () => {
  pool = createPool(used.proxy.url);
  await pool.query('DROP TABLE IF EXISTS log, raftd_fence');
  await pool.query('CREATE TABLE log (id SERIAL, value TEXT)');
  return () => pool.end();
});

async function connect() {
  const connection = await createConnection(used.server.url);
  onTestFinished(() => connection.end());
  return connection;
}

async function values(sql: string, connection: Connection = pool) {
  const [rows] = await (connection as Pool).query<RowDataPacket[]>(sql);
  return rows.map((row) => row['value']);
}

testSqlContract({
  fence: (options, connection = pool) => createFence(connection as Pool, options),
  connect,
  values,
  restart: () => used.server.restart(),
  dropCommitReply: () => used.proxy.dropReplyTo(/COMMIT/),
  killSelf: 'KILL CONNECTION_ID()',
  lockWaits: "SELECT 1 FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'",
});

test('a naive text column confuses lock names that our table keeps apart', async () => {
  await insert('billing')(pool);
  expect(await values("SELECT value FROM log WHERE value = 'Billing '")).toEqual(['billing']);
  await createFence(pool).raise(B);
  expect(await createFence(pool).maximum('Billing ')).toBe(undefined);
});

test.each(['ROLLBACK', 'TRUNCATE log'])(
  'nothing commits after %s has released the fence',
  async (sql) => {
    const fence = createFence(pool);
    const write = fence.write(A, async (connection) => {
      await connection.query(sql);
      await fence.raise(B);
      await insert('stale')(connection);
    });
    expect(await outcome(write)).toBe('OUTCOME_UNKNOWN');
    expect(await values(LOG)).toEqual([]);
  },
);

test('session settings are restored, and the default engine is not used', async () => {
  const connection = await connect();
  await connection.query('SET wait_timeout = 777, default_storage_engine = MyISAM');
  const fence = createFence(connection);
  await expect(fence.write(B, () => Promise.reject(new Error('no')))).rejects.toThrow('no');
  await fence.raise(A);
  const settings = "SELECT CONCAT(@@wait_timeout, ' ', @@autocommit + 0) AS value";
  expect(await values(settings, connection)).toEqual(['777 1']);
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
