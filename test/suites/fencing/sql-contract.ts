import { setTimeout as sleep } from 'node:timers/promises';
import type { GrantSource } from '@raftd/fencing/postgres';
import { describe, expect, test } from 'vitest';
import { A, B } from './guard.js';
import { restoreGuardMemory } from './guard-memory.js';
import { heavyRival, insert, LOG, pausedWrite, type SqlAdapter, waiting } from './sql-adapter.js';
import { testLife } from './life/tests.js';
import { testAccounts } from './sql-accounts.js';
import { testAdditions } from './sql-additions.js';
import { testCarelessUse } from './sql-careless.js';
import { testCarelessLibraries } from './sql-careless-libraries.js';
import { testFamilies } from './sql-families.js';
import { testForeignKeys } from './sql-foreign-keys.js';
import { testOperations } from './sql-operations.js';
import { testRefusals } from './sql-refusals.js';
import { testGrants } from './sql-grants.js';
import { testLateStatements } from './sql-late-statements.js';
import { testLibraries } from './sql-libraries.js';
import { testOtherLanguages } from './sql-other-languages.js';
import { testProtection } from './sql-protection.js';
import { testRaiseFirst } from './sql-raise-first.js';
import { testSharedRaises } from './sql-shared-raises.js';
import { testTwoServers } from './sql-two-servers.js';
import { testUnraised } from './sql-unraised.js';
import { testResultHooks } from './sql-results.js';
import { testTableNames } from './sql-table-names.js';
import { testTakeover } from './sql-takeover.js';
import { outcome, testStoreContract } from './store-contract.js';

const TOKENS = 'SELECT CONCAT(token) AS value FROM raftd_fence WHERE token > 0';

const block = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2_500);

