import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { connect } from '@raftd/client';
import { type LocalCluster, startCluster } from '@raftd/scripts';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { isStopped } from '../../src/process-state.js';
import { A, B } from './guard.js';
import { librariesOf } from './libraries.mjs';
import { CHARGES, describeLibraries, open, prepareCharges, tagsOf } from './library-setup.js';
import type { SqlAdapter } from './sql-adapter.js';
import { outcome } from './store-contract.js';

const WORKER = fileURLToPath(new URL('./library-worker.mjs', import.meta.url));

/** Imitations of later versions, which lack a patched member or no longer send through it. */
const CHANGED = {
  Drizzle: [{}, { client: { query() {} } }].map((session) => (execute) => ({
    session,
    dialect: {},
    rollback() {},
    execute,
  })),
  Kysely: [
    (send) => ({
      isTransaction: true,
      getExecutor: () => ({}),
      withoutPlugins: () => ({ executeQuery: (it) => send(it.sql) }),
      executeQuery() {},
    }),
  ],
  Knex: [undefined, { query() {} }].map((client) => (raw) => ({
    isTransaction: true,
    queryBuilder() {},
    client,
    raw,
  })),
  TypeORM: [(query) => ({ getRepository() {}, queryRunner: { isTransactionActive: true }, query })],
  'postgres.js': [
    (send) => ({ typed() {}, savepoint() {}, unsafe: (it) => ({ raw: () => send(it) }) }),
  ],
};

