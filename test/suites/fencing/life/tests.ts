import { findDatabaseProgram } from '@raftd/scripts';
import * as fc from 'fast-check';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { blocksOf, docsPage } from '../../../src/page.js';
import { BUILD_MS } from '../../../src/releases.js';
import { requireProgram } from '../../../src/require-program.js';
import { openLibrary } from '../libraries.mjs';
import { attempt } from '../sql-protection.js';
import { gate, outcome } from '../store-contract.js';
import { FAMILIES, LEVELS, Life, livesOf, LOCKS, migratorsOf } from './life.js';
import { testMySql } from './mysql.js';
import { testPostgres } from './postgres.js';
import { testReleases } from './releases.js';
import { type Servers, startServers } from './servers.js';

const LIVES = Number(process.env['RAFTD_LIVES'] ?? 2);
const STEPS = 8;
const AsyncFunction = (async () => {}).constructor;

export async function testLife(dialect: 'postgres' | 'mysql') {
  let servers: Servers;
  let guards;
  const current = () =>
    dialect === 'mysql' ? import('@raftd/fencing/mysql') : import('@raftd/fencing/postgres');

  beforeEach(async (context) => {
    const dump = dialect === 'mysql' ? 'mysqldump' : 'pg_dump';
    requireProgram(context, findDatabaseProgram(dump) ?? dump);
    servers ??= await startServers(dialect);
    guards ??= await current();
    return () => servers.dropDatabases();
  }, BUILD_MS);
  afterAll(() => servers?.stop());

  const begin = (format?: string) => new Life(servers, guards).begin(format);

  const lives = await fc.sample(livesOf(dialect, STEPS), { numRuns: LIVES });
  test.each(lives)(
    'in generated lives, only stale and unchecked writes are refused: %#',
    async ({ format, steps }) => {
      const life = await begin(format);
      for (const [at, [kind, choices]] of steps.entries()) {
        const story = `${format}: ${JSON.stringify(steps.slice(0, at + 1))}`;
        await expect(life.step(kind, choices), story).resolves.toBeUndefined();
      }
      await life.end();
    },
  );

  test.each(FAMILIES)('the family $prefix survives each kind of step', async (family) => {
    const life = await begin('STATEMENT');
    await life.step('protectAtOnce', { table: 0, locks: [family] });
    await life.step('protectAtOnce', { table: 1, locks: [family], byScript: true });
    for (const kind of ['cascade', 'fixByHand', 'restoreAll', 'swap', 'restoreData', 'rename']) {
      await expect(life.step(kind), kind).resolves.toBeUndefined();
    }
    await life.end();
  });

  test('the migration is the same through every library', async () => {
    const life = await begin();
    for (const library of migratorsOf(dialect)) {
      await life.unprotect({});
      await life.migrate({ library, locks: [...LOCKS, { prefix: LOCKS[1] }] });
      await life.migrate({ library, table: 1, locks: [FAMILIES[1]] });
      await expect(life.verify(), library).resolves.toBeUndefined();
    }
  });

  test.each([false, true])('shards protect a table at once, by script: %s', async (byScript) => {
    const life = await begin();
    for (const level of LEVELS) {
      await life.unprotect({});
      await expect(life.step('protectAtOnce', { level, byScript }), level).resolves.toBeUndefined();
    }
  });

  test('the first installation can run several times at once', async () => {
    for (const level of LEVELS) {
      const life = await new Life(servers, guards).beginEmpty();
      await life.protectAtOnce({ level, byScript: level !== LEVELS[1] });
      await expect(life.step('takeOver', { locks: LOCKS }), level).resolves.toBeUndefined();
    }
  });

  test('the script protects a table after a swap, and for a new lock after a rename', async () => {
    const life = await begin();
    await life.rename({ table: 1 });
    await life.step('protectAtOnce', { table: 1, locks: [LOCKS[1]], byScript: true });
    await expect(life.step('swap', { byScript: true })).resolves.toBeUndefined();
  });

  test('a view can take the name of a renamed table', async () => {
    const life = await begin();
    await life.step('rename', { leavesView: true });
    const fence = guards.createFence(await life.db.as());
    await expect(fence.protect('charges', LOCKS[0])).rejects.toThrow('view');
  });

  test('tokens and protection survive a data-only restore and a full one', async () => {
    const life = await begin();
    for (const byScript of [true, false]) await life.step('restoreData', { byScript });
    await life.step('restoreAll');
    await life.db.run('ALTER TABLE charges RENAME TO gone', 'CREATE TABLE charges (id int)');
    const fence = guards.createFence(await life.db.as());
    expect(await outcome(fence.raise(life.grant()))).toBe('FENCE_DAMAGED');
  });

  test('tokens of unprotected tables can be restored into a protected database', async () => {
    const life = await new Life(servers, guards).beginEmpty();
    await guards.createFence(await life.db.as()).install();
    await life.takeOver({ locks: LOCKS });
    for (const table of life.tables) table.locks = LOCKS;
    await expect(life.step('restoreData')).resolves.toBeUndefined();
  });

  test('a fix by hand neither waits for the leader nor changes a token', async () => {
    const life = await begin();
    await life.verify();
    const tokens = () => life.db.run('SELECT * FROM raftd_fence ORDER BY id');
    const before = await tokens();
    await life.fixByHand({});
    expect(await tokens()).toEqual(before);

    const admin = await life.db.connect();
    const override = `${dialect === 'mysql' ? 'CALL' : 'SELECT'} raftd_fence_override()`;
    const refusal = await life
      .insert()(admin)
      .catch((error) => `${error.message} ${error.hint}`);
    expect(refusal).toContain('raftd_fence_override()');
    await outcome(admin.query(override));
    expect(await attempt(life.insert()(admin)), 'without a transaction').toBe('refused');
    for (const end of ['COMMIT', 'ROLLBACK']) {
      const [opened, resumed] = [gate(), gate()];
      const leader = guards.createFence(await life.db.connect('worker'));
      const next = { lock: LOCKS[0], token: life.grant().token + 1n, holder: 'next' };
      const write = leader.write(next, async () => {
        opened.open();
        await resumed.opened;
        throw new Error('undone');
      });
      await opened.opened;
      for (const sql of ['BEGIN', override]) await admin.query(sql);
      await life.insert()(admin);
      resumed.open();
      await expect(write).rejects.toThrow('undone');
      await life.takeOver({});
      await life.verify();
      await life.insert()(admin);
      await admin.query(end);
      expect(await attempt(life.insert()(admin)), `after ${end}`).toBe('refused');
      await admin.query('BEGIN');
      expect(await attempt(life.insert()(admin)), `after ${end} and BEGIN`).toBe('refused');
      await admin.query('ROLLBACK');
    }
  });

  test.each(['OLD', 'NEW'])("the manual's restore stops if %s is not set", async (missing) => {
    const life = await begin();
    const names = { OLD: life.db.name, NEW: life.db.name, [missing]: undefined };
    await expect(life.shell('Restore a dump', String, names)).rejects.toThrow(`${missing}: `);
  });

  test("the manual's data migration changes a protected table", async () => {
    const life = await begin();
    await life.verify();
    const { main, close } = await openLibrary('Knex', dialect, life.db.url());
    const [example] = blocksOf(docsPage('guides/fencing-sql', 'Migrate data'), 'js');
    const code = dialect === 'mysql' ? example.replace('SELECT', 'CALL') : example;
    await new AsyncFunction('knex', code)(main).finally(close);
    expect(await life.db.run('SELECT DISTINCT cents FROM charges')).toEqual([{ cents: 4900 }]);
    await life.verify();
  });

  testReleases(dialect, () => new Life(servers, guards));
  (dialect === 'mysql' ? testMySql : testPostgres)(begin);
}
