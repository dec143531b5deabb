// The option `on` of `protect`.

import { describe, expect, test } from 'vitest';
import { BUILD_MS, buildRelease, LAST_RELEASE } from '../../src/releases.js';
import { run as runCommand } from '../../src/run.js';
import { A, B } from './guard.js';
import { installersOf, recordWarnings, runAll, type SqlAdapter } from './sql-adapter.js';
import { attempt } from './sql-protection.js';
import { outcome } from './store-contract.js';

const OUTBOX = { on: ['update', 'delete'] };
const ALL = ['insert', 'update', 'delete'];
const STATEMENTS = {
  insert: "INSERT INTO log (value) VALUES ('x')",
  update: "UPDATE log SET value = 'y'",
  delete: 'DELETE FROM log',
};

export function testOperations(sql: SqlAdapter) {
  const isMySql = sql.dialect === 'mysql';
  const run = (...statements: string[]) => runAll(sql, ...statements);
  const write = (text: string, grant = A) => sql.fence().write(grant, (db) => db.query(text));
  /** The operations on `log` that are refused without a token. */
  const refused = async (user?) => {
    const db = user ?? (await sql.connect());
    const names = [];
    for (const [name, text] of Object.entries(STATEMENTS)) {
      await write(STATEMENTS.insert);
      const result = await attempt(db.query(text));
      if (result !== 'ok') names.push(result === 'refused' ? name : result);
    }
    return names;
  };

  describe.each(Object.entries(installersOf(sql)))('%s', (_, protect) => {
    test.each([[['update', 'delete']], [['insert']], [['delete']], [['insert', 'update']], [ALL]])(
      'only %j need a token',
      async (on) => {
        await protect('log', A.lock, { on: on.toReversed() });
        expect(await refused()).toEqual(on);
        for (const text of Object.values(STATEMENTS)) await write(text);
        if (isMySql) return;
        expect(await attempt(run('TRUNCATE log'))).toBe(on.includes('delete') ? 'refused' : 'ok');
      },
    );

    test('an insert cannot change or replace a row', async () => {
      await run('CREATE TABLE box (id int PRIMARY KEY, n int)', 'INSERT INTO box VALUES (1, 0)');
      await protect('box', A.lock, OUTBOX);
      const add = 'INTO box VALUES (1, 1)';
      const [ignoring, ...changing] = isMySql
        ? [`INSERT IGNORE ${add}`, `INSERT ${add} ON DUPLICATE KEY UPDATE n = 1`, `REPLACE ${add}`]
        : [
            `INSERT ${add} ON CONFLICT DO NOTHING`,
            `INSERT ${add} ON CONFLICT (id) DO UPDATE SET n = 1`,
          ];
      await run(ignoring);
      for (const text of changing) expect(await attempt(run(text)), text).toBe('refused');
      expect(await sql.values('SELECT n AS value FROM box')).toEqual([0]);
      for (const text of changing) await write(text);
    });

    test('anyone inserts into a partition, and only the lock of a row changes it', async () => {
      const create = 'CREATE TABLE box (id int, n int) PARTITION BY LIST (id)';
      await run(
        isMySql
          ? `${create} (PARTITION one VALUES IN (1), PARTITION two VALUES IN (2))`
          : `${create}; CREATE TABLE one PARTITION OF box FOR VALUES IN (1)`,
      );
      await protect('box', { prefix: 'box/', column: 'ID' }, OUTBOX);
      if (!isMySql) await run('CREATE TABLE two PARTITION OF box FOR VALUES IN (2)');
      const [first, second] = ['box/1', 'box/2'].map((lock) => ({ ...A, lock }));
      const two = isMySql ? 'box PARTITION (two)' : 'two';
      await run('INSERT INTO box VALUES (1, 0)', `INSERT INTO ${two} VALUES (2, 0)`);
      for (const text of [`UPDATE ${two} SET n = 1`, 'DELETE FROM box WHERE id = 2']) {
        expect(await attempt(run(text)), text).toBe('refused');
        expect(await attempt(write(text, first)), text).toBe('refused');
        await write(text, second);
      }
      expect(await attempt(write('UPDATE box SET id = 2', second))).toBe('refused');
      if (isMySql) return;
      expect(await attempt(run('TRUNCATE one'))).toBe('refused');
      await run('CREATE TABLE parts (id int) PARTITION BY LIST (id)');
      await expect(protect('parts', A.lock, { on: ['update'] })).rejects.toThrow('add delete');
    });

    test('a further call adds operations, and removes none until unprotect', async () => {
      await protect('log', A.lock, { on: ['delete'] });
      await protect('log', A.lock, OUTBOX);
      await expect(protect('log', A.lock, { on: ['insert', 'delete'] })).rejects.toThrow(
        'log is protected on update: add that to on or call unprotect',
      );
      expect(await refused()).toEqual(OUTBOX.on);
      await protect('log', A.lock);
      await expect(protect('log', A.lock, OUTBOX)).rejects.toThrow('protected on insert');
      expect(await refused()).toEqual(ALL);
      await sql.fence().unprotect('log');
      await protect('log', A.lock, OUTBOX);
      expect(await refused()).toEqual(OUTBOX.on);
    });

    test('a lost trigger is noticed and repaired', async () => {
      await protect('log', A.lock, OUTBOX);
      await sql.fence().raise(A);
      await sql.dropTrigger();
      expect(await outcome(sql.fence().raise(A))).toBe('FENCE_DAMAGED');
      if (isMySql) {
        await expect(protect('log', A.lock, { on: ['delete'] })).rejects.toThrow('on update');
      }
      await protect('log', A.lock, OUTBOX);
      expect(await refused()).toEqual(OUTBOX.on);
    });

    test('it combines with users', async () => {
      await sql.fence().install();
      const worker = await sql.connectUnprivileged();
      await protect('log', A.lock, { on: ['update'], users: ['worker'] });
      expect(await refused()).toEqual([]);
      await write(STATEMENTS.insert);
      await worker.query(STATEMENTS.insert);
      expect(await attempt(worker.query(STATEMENTS.update))).toBe('refused');
    });

    test.each([[[]], ['update'], [['UPDATE']], [['update', 'truncate']], [null]])(
      'on: %j is refused',
      async (on) => {
        await expect(protect('log', A.lock, { on })).rejects.toThrow('on must be a list of');
      },
    );
  });

  test('a repeated call and an insert wait for no writer', async () => {
    const fence = sql.fence();
    await fence.protect('log', A.lock, OUTBOX);
    await fence.write(B, async (db) => {
      await db.query(STATEMENTS.insert);
      await fence.protect('log', A.lock, OUTBOX);
      await run(STATEMENTS.insert);
    });
    expect(await outcome(write(STATEMENTS.delete))).toBe('FENCED');
  });

  test('of two concurrent calls, the one with more operations prevails', async () => {
    await sql.fence().install();
    const calls = [{}, OUTBOX].map((it) => outcome(sql.fence().protect('log', A.lock, it)));
    expect(await Promise.all(calls)).toEqual(['ok', expect.stringMatching(/ok|INVALID_OPERATION/)]);
    expect(await refused()).toEqual(ALL);
  });

  test('raftctl fence sql takes --on', async () => {
    const flags = ['--protect', 'log', '--lock', A.lock, '--on', 'update,delete', '-o', 'json'];
    const { stdout } = await runCommand('raftctl', ['fence', 'sql', sql.dialect, ...flags]);
    await run(...JSON.parse(stdout).statements);
    expect(await refused()).toEqual(OUTBOX.on);
  });

  if (!isMySql)
    test("it uses the guard's schema, and leaves a migration's settings alone", async () => {
      await sql.fence({ schema: "b's" }).protect('log', A.lock, OUTBOX);
      await run(STATEMENTS.insert);
      await sql.fence({ schema: "b's" }).write(A, (db) => db.query(STATEMENTS.delete));
      const db = await sql.connect();
      await run('CREATE TABLE box (id int)');
      await db.query(`BEGIN; SET search_path = public, "b's"; SET quote_all_identifiers = on`);
      await installersOf(sql, db).script('box', A.lock, OUTBOX);
      const settings = `SELECT current_setting(name) AS value
        FROM unnest(ARRAY['search_path', 'quote_all_identifiers']) AS name`;
      expect(await sql.values(settings, db)).toEqual([`public, "b's"`, 'on']);
      await db.query('ROLLBACK');
    });

  if (!isMySql)
    test('a role that owns neither the table nor the functions can use it', async () => {
      await sql.fence().install();
      const worker = await sql.connectUnprivileged();
      await run('GRANT TRIGGER ON log TO worker');
      await sql.fence({}, worker).protect('log', A.lock, OUTBOX);
      expect(await refused()).toEqual(OUTBOX.on);
    });

  test.for(['old', 'new'])(
    'workers of the last release share the database, with the %s ones first',
    { timeout: BUILD_MS },
    async (first, context) => {
      const built = await buildRelease(context, LAST_RELEASE);
      const released = await built.load(`@raftd/fencing/${sql.dialect}`);
      const warnings = recordWarnings();
      await run('CREATE TABLE charges (id int)');
      const pool = sql.pool(2);
      const starts = [
        () => released.createFence(pool).protect('charges', A.lock),
        async () => {
          await sql.fence().protect('charges', A.lock);
          await sql.fence().protect('log', A.lock, OUTBOX);
        },
      ];
      if (first === 'new') starts.reverse();
      for (const start of starts) await start();
      const identities = isMySql
        ? 'SELECT created AS value FROM information_schema.triggers ORDER BY trigger_name'
        : `SELECT xmin::text AS value FROM pg_trigger
          UNION SELECT xmin::text FROM pg_proc WHERE proname ~ '^raftd' ORDER BY 1`;
      const before = await sql.values(identities);
      for (const start of starts) await start();
      expect(await sql.values(identities), 'nothing is replaced').toEqual(before);
      await released.createFence(pool).write(A, (db) => db.query(STATEMENTS.delete));
      await sql.fence({}, await sql.connectUnprivileged()).raise(A);
      expect([await refused(), warnings()]).toEqual([OUTBOX.on, '']);

      await sql.dropTrigger();
      if (!isMySql) {
        // 2.0.0 notices a loss only if the row trigger is lost too.
        expect(await attempt(run(STATEMENTS.delete))).toBe('refused');
        await run('ALTER TABLE log DISABLE TRIGGER USER');
      }
      expect(await outcome(released.createFence(pool).raise(A))).toBe('FENCE_DAMAGED');
      await sql.fence().protect('log', A.lock, OUTBOX);
      await released.createFence(pool).protect('log', A.lock);
      await expect(sql.fence().protect('log', A.lock, OUTBOX)).rejects.toThrow('call unprotect');
      expect(await refused()).toEqual(ALL);
    },
  );
}
