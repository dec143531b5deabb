// Protections that cannot be safe.

import { describe, expect, test } from 'vitest';
import { A } from './guard.js';
import { guardsOf, installersOf, recordWarnings, runAll, type SqlAdapter } from './sql-adapter.js';
import { attempt } from './sql-protection.js';
import { outcome } from './store-contract.js';

const BY_ID = { prefix: 'account/', column: 'id' };
const SPELLINGS = /column id of \S+ can hold one id in two spellings.*collation.*unique index/;

export function testRefusals(sql: SqlAdapter) {
  const isMySql = sql.dialect === 'mysql';
  const run = (...statements: string[]) => runAll(sql, ...statements);
  const addAs = (lock: string, table = 't', id = '1') =>
    attempt(
      sql.fence().write({ ...A, lock }, (db) => db.query(`INSERT INTO ${table} VALUES ('${id}')`)),
    );
  const installers = installersOf(sql);
  const LOOSE = isMySql ? 'varchar(9)' : 'citext';
  const createTypes = async () => {
    if (isMySql) return;
    await run(`CREATE EXTENSION citext; CREATE DOMAIN email AS citext;
      CREATE COLLATION loose (provider = icu, locale = 'und-u-ks-level2', deterministic = false)`);
  };

  // A script for MySQL replaces a table's locks.
  for (const by of isMySql ? ['protect'] : ['protect', 'script']) {
    test.each([
      [BY_ID, 'nightly', 'lock nightly', 'nightly'],
      [A.lock, BY_ID, `lock ${A.lock}`, 'account/1'],
      ['nightly', BY_ID, isMySql ? 'SHA-256 hash 2a3b62b53ddb' : 'lock nightly', 'account/1'],
      [BY_ID, { prefix: 'a' }, 'prefix "a"', 'audit'],
    ])(`${by}: after %j, %j is refused`, async (first, second, named, lockedOut) => {
      await sql.fence().raise(A);
      await run('CREATE TABLE t (id int)');
      await installers[by]('t', first);
      await expect(installers[by]('t', second)).rejects.toThrow(new RegExp(`${named}.*unprotect`));
      expect(await addAs(lockedOut)).toBe('refused');
      expect(await addAs(first === BY_ID ? 'account/1' : first)).toBe('ok');
    });
  }

  test('a script with mixed locks is not generated', () => {
    for (const locks of [
      [BY_ID, 'nightly'],
      [{ prefix: '' }, BY_ID],
    ]) {
      const generate = () => guardsOf(sql).migrationStatements({ tables: 't', locks });
      expect(generate).toThrow('Protect it only for the prefix account/');
    }
  });

  test.each([
    [[{ prefix: 'account/' }, BY_ID, 'account/2']],
    [[{ prefix: 'account/' }, 'nightly']],
  ])('%j are accepted at each start', async (locks) => {
    await run('CREATE TABLE t (id int)');
    for (const lock of [...locks, ...locks]) await sql.fence().protect('t', lock);
    await run(...guardsOf(sql).migrationStatements({ tables: 't', locks }));
    for (const lock of locks) await sql.fence().protect('t', lock);
    expect([await addAs('account/1'), await addAs('account/2', 't', '2')]).toEqual(['ok', 'ok']);
  });

  test('a single lock of the family is repaired with it', async () => {
    await run('CREATE TABLE t (id int)');
    await sql.fence().raise({ ...A, lock: 'account/1' });
    for (const lock of ['account/1', BY_ID]) await sql.fence().protect('t', lock);
    await run('DROP TABLE t', 'CREATE TABLE t (id int)');
    for (const lock of [BY_ID, 'account/1']) await sql.fence().protect('t', lock);
    expect(await addAs('account/1')).toBe('ok');
  });

  test('of two concurrent calls with mixed locks, one is refused', async () => {
    await sql.fence().install();
    await run('CREATE TABLE t (id int)', 'CREATE TABLE u (id int)');
    const writer = await sql.connect();
    for (const text of ['BEGIN', 'INSERT INTO t VALUES (1)']) await writer.query(text);
    const calls = [
      outcome(sql.fence().protect(['t', 'u'], BY_ID)),
      outcome(sql.fence().protect(['u', 't'], 'nightly')),
    ];
    const waits = isMySql
      ? "SELECT 1 FROM information_schema.processlist WHERE state REGEXP 'User lock|metadata lock'"
      : sql.lockWaits;
    await expect.poll(() => sql.values(waits)).toHaveLength(2);
    await writer.query('COMMIT');
    const results = await Promise.all(calls);
    expect(results.toSorted()).toEqual(['INVALID_OPERATION', 'ok']);
    for (const table of ['t', 'u']) {
      const writes = [await addAs('account/1', table), await addAs('nightly', table)];
      expect(writes).toEqual(results.map((it) => (it === 'ok' ? 'ok' : 'refused')));
    }
  });

  test.each([
    ['mixed locks', 'int', ['nightly'], [BY_ID]],
    ['two spellings', LOOSE, undefined, [BY_ID]],
    ['fewer operations', 'int', [A.lock], [A.lock, { on: ['delete'] }]],
    ['a second column', 'int', [{ ...BY_ID, column: 'n' }], [BY_ID]],
    ['an unfit column', 'date', undefined, [BY_ID]],
  ])('a call that is refused for %s changes no table', async (_, type, earlier, call) => {
    await createTypes();
    await run('CREATE TABLE t (id int)', `CREATE TABLE u (id ${type}, n int)`);
    if (earlier) await sql.fence().protect('u', ...earlier);
    for (const tables of [['t', 'u'], { schema: sql.schema }]) {
      await expect(sql.fence().protect(tables, ...call)).rejects.toThrow(/\bu\b/);
      await run('INSERT INTO t VALUES (1)', 'DELETE FROM t');
    }
    if (isMySql && earlier && call[0] === BY_ID) return;
    await expect(installers.script(['t', 'u'], ...call)).rejects.toThrow(/\bu\b/);
    await run('INSERT INTO t VALUES (1)', 'DELETE FROM t');
  });

  describe.each(Object.entries(installers))('%s', (_, protect) => {
    const exact = `utf8mb4_${process.env['RAFTD_MYSQLD'] ? '0900' : 'nopad'}_bin`;
    const index = (what: string) => `(id citext); CREATE UNIQUE INDEX ON t ${what}`;
    const unsafe = isMySql
      ? [
          '(id char(36))',
          '(id varchar(9) COLLATE utf8mb4_bin)',
          '(id varchar(9), KEY (id))',
          '(id varchar(9), UNIQUE (id(2)))',
          '(id varchar(9), n int UNIQUE, UNIQUE (id, n))',
        ]
      : [
          '(id citext)',
          '(id email)',
          '(id text COLLATE loose)',
          '(id citext, n int UNIQUE, UNIQUE (id, n))',
          '(id citext); CREATE INDEX ON t (id)',
          index("(id) WHERE id <> 'ada'"),
          index('(id text_ops)'),
          index('((id::text))'),
          '(id text COLLATE loose); CREATE UNIQUE INDEX ON t (id COLLATE "C")',
          '(id citext UNIQUE); CREATE TABLE child () INHERITS (t)',
          '(id citext) PARTITION BY LIST (id); CREATE TABLE p PARTITION OF t DEFAULT;' +
            'CREATE UNIQUE INDEX ON ONLY t (id)',
        ];
    const safe = isMySql
      ? [
          '(id char(9) COLLATE utf8mb4_bin)',
          `(id varchar(9) COLLATE ${exact})`,
          '(id varchar(9) PRIMARY KEY)',
          '(ID char(36) UNIQUE)',
        ]
      : [
          '(id text)',
          '(id char(9))',
          '(id citext PRIMARY KEY)',
          '(id email UNIQUE)',
          '(id text COLLATE loose UNIQUE)',
          '(id citext, n int, UNIQUE (id) INCLUDE (n))',
          '(id citext UNIQUE) PARTITION BY LIST (id); CREATE TABLE p PARTITION OF t DEFAULT',
        ];

    test.each(unsafe)('two spellings are refused: %s', async (columns) => {
      await createTypes();
      await run(`CREATE TABLE t ${columns}`);
      await expect(protect('t', BY_ID)).rejects.toThrow(SPELLINGS);
      await run("INSERT INTO t (id) VALUES ('ada')");
    });

    test.each(safe)('each row has one lock: %s', async (columns) => {
      await createTypes();
      await run(`CREATE TABLE t ${columns}`);
      const warnings = recordWarnings();
      await protect('t', BY_ID);
      expect([await addAs('account/ada', 't (id)', 'ada'), warnings()]).toEqual(['ok', '']);
      await addAs('account/Ada', 't (id)', 'Ada');
      const equal = await sql.values("SELECT id AS value FROM t WHERE id = 'ada'");
      expect(equal).toHaveLength(1);
    });
  });

  if (!isMySql)
    test.each([
      ['whole', 'part'],
      ['part', 'whole'],
    ])('the locks of %s and %s cannot be mixed', async (first, second) => {
      await run(`CREATE TABLE whole (id int) PARTITION BY LIST (id);
        CREATE TABLE part PARTITION OF whole DEFAULT`);
      await sql.fence().protect(first, BY_ID);
      expect(await outcome(sql.fence().protect(second, 'nightly'))).toBe('INVALID_OPERATION');
    });

  test('a protected column that gets two spellings is refused, until the remedy is applied', async () => {
    const addIndex = 'CREATE UNIQUE INDEX one_spelling ON t (id)';
    await createTypes();
    await run(`CREATE TABLE t (id ${LOOSE})`, addIndex);
    await sql.fence().protect('t', BY_ID);
    await run(`DROP INDEX one_spelling${isMySql ? ' ON t' : ''}`);
    await expect(sql.fence().protect('t', BY_ID)).rejects.toThrow(SPELLINGS);
    expect(await addAs('account/1')).toBe('ok');
    await run(addIndex);
    await sql.fence().protect('t', BY_ID);
  });
}
