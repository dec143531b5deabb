// The `postgres` on PATH must have TimescaleDB, as in `npm run soak -- stores`.

import { createFence } from '@raftd/fencing/postgres';
import { startPostgres } from '@raftd/scripts';
import pg from 'pg';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { A } from '../../suites/fencing/guard.js';
import { outcome, useServer } from '../../suites/fencing/store-contract.js';
import { openFixture } from '../../suites/fixtures.js';

const SETTINGS = [
  '--shared_preload_libraries=timescaledb',
  '--timescaledb.max_background_workers=0',
];
const ROW = { ...A, lock: 'meter/1' };
const FAMILY = { prefix: 'meter/', column: 'meter' };
const PROTECTIONS = [
  { name: 'a lock', lock: A.lock, grant: A, second: 'second' },
  { name: 'a family', lock: FAMILY, grant: ROW, second: ROW.lock },
];

describe('TimescaleDB', { tags: ['stores'] }, () => {
  beforeEach(({ skip }) => skip(!process.env['RAFTD_TIMESCALEDB'], 'it needs RAFTD_TIMESCALEDB'));
  const used = useServer('postgres', () => startPostgres(SETTINGS));
  let pool: pg.Pool;
  let newDay = 1;

  beforeEach(async () => {
    pool = new pg.Pool({ connectionString: used.server.url });
    await pool.query('CREATE EXTENSION IF NOT EXISTS timescaledb');
    await pool.query(`DROP SCHEMA IF EXISTS app, fence CASCADE; CREATE SCHEMA app;
      CREATE TABLE app.usage (day int NOT NULL, meter int);
      SELECT create_hypertable('app.usage', 'day', chunk_time_interval => 1,
        associated_schema_name => 'app')`);
    return () => pool.end();
  });

  const fenceOf = () => createFence(pool, { schema: 'fence' });
  /** Protects the table with a migration of 1.1.0. Returns one that only installs the fence. */
  async function protectAsReleased(lock) {
    const { scripts } = (await openFixture('1.1.0', 'postgres')).facts;
    const run = (sql) => pool.query(`SET LOCAL search_path = fence; ${sql}`);
    await pool.query('CREATE SCHEMA fence');
    await run(scripts.hypertable[lock === FAMILY ? 1 : 0]);
    return () => run(scripts.schema);
  }
  /** Writes through the installed functions. A guard would upgrade them first. */
  const addChecked = ({ lock, token, holder }) =>
    pool.query(`SELECT fence.raftd_fence_check('${lock}', ${token}, '${holder}');
      INSERT INTO app.usage VALUES (0, 1)`);
  const add = (db, day = 0) => db.query('INSERT INTO app.usage VALUES ($1, 1)', [day]);
  /** The outcomes of inserts into an old chunk and a new one. */
  const inserts = async (send) => [await outcome(send(0)), await outcome(send((newDay += 1)))];

  async function expectProtected(fence, grant) {
    expect(await inserts((day) => fence.write(grant, (db) => add(db, day)))).toEqual(['ok', 'ok']);
    expect(await inserts((day) => add(pool, day))).toEqual(['RF003', 'RF003']);
  }

  async function expectUnprotects(fence) {
    await fence.unprotect('app.usage');
    expect(await inserts((day) => add(pool, day))).toEqual(['ok', 'ok']);
    const left = await pool.query("SELECT tgname FROM pg_trigger WHERE tgname LIKE 'raftd%'");
    expect(left.rows).toEqual([]);
  }

  describe.each(PROTECTIONS)('for $name', ({ lock, grant, second }) => {
    test.for(['app.usage', { schema: 'app' }])('%j with rows stays writable', async (tables) => {
      await add(pool);
      for (const fence of [fenceOf(), fenceOf()]) {
        await fence.protect(tables, lock);
        await expectProtected(fence, grant);
      }
      await fenceOf().protect(tables, second);
      await expectProtected(fenceOf(), { ...A, lock: second });
      await expectUnprotects(fenceOf());
    });

    test('a chunk is known by more than its name', async () => {
      await add(pool);
      const [{ chunk }] = (await pool.query("SELECT show_chunks('app.usage') AS chunk")).rows;
      await pool.query(`ALTER TABLE ${chunk} RENAME TO oldest; CREATE TABLE app.a_1_chunk ()`);
      await fenceOf().protect({ schema: 'app' }, second);
      await fenceOf().protect('app.usage', lock);
      await expectProtected(fenceOf(), grant);
      expect(await outcome(pool.query('DELETE FROM app.a_1_chunk'))).toBe('RF003');
    });

    test('a hypertable that 1.1.0 protected works through the upgrade', async () => {
      await protectAsReleased(lock);
      await addChecked(grant);
      await expectProtected(fenceOf(), grant);
      await expectUnprotects(fenceOf());
    });

    test.for(['protect', 'unprotect'])('%s repairs what 1.1.0 damaged', async (call) => {
      await add(pool);
      const installAgain = await protectAsReleased(lock);
      await installAgain();
      await expect(addChecked(grant)).rejects.toThrow('statement trigger');
      if (call === 'protect') {
        await fenceOf().protect('app.usage', lock);
        await expectProtected(fenceOf(), grant);
        await fenceOf().protect('app.usage', second);
        await expectProtected(fenceOf(), { ...A, lock: second });
      }
      await expectUnprotects(fenceOf());
    });
  });

  test('a role that owns nothing protects a hypertable, and a family covers its chunks', async () => {
    await add(pool);
    await fenceOf().install();
    await pool.query(`CREATE ROLE worker LOGIN; GRANT USAGE ON SCHEMA app, fence TO worker;
      GRANT ALL ON app.usage, fence.raftd_fence TO worker`);
    const db = new pg.Pool({ connectionString: used.server.url.replace('postgres@', 'worker@') });
    onTestFinished(() => db.end());
    const fence = createFence(db, { schema: 'fence' });
    const [{ chunk }] = (await pool.query("SELECT show_chunks('app.usage') AS chunk")).rows;
    const addToChunk = () => outcome(pool.query(`INSERT INTO ${chunk} VALUES (0, 1)`));
    await fence.protect('app.usage', ROW.lock);
    await expectProtected(fence, ROW);
    expect(await addToChunk()).toBe('RF003');
    const withOtherLock = () =>
      outcome(fence.write(A, (it) => it.query(`INSERT INTO ${chunk} VALUES (0, 1)`)));
    expect(await withOtherLock()).toBe('ok');
    await fenceOf().protect('app.usage', FAMILY);
    expect(await withOtherLock()).toBe('RF003');
  });

  test('the upgrade forgets the chunks that 1.1.0 recorded', async () => {
    const installAgain = await protectAsReleased(FAMILY);
    await addChecked(ROW);
    await installAgain();
    const records = "SELECT FROM fence.raftd_fence WHERE lock = '' AND holder LIKE '%chunk%'";
    expect((await pool.query(records)).rowCount).toBe(1);
    await expectProtected(fenceOf(), ROW);
    expect((await pool.query(records)).rowCount).toBe(0);
  });
});
