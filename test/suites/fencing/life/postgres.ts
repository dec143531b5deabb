import { expect, test } from 'vitest';
import { openFixture } from '../../fixtures.js';
import { recordWarnings } from '../sql-adapter.js';
import { attempt } from '../sql-protection.js';
import { outcome } from '../store-contract.js';
import { LEVELS, type Life, LOCKS } from './life.js';

export function testPostgres(begin: (format?: string) => Promise<Life>) {
  test("another user's cascade, and its call of the worker's function, need no token", async () => {
    const life = await begin();
    await life.step('cascade');
    await life.db.run(
      `CREATE FUNCTION forgive() RETURNS void SECURITY DEFINER LANGUAGE sql
        AS 'UPDATE invoices SET cents = 0'`,
      'ALTER FUNCTION forgive OWNER TO worker',
    );
    const [web, worker] = [await life.db.as('web'), await life.db.as('worker')];
    await web.query('SELECT forgive()');
    for (const sql of ['SELECT forgive()', 'DELETE FROM customers']) {
      expect(await attempt(worker.query(sql)), sql).toBe('refused');
    }
    await life.db.run('ALTER FUNCTION forgive OWNER TO web', 'SET ROLE worker');
    expect(await attempt(life.db.run('SELECT forgive()'))).toBe('refused');
  });

  test('a logical subscription copies the tokens', async () => {
    await expect((await begin()).step('subscribe', { byScript: true })).resolves.toBeUndefined();
  });

  test.each(LEVELS.slice(1))(
    'migrations with older snapshots keep all locks at %s',
    async (level) => {
      const life = await begin();
      await life.unprotect({});
      const connections = await Promise.all(LOCKS.map(() => life.db.connect()));
      for (const db of connections) await db.query(`BEGIN ISOLATION LEVEL ${level}; SELECT 1`);
      for (const [at, db] of connections.entries()) {
        const statements = life.guards.migrationStatements({
          tables: 'charges',
          locks: [LOCKS[at]],
        });
        await db.query(`${statements.join('\n')} COMMIT`);
      }
      life.tables[0].locks = LOCKS;
      await expect(life.verify()).resolves.toBeUndefined();
    },
  );

  test('protect repairs functions that a library has altered', async () => {
    const life = await begin();
    const fence = life.guards.createFence(await life.db.as());
    await fence.install();
    const released = (await openFixture('0.3.0', 'postgres')).facts.scripts.schema;
    const throughKnex = released.replace('?', () => '$1');
    recordWarnings();
    await life.db.run(throughKnex);
    const worker = life.guards.createFence(await life.db.as('worker'));
    await expect(worker.protect('charges', LOCKS[1])).rejects.toThrow('as their owner');
    for (const altered of [
      throughKnex,
      life.guards.SCHEMA_SQL.replace("RAISE 'TOKEN_REQUIRED: writes", 'RETURN NULL; $&'),
    ]) {
      await life.db.run(altered);
      for (const lock of LOCKS) await fence.protect('charges', lock);
      life.tables[0].locks = LOCKS;
      await life.verify();
    }
    const versions = () => life.db.run("SELECT xmin FROM pg_proc WHERE proname ~ '^raftd'");
    const before = await versions();
    await fence.install();
    expect(await versions(), 'intact functions stay').toEqual(before);
  });

  test('protect repairs a trigger that misses an event', async () => {
    const life = await begin();
    await life.db.run(`CREATE OR REPLACE TRIGGER raftd_fence BEFORE DELETE ON charges
      EXECUTE FUNCTION raftd_fence_trigger('billing')`);
    await expect(life.step('protectAtOnce', { locks: [LOCKS[0]] })).resolves.toBeUndefined();
  });

  test('a renamed schema keeps its tokens, and its old name admits no stale one', async () => {
    recordWarnings();
    const life = await begin();
    const db = await life.db.as();
    const fenceIn = (schema: string) => life.guards.createFence(db, { schema });
    const running = fenceIn('public');
    await running.raise(life.grant());
    await db.query('ALTER SCHEMA public RENAME TO "New name"; SET search_path = "New name"');
    await expect(running.raise(life.grant())).rejects.toThrow(/^FENCE_DAMAGED.*was renamed/);
    await expect(fenceIn('public').install()).rejects.toThrow('renamed to "New name"');
    const stale = life.grant(LOCKS[0], 1n);
    expect(await outcome(fenceIn('New name').write(stale, life.insert()))).toBe('FENCED');
    await fenceIn('New name').write(life.grant(), life.insert());

    await db.query('ALTER SCHEMA "New name" RENAME TO last; CREATE SCHEMA "New name"');
    const write = fenceIn('New name').write(stale, life.insert('last.charges'));
    expect(await attempt(write)).toBe('refused');
    await fenceIn('last').write(life.grant(), life.insert('last.charges'));
  });

  test("the manual's data-only restore needs no superuser", async () => {
    const [from, to] = [await begin(), await begin()];
    await from.step('takeOver');
    await to.db.run(
      "DELETE FROM raftd_fence WHERE lock <> ''",
      'DELETE FROM customers',
      'GRANT TRIGGER ON raftd_fence TO web',
    );
    await to.shell('Restore a dump', String, { OLD: from.db.name, NEW: to.db.name }, 'web');
    await expect(from.verify(to.db)).resolves.toBeUndefined();
  });

  test("the manual's privileges are enough, and are needed", async () => {
    const life = await begin();
    await life.db.run(
      'REVOKE ALL ON charges FROM web',
      'GRANT INSERT, SELECT, TRIGGER ON charges TO web',
    );
    const fence = life.guards.createFence(await life.db.as('web'));
    expect(await outcome(fence.protect('charges', LOCKS[1]))).toBe('42501');
    await life.db.run('GRANT UPDATE ON charges TO web');
    await fence.protect('charges', LOCKS[1]);
    await expect(fence.unprotect('charges')).rejects.toThrow('must be owner');
    const fix = () => life.shell('Fix a row by hand', String, {}, 'web');
    await expect(fix()).rejects.toThrow('needs the TRIGGER privilege on table raftd_fence');
    await life.db.run('GRANT TRIGGER ON raftd_fence TO web');
    await fix();
  });
}