/** The store contract, and the transaction behavior that PostgreSQL and MySQL share. */
export function testSqlContract(sql: SqlAdapter) {
  const log = () => sql.values(LOG);
  const raised = async (grant: GrantSource) => {
    const fence = sql.fence({ idleTimeoutMs: 0, takeoverAfterMs: 60_000 });
    await fence.raise(grant);
    return fence;
  };
  const begin = async () => {
    const connection = await sql.connect();
    await connection.query('BEGIN');
    return connection;
  };

  testStoreContract({
    ...sql,
    log,
    entry: sql.dialect,
    conflict: {
      error: sql.dialect === 'mysql' ? { errno: 1213 } : { code: '40001' },
      async write() {
        const rival = await heavyRival(sql);
        const lose = async (db) => {
          if (sql.dialect === 'postgres') {
            await (await sql.connect()).query('UPDATE hot SET n = 1');
            return await db.query('UPDATE hot SET n = 2');
          }
          const { statement, released } = await rival.deadlock((text) => db.query(text));
          return await db.query(statement).finally(() => released);
        };
        await sql.fence().write(A, lose, { isolation: 'repeatable read' });
      },
    },
    guard(options, create) {
      const fence = create ? create(sql.pool(2), options) : sql.fence(options);
      return {
        raise: (grant) => fence.raise(grant),
        counts: (lock) => fence.counts(lock),
        async write(grant, [operation]) {
          await fence.write(grant, (db) =>
            operation?.type === 'put' ? insert(operation.value)(db) : db.query('DELETE FROM log'),
          );
        },
      };
    },
  });

  // First, because it expects warnings that a process gives only once.
  describe('accounts', () => testAccounts(sql));
  testCarelessUse(sql);
  testTakeover(sql);
  describe('protection', () => testProtection(sql));
  describe('protection of some operations', () => testOperations(sql));
  describe('foreign keys', () => testForeignKeys(sql));
  describe('names of tables', () => testTableNames(sql));
  describe('unsafe protections', () => testRefusals(sql));
  describe('other languages', () => testOtherLanguages(sql));
  describe('families of locks', () => testFamilies(sql));
  describe('grants in transactions', () => testGrants(sql));
  describe('the raise before a body', () => testRaiseFirst(sql));
  describe('a holder that was not raised', () => testUnraised(sql));
  describe('two servers with one database name', () => testTwoServers(sql));
  describe('many raises at once', () => testSharedRaises(sql));
  describe('the life of a database', () => testLife(sql.dialect));
  describe('libraries', () => testLibraries(sql));
  describe('additions of applications', () => testAdditions(sql));
  describe('result hooks', () => testResultHooks(sql));
  describe('late statements', () => testLateStatements(sql));
  describe('careless use of libraries', () => testCarelessLibraries(sql));

  test('a guard remembers an accepted token, but not one whose transaction was undone', async () => {
    restoreGuardMemory();
    const fence = await raised(A);
    const undone = await begin();
    await fence.check(B, undone);
    await undone.query('ROLLBACK');
    await outcome(fence.write(B, () => Promise.reject(new Error('no login'))));
    await fence.write(A, insert('of A'));
    await fence.raise(B);
    await undone.query('DELETE FROM raftd_fence');
    expect([await outcome(fence.write(A, insert('stale'))), await log()]).toEqual([
      'FENCED',
      ['of A'],
    ]);
  });

  test('a naive guard that checks with a plain SELECT writes after its successor', async () => {
    const fence = await raised(A);
    const naive = await begin();
    expect(await sql.values(TOKENS, naive)).toEqual([`${A.token}`]);
    await fence.write(B, insert('of B'));
    await insert('of A')(naive);
    await naive.query('COMMIT');
    expect(await log()).toEqual(['of B', 'of A']);
  });

  test('the successor waits for open writes, sees them, and goes before later ones', async () => {
    const fence = await raised(A);
    const resume = await pausedWrite(fence, A, 'of A');
    await fence.write(A, insert('concurrent'));
    const successor = fence.write(B, (connection) => sql.values(LOG, connection));
    await waiting(sql, 1);
    const late = outcome(fence.write(A, insert('late')));
    await waiting(sql, 2);
    expect(await resume()).toBe('ok');
    expect(await successor).toEqual(['concurrent', 'of A']);
    expect(await late).toBe('FENCED');
  });

  test('a snapshot from before the leader change passes a naive check, but not ours', async () => {
    const fence = await raised(A);
    const connection = await begin();
    // The default in MySQL, which refuses to set it in a transaction.
    await outcome(connection.query('SET TRANSACTION ISOLATION LEVEL REPEATABLE READ'));
    await connection.query(LOG);
    await fence.raise(B);
    expect(await sql.values(TOKENS, connection)).toEqual([`${A.token}`]);
    expect(await outcome(fence.check(A, connection))).toMatch(/^(FENCED|40001|ER_CHECKREAD)$/);
  });

  test('a leader that stays paused in its transaction is disconnected', async () => {
    const fence = await raised(A);
    const resume = await pausedWrite(
      sql.fence({ idleTimeoutMs: 2_000 }),
      { ...A, held: false },
      'of A',
    );
    await fence.write(B, insert('of B'));
    expect(await resume()).toBe('FENCED');
    expect(await log()).toEqual(['of B']);
  });

  test.for([
    ['blocks before a statement', (db) => (block(), insert('lost')(db))],
    ['blocks before it returns', () => block()],
    ['waits', (db) => sleep(2_500).then(() => insert('lost')(db))],
  ])('the error of a write that %s for too long names idleTimeoutMs', async ([, work]) => {
    const fence = sql.fence({ idleTimeoutMs: 1_000 }, sql.pool(1));
    const error = await fence.write(A, work).catch((it) => it);
    expect(error.message).toContain("the guard's idleTimeoutMs of 1000");
    expect(Symbol.for('raftd.was-idle') in error).toBe(true);
    expect(String(error.code)).toMatch(
      /^(25P03|4031|ER_CLIENT_INTERACTION_TIMEOUT|PROTOCOL_CONNECTION_LOST|ECONNRESET|EPIPE)$/,
    );
    const killed = await sql
      .fence()
      .write(A, (db) => db.query(sql.killSelf))
      .catch((it) => it);
    expect(killed.message).not.toContain('idleTimeoutMs');
    expect(Symbol.for('raftd.was-idle') in killed).toBe(false);
  });

  test('failed work and a killed connection roll back the write and the token', async () => {
    const fence = await raised(A);
    for (const failing of ['SELECT * FROM missing', sql.killSelf]) {
      const write = fence.write(B, (db) => insert('of B')(db).then(() => db.query(failing)));
      expect(await outcome(write)).not.toMatch(/^(ok|OUTCOME_UNKNOWN)$/);
    }
    await fence.write(A, insert('of A'));
    expect(await log()).toEqual(['of A']);
  });

  test("check holds the fence until the caller's transaction ends", async () => {
    const fence = await raised(A);
    const connection = await begin();
    await fence.check(A, connection);
    const successor = fence.write(B, insert('of B'));
    await waiting(sql, 1);
    await insert('of A')(connection);
    await connection.query('COMMIT');
    await successor;
    expect(await log()).toEqual(['of A', 'of B']);
  });

  test.each([
    ['FENCED', A],
    ['TOKEN_REQUIRED', {}],
  ])('a caller that ignores %s commits nothing', async (code, grant) => {
    const fence = await raised(B);
    const connection = await begin();
    await insert('before')(connection);
    expect(await outcome(fence.check(grant, connection))).toBe(code);
    await outcome(insert('after')(connection));
    await connection.query('COMMIT');
    expect(await log()).toEqual([]);
  });

  test('check needs the table and an open transaction', async () => {
    await expect(sql.fence().check(A, await begin())).rejects.toThrow('call install()');
    const fence = await raised(A);
    await expect(fence.check(B, await sql.connect())).rejects.toThrow('open transaction');
    await fence.raise(A);
  });

  test('writes on a single connection do not share a transaction', async () => {
    const connection = await sql.connect();
    const write = (grant: GrantSource, value: string) =>
      outcome(sql.fence({}, connection).write(grant, insert(value)));
    expect(await Promise.all([write(B, '1'), write(A, '2'), write(B, '3')])).toEqual([
      'ok',
      'FENCED',
      'ok',
    ]);
    await connection.query('BEGIN');
    await insert('uncommitted')(connection);
    expect(await write(B, '4')).toBe('INVALID_OPERATION');
    expect(await log()).toEqual(['1', '3']);
  });

  test('several guards can create the table at the same time', async () => {
    const connections = await Promise.all(Array.from({ length: 8 }, () => sql.connect()));
    await Promise.all(connections.map((it) => sql.fence({}, it).write(A, insert('x'))));
    expect(await log()).toHaveLength(8);
  });
}
