import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { createFence } from '@raftd/fencing/postgres';
import { findDatabaseProgram, startPostgres } from '@raftd/scripts';
import pg from 'pg';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { A, B } from '../suites/fencing/guard.js';
import { type Connection, insert, LOG, testSqlContract } from '../suites/fencing/sql-contract.js';
import { outcome, useServer } from '../suites/fencing/store-contract.js';

const used = useServer('postgres', startPostgres);
let pool: pg.Pool;

beforeEach(async () => {
  pool = new pg.Pool({ connectionString: used.proxy.url }).on('error', () => undefined);
  await pool.query(`DROP SCHEMA public CASCADE; CREATE SCHEMA public;
    CREATE TABLE log (id serial, value text)`);
  return () => pool.end();
});

async function connect() {
  const client = new pg.Client({
    host: used.server.directory,
    port: used.server.port,
    user: 'postgres',
  });
  await client.connect();
  onTestFinished(() => client.end());
  return client;
}

async function values(sql: string, connection: Connection = pool) {
  return (await (connection as pg.Pool).query(sql)).rows.map((row) => row.value);
}

testSqlContract({
  fence: (options, connection = pool) => createFence(connection as pg.Pool, options),
  connect,
  values,
  restart: () => used.server.restart(),
  dropCommitReply: () => used.proxy.dropReplyTo(/COMMIT/),
  rejectsNul: true,
  killSelf: 'SELECT pg_terminate_backend(pg_backend_pid())',
  lockWaits: 'SELECT 1 FROM pg_locks WHERE NOT granted',
});

test('a caught statement error is ROLLED_BACK, not success', async () => {
  const write = createFence(pool).write(A, async (client) => {
    await insert('lost')(client);
    await outcome(client.query('SELECT 1 / 0'));
  });
  expect(await outcome(write)).toBe('ROLLED_BACK');
  expect(await values(LOG)).toEqual([]);
});

test('a commit that the server refuses keeps its error', async () => {
  await pool.query('ALTER TABLE log ADD UNIQUE (value) DEFERRABLE INITIALLY DEFERRED');
  await insert('twice')(pool);
  expect(await outcome(createFence(pool).write(A, insert('twice')))).toBe('23505');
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
  expect(await fence.maximum(grant.lock)).toEqual({ token: 5n, holder: 'A' });
});

test('a role without CREATE can use an installed fence', async () => {
  await createFence(pool).install();
  const client = await connect();
  await client.query(`CREATE ROLE worker; GRANT USAGE ON SCHEMA public TO worker;
    GRANT SELECT, INSERT, UPDATE ON raftd_fence TO worker; SET ROLE worker`);
  await createFence(client).raise(B);
  expect(await outcome(createFence(client).raise(A))).toBe('FENCED');
});

test('psql installs the output of raftctl fence sql and shares the fence with Node.js', async () => {
  const bin = fileURLToPath(new URL('../../packages/cli/bin/raftctl.js', import.meta.url));
  const schema = spawnSync(process.execPath, [bin, 'fence', 'sql', 'postgres']).stdout.toString();
  const psql = (input: string) => {
    const args = ['-X1', '-f-', '-vON_ERROR_STOP=1', '-vVERBOSITY=verbose', used.server.url];
    return spawnSync(findDatabaseProgram('psql') ?? 'psql', args, { input, encoding: 'utf8' });
  };
  const write = (token: number, holder: string) =>
    psql(`SELECT raftd_fence_check('billing', ${token}, '${holder}');
      INSERT INTO log (value) VALUES ('${holder}');`).stderr;
  expect(psql(`${schema} SELECT raftd_fence_protect('log', 'billing');`).status).toBe(0);
  expect(write(5, 'A')).toBe('');
  await createFence(pool).raise(B);
  expect(psql(schema).status).toBe(0);
  expect(write(5, 'A')).toContain('RF001: FENCED: token 5 is below 6');
  expect(write(6, 'C')).toContain('RF002');
  expect(write(0, 'B')).toContain('RF003');
  expect(write(2 ** 53, 'B')).toContain('RF004');
  expect(await values(LOG)).toEqual(['A']);
});
