// Protected tables whose rows a foreign key's action can change.

import { expect, test } from 'vitest';
import { BUILD_MS, buildRelease, LAST_RELEASE } from '../../src/releases.js';
import { A } from './guard.js';
import { installersOf, recordWarnings, runAll, type SqlAdapter } from './sql-adapter.js';
import { attempt } from './sql-protection.js';
import { outcome } from './store-contract.js';

const COLUMNS = '(id int, parent int DEFAULT 0)';
const ROW = { ...A, lock: 'item/7' };
const keyOf = (table: string, action = 'CASCADE') => `ALTER TABLE ${table} ADD FOREIGN KEY (parent)
  REFERENCES orders (id) ON DELETE ${action} ON UPDATE ${action}`;
/** Only the orders 1 and 2 have items. */
const changesOf = (first: number) => [
  `DELETE FROM orders WHERE id = ${first}`,
  `UPDATE orders SET id = id + 10 WHERE id = ${first + 1}`,
];

export function testForeignKeys(sql: SqlAdapter) {
  const isMySql = sql.dialect === 'mysql';
  const run = (...statements: string[]) => runAll(sql, ...statements);
  const create = (...statements: string[]) =>
    run(
      'CREATE TABLE orders (id int PRIMARY KEY)',
      'INSERT INTO orders VALUES (0), (1), (2), (3), (4), (5), (6)',
      ...(statements.length > 0 ? statements : [`CREATE TABLE items ${COLUMNS}`]),
      'INSERT INTO items VALUES (7, 1), (7, 2)',
    );
  const attemptAll = async (first: number, send: (text: string) => Promise<unknown> = run) => {
    const results = [];
    for (const text of changesOf(first)) results.push(await attempt(send(text)));
    return results;
  };
  const withToken = (grant) => (text: string) => sql.fence().write(grant, (db) => db.query(text));

  async function expectOnlyRowsRefused(grant = A) {
    const other = withToken({ ...A, lock: 'other' });
    expect([await attemptAll(3), await attemptAll(5, other)].flat()).toEqual(Array(4).fill('ok'));
    expect(await attempt(run('DELETE FROM items'))).toBe('refused');
    expect([await attemptAll(1), await attemptAll(1, other)].flat()).toEqual(
      Array(4).fill('refused'),
    );
    expect(await attemptAll(1, withToken(grant))).toEqual(['ok', 'ok']);
  }

  if (isMySql) {
    test.each(['CASCADE', 'SET NULL'])('%s runs no trigger', async (action) => {
      await create();
      await run(keyOf('items', action));
      await sql.fence().protect('items', A.lock);
      expect([await attemptAll(3), await attemptAll(1)].flat()).toEqual(Array(4).fill('ok'));
    });
    return;
  }

  test.each(['CASCADE', 'SET NULL', 'SET DEFAULT'])(
    '%s needs a token only if it changes a row',
    async (action) => {
      await create();
      await run(keyOf('items', action));
      await sql.fence().protect('items', A.lock);
      await expectOnlyRowsRefused();
    },
  );

  test.each(
    Object.keys(installersOf(sql)).flatMap((installer) => [
      [installer, A.lock, {}],
      [installer, A.lock, { on: ['update', 'delete'] }],
      [installer, A.lock, { users: ['postgres'] }],
      [installer, { prefix: 'item/' }, {}],
      [installer, { prefix: 'item/', column: 'id' }, {}],
    ]),
  )('a key is added after %s for %j with %j', async (installer, lock, options) => {
    await create();
    await installersOf(sql)[installer]('items', lock, options);
    await run(keyOf('items'));
    await expectOnlyRowsRefused(lock === A.lock ? A : ROW);
  });

  test('an action needs no token for an operation or a user that is not listed', async () => {
    await create();
    await run(keyOf('items', 'SET NULL'));
    await sql.fence().protect('items', A.lock, { on: ['delete'], users: ['postgres'] });
    expect(await attemptAll(1)).toEqual(['ok', 'ok']);
    const worker = await sql.connectUnprivileged();
    await withToken(A)('INSERT INTO items VALUES (7, 3), (7, 4)');
    await run('GRANT ALL ON orders TO worker');
    await sql.fence().protect('items', A.lock, { users: ['postgres'] });
    expect(await attemptAll(3, (text) => worker.query(text))).toEqual(['ok', 'ok']);
  });

  test.each([
    ['items', 'items'],
    ['items', 'part'],
    ['part', 'part'],
  ])('%s is protected, and %s has the key', async (table, referring) => {
    await create(
      `CREATE TABLE items ${COLUMNS} PARTITION BY LIST (id)`,
      'CREATE TABLE part PARTITION OF items DEFAULT',
    );
    await sql.fence().protect(table, A.lock);
    await run(keyOf(referring));
    await expectOnlyRowsRefused();
  });

  test('a protected table that becomes a partition checks each row', async () => {
    await create();
    await sql.fence().protect('items', A.lock);
    await run(
      `CREATE TABLE whole ${COLUMNS} PARTITION BY LIST (id)`,
      'ALTER TABLE whole ATTACH PARTITION items DEFAULT',
    );
    await sql.fence().protect('items', A.lock);
    expect(await attempt(withToken(ROW)('DELETE FROM whole'))).toBe('refused');
  });

  test("a trigger's statement cannot reach a child table that has no triggers", async () => {
    await create();
    await sql.fence().protect('items', A.lock);
    await run(`CREATE TABLE later () INHERITS (items); INSERT INTO later VALUES (7, 3);
      CREATE FUNCTION tidy() RETURNS trigger LANGUAGE plpgsql
        AS 'BEGIN DELETE FROM items WHERE parent = OLD.id; RETURN NULL; END';
      CREATE TRIGGER tidy AFTER DELETE ON orders FOR EACH ROW EXECUTE FUNCTION tidy()`);
    expect(await attempt(run(changesOf(3)[0]))).toBe('refused');
  });

  test('an action stays refused while the row trigger is disabled', async () => {
    await create();
    await run(keyOf('items'));
    await sql.fence().protect('items', A.lock);
    await run('ALTER TABLE items DISABLE TRIGGER USER, ENABLE TRIGGER raftd_fence');
    expect(await attemptAll(1)).toEqual(['refused', 'refused']);
    await sql.fence().protect('items', A.lock);
    await expectOnlyRowsRefused();
  });

  test.for([{}, { on: ['update', 'delete'] }])(
    'a table that the last release protected with %j gets its row trigger without a wait',
    { timeout: BUILD_MS },
    async (options, context) => {
      const built = await buildRelease(context, LAST_RELEASE);
      const released = (await built.load('@raftd/fencing/postgres')).createFence(sql.pool(2));
      await create();
      await run(keyOf('items'));
      await released.protect('items', A.lock, options);
      const protect = (db?) =>
        sql.fence({ takeoverAfterMs: 600_000 }, db).protect('items', A.lock, options);
      const [writer, warnings] = [await sql.connect(), recordWarnings()];
      await writer.query('BEGIN; LOCK TABLE items IN ROW EXCLUSIVE MODE');
      await protect();
      await writer.query('COMMIT');
      await protect(await sql.connectUnprivileged());
      await expect(run(changesOf(3)[0])).rejects.toThrow(/TOKEN_REQUIRED.*call protect again/);
      await protect();
      await released.protect('items', A.lock, options);
      await released.protect('items', ROW.lock, options);
      await expectOnlyRowsRefused(ROW);
      expect([await outcome(released.raise(A)), warnings()]).toEqual(['ok', '']);
    },
  );
}
