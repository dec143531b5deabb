// Databases that earlier releases protected.

import { expect, test } from 'vitest';
import { FIXTURES } from '../../../src/fixtures/archive.js';
import {
  BUILD_MS,
  buildRelease,
  isSince,
  LAST_RELEASE,
  releasesSince,
} from '../../../src/releases.js';
import { openFixture } from '../../fixtures.js';
import { callCheck, recordWarnings } from '../sql-adapter.js';
import { gate, outcome } from '../store-contract.js';
import { type Life, LOCKS } from './life.js';
import { MYSQLD } from './servers.js';

/** A successor ends a frozen transaction of the stored token, and leaves a reader alone. */
async function expectTakeover(life: Life) {
  const fenceOf = async (options) =>
    life.guards.createFence(await life.db.connect(), { idleTimeoutMs: 0, ...options });
  const [opened, resumed] = [gate(), gate()];
  const frozen = outcome(
    (await fenceOf({})).write(life.grant(), async (db) => {
      opened.open();
      await resumed.opened;
      await life.insert()(db);
    }),
  );
  await Promise.race([opened.opened, frozen]);
  const reader = await life.db.connect();
  for (const sql of ['BEGIN', 'SELECT * FROM customers']) await reader.query(sql);
  await (await fenceOf({ takeoverAfterMs: 100 })).raise(life.grant(LOCKS[0], -1n));
  await reader.query('COMMIT');
  resumed.open();
  expect(await frozen).not.toBe('ok');
  await life.step('takeOver');
}

export function testReleases(dialect: 'postgres' | 'mysql', newLife: () => Life) {
  test.for(FIXTURES[dialect])(
    'a database of %s keeps its tokens and its protection through the upgrade',
    async (release, { skip }) => {
      skip(dialect === 'mysql' && MYSQLD !== undefined, 'the dumps are from MariaDB');
      const fixture = await openFixture(release, dialect);
      const life = await newLife().beginFrom(fixture);
      const warnings = recordWarnings();
      expect(await life.db.run('SELECT id, cents FROM charges')).toEqual([{ id: 1, cents: 500 }]);
      const worker = life.guards.createFence(await life.db.as('worker'));
      const { token, holder, scripts } = fixture.facts;
      for (const lock of LOCKS)
        expect(await worker.maximum(lock)).toEqual({ token: BigInt(token), holder });
      await life.verify();

      // A worker cannot replace the functions, but their owner does.
      const isOutdated = dialect === 'postgres' && scripts.schema !== life.guards.SCHEMA_SQL;
      expect(warnings().includes('RAFTD_FENCE_OUTDATED')).toBe(isOutdated);
      if (isOutdated && isSince(release, '0.5.0')) await worker.protect('charges', LOCKS[0]);
      await life.guards.createFence(await life.db.as()).install();
      const earlier = warnings().length;
      await life.verify();
      expect(warnings().slice(earlier)).not.toContain('RAFTD_FENCE_OUTDATED');
      await expectTakeover(life);

      for (const table of [0, 1]) await life.step('protectAtOnce', { table, locks: [LOCKS[1]] });
      for (const kind of ['cascade', 'restoreAll']) await life.step(kind);
      await life.step('protectAtOnce', { byScript: true });
      await life.step('fixByHand');
      const stale = callCheck({ dialect }, await life.db.connect(), life.grant(LOCKS[0], 1n));
      await expect(stale).rejects.toThrow('FENCED');
      await life.step('unprotect', { table: 1 });
    },
  );

  test.for(releasesSince('0.3.0'))(
    'a new database runs the migration of %s and then the new one, and takes a restore',
    async (release) => {
      const { scripts } = (await openFixture(release, dialect)).facts;
      const life = await newLife().begin();
      const { guards } = life;
      const migrationStatements = (it) => [
        ...(it.tables === 'charges' ? scripts.protect : []),
        ...guards.migrationStatements(it),
      ];
      life.guards = { ...guards, migrationStatements };
      await expect(life.step('restoreData', { byScript: true })).resolves.toBeUndefined();
    },
  );

  test('workers of the last release and new ones share a database', {
    timeout: BUILD_MS,
  }, async (context) => {
    const built = await buildRelease(context, LAST_RELEASE);
    const life = newLife();
    const [guards, released] = [life.guards, await built.load(`@raftd/fencing/${dialect}`)];
    await Object.assign(life, { guards: released }).begin();
    const act = (module, kind: string, choices = {}) =>
      Object.assign(life, { guards: module }).step(kind, choices);
    await act(guards, 'takeOver');
    for (const table of [0, 1]) await act(guards, 'protectAtOnce', { table, locks: [LOCKS[0]] });
    for (const kind of ['takeOver', 'cascade', 'fixByHand']) await act(released, kind);
    await act(released, 'protectAtOnce', { locks: [LOCKS[1]] });
    await act(guards, 'protectAtOnce', { byScript: true });
    await expect(act(released, 'unprotect', { table: 1 })).resolves.toBeUndefined();
  });
}