/** Runs each library's example from the manual, with `check` on the library's own transaction. */
export function testLibraries(sql: SqlAdapter) {
  let starting: Promise<LocalCluster> | undefined;
  afterAll(async () => (await starting)?.stop());

  test('statements of a plain connection wait for a check that is not awaited', async () => {
    await prepareCharges(sql);
    const fence = sql.fence();
    await fence.raise(B);
    const connection = await sql.connect();
    await connection.query('BEGIN');
    const check = outcome(fence.check(A, connection));
    await outcome(connection.query('INSERT INTO charges VALUES (1, 1)'));
    await connection.query('COMMIT');
    expect(await sql.values(CHARGES)).toEqual([]);
    expect(await check).toBe('FENCED');
  });

  test.each(Object.keys(CHANGED))(
    '%s with other internals needs a protected table',
    async (name) => {
      const db = await sql.connect();
      const check = async (imitate) => {
        await db.query('BEGIN');
        await sql
          .fence()
          .check(
            A,
            imitate((text) => db.query(text)),
          )
          .finally(() => db.query('COMMIT'));
      };
      await sql.fence().install();
      for (const it of CHANGED[name]) await expect(check(it)).rejects.toThrow(`driver of ${name}`);
      expect(await sql.fence().maximum(A.lock)).toBeUndefined();
      await sql.fence().protect('log', { prefix: A.lock });
      for (const it of CHANGED[name]) await check(it);
    },
  );

  test.each(librariesOf(sql.dialect))(
    '%s: a stale token is FENCED, and commits nothing even if that is ignored',
    async (name) => {
      const library = await open(sql, name);
      const fence = sql.fence();
      const grant = { ...B, lock: "?:a $1 '\\", holder: '?' };
      await library.charge(fence, grant, 1, 100);
      await library.charge(fence, grant, 2, 100);
      const stale = { ...grant, token: A.token };
      const refusal = { code: 'FENCED', current: B.token, currentHolder: '?' };
      await expect(library.charge(fence, stale, 3, 100)).rejects.toMatchObject(refusal);
      const ignoring = { check: (...args) => outcome(fence.check(...args)) };
      await outcome(library.charge(ignoring, stale, 4, 100));
      await library.charge(fence, grant, 5, 100);
      await expect(fence.check(grant, library.main)).rejects.toThrow('INVALID_OPERATION');
      expect(await sql.values(CHARGES)).toEqual(['1 100', '2 100', '5 100']);
      expect(fence.counts()).toMatchObject({ admitted: 3, raised: 1 });
    },
  );

  describeLibraries(sql, (name) => {
    if (/^(Drizzle|Knex|TypeORM)$/.test(name)) {
      test('statements wait for checks that are not awaited', async () => {
        const library = await open(sql, name);
        const fence = sql.fence();
        const checks: Promise<string>[] = [];
        const hasty = {
          check(grant, transaction) {
            checks.push(outcome(fence.check(grant, transaction)));
            if (grant !== B) return;
            checks.push(outcome(fence.check({ ...B, lock: 'b' }, transaction)));
          },
        };
        await library.charge(hasty, B, 1, 100);
        await outcome(library.charge(hasty, A, 2, 100));
        expect(await sql.values(CHARGES)).toEqual(['1 100']);
        expect(await Promise.all(checks)).toEqual([...checks.slice(1).map(() => 'ok'), 'FENCED']);
      });
    }

    test('a protected table refuses a stale write whose check is not awaited', async () => {
      const library = await open(sql, name);
      const fence = sql.fence();
      await fence.protect('charges', B.lock);
      await library.charge(fence, B, 1, 100);
      let check!: Promise<string>;
      const hasty = { check: (...args) => void (check = outcome(fence.check(...args))) };
      await outcome(library.charge(hasty, A, 2, 100));
      expect(await check).not.toBe('ok');
      expect(await sql.values(CHARGES)).toEqual(['1 100']);
    });

    test('statements that outlast a failed transaction do not commit', async () => {
      const library = await open(sql, name);
      const fence = sql.fence();
      // The manual promises this for the others only if the table is protected.
      if (/^(TypeORM|MikroORM)$/.test(name)) await fence.protect('charges', A.lock);
      const strays: Promise<string>[] = [];
      let stray!: () => void;
      const failing = {
        async check(grant, transaction) {
          await fence.check(grant, transaction);
          const insert = async () =>
            library.sendEveryWay(transaction, 'INSERT INTO charges VALUES (1, 1)');
          stray = () => void strays.push(outcome(insert()));
          throw new Error('declined');
        },
      };
      // One stray statement per turn of the event loop, also while the rollback is under way.
      let turn = setImmediate(function repeat() {
        stray?.();
        if (strays.length < 200) turn = setImmediate(repeat);
      });
      expect(await outcome(library.charge(failing, A, 1, 1))).toBe('declined');
      clearImmediate(turn);
      stray();
      expect((await Promise.all(strays)).at(-1)).not.toBe('ok');
      await library.charge(fence, B, 2, 100);
      expect(await sql.values(CHARGES)).toEqual(['2 100']);
    });
  });

  test('with each library, a frozen leader is replaced, charges nothing and leads again', {
    tags: tagsOf(sql, 'all'),
  }, async () => {
    await prepareCharges(sql);
    const { endpoints } = await (starting ??= startCluster({ nodes: 1 }));
    await using client = await connect(endpoints);
    const names = librariesOf(sql.dialect);
    for (const at of names.keys()) await sql.fence().protect('charges', `billing-${at}`);
    const stories = names.map(async (name, index) => {
      const [election, customer] = [`billing-${index}`, 2 * index];
      const args = [WORKER, name, sql.dialect, sql.url(), endpoints, election, String(customer)];
      const child = spawn(process.execPath, args, { stdio: ['ignore', 'ignore', 'pipe'] });
      onTestFinished(() => void child.kill('SIGKILL'));
      const stderr = child.stderr.toArray();
      const exit = once(child, 'exit');
      const hasStopped = () => isStopped(child.pid) || child.exitCode !== null;
      await expect.poll(hasStopped, { timeout: 200_000 }).toBe(true);
      await client.election(election).run({ ttlMs: 60_000 }, async (leadership) => {
        const charge = `INSERT INTO charges VALUES (${customer}, 2)`;
        await sql.fence().write(leadership, (db) => db.query(charge));
      });
      child.kill('SIGCONT');
      expect(await exit, `${name}: ${(await stderr).join('')}`).toEqual([0, null]);
    });
    await Promise.all(stories);
    const expected = names.flatMap((_, index) => [`${2 * index} 2`, `${2 * index + 1} 3`]);
    expect(await sql.values(CHARGES)).toEqual(expected);
  });
}
