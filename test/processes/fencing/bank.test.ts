import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createFence as createMySqlFence } from '@raftd/fencing/mysql';
import { createFence as createPostgresFence } from '@raftd/fencing/postgres';
import { findDatabaseProgram, startMariaDb, startMySql, startPostgres } from '@raftd/scripts';
import { describe, expect, test } from 'vitest';

import { BANK_FAULTS } from '../../src/billing/faults.js';
import { Network } from '../../src/billing/hosts.js';
import { BillingSystem } from '../../src/billing/system.js';
import { Random, requireProgram } from '../../src/index.js';
import { Database } from '../../suites/fencing/life/servers.js';

/** By default, each kind of fault occurs once. */
const DURATION_MS = Number(process.env['RAFTD_BANK_MINUTES'] ?? 0) * 60_000;
const SEED = Number(process.env['RAFTD_SEED'] ?? 1);
const MYSQLD = process.env['RAFTD_MYSQLD'];
const TOTAL = 20_000;
const TOTAL_WITHOUT_INTEREST = `SELECT SUM(balance)
  - (SELECT COALESCE(SUM(amount), 0) FROM transfers WHERE payer IS NULL) AS total FROM accounts`;

/** The accounts whose balance is not the result of the recorded transfers. */
const WRONG = `SELECT id FROM accounts WHERE balance <> 1000
  + (SELECT COALESCE(SUM(amount), 0) FROM transfers WHERE payee = accounts.id)
  - (SELECT COALESCE(SUM(amount), 0) FROM transfers WHERE payer = accounts.id)`;

describe.each([
  ['postgres', 'postgres', startPostgres, 'postgres', createPostgresFence],
  ['mariadb', 'mariadbd', startMariaDb, 'test', createMySqlFence],
  ...(MYSQLD ? [['mysql', MYSQLD, () => startMySql(MYSQLD), 'test', createMySqlFence]] : []),
])('a bank on %s', (dialect, program, start, name, createFence) => {
  async function open(context, checks: 'all' | 'one') {
    requireProgram(context, findDatabaseProgram(program) ?? program);
    requireProgram(context, 'faketime');
    requireProgram(context, 'unshare', ['--net', 'true']);
    const directory = mkdtempSync(join(tmpdir(), 'raftd-bank-'));
    context.onTestFinished(() => rmSync(directory, { recursive: true }));
    const db = new Database(await start(), name);
    context.onTestFinished(() => db.close().then(() => db.server.stop()));
    await db.run(
      'CREATE TABLE accounts (id int PRIMARY KEY, balance int, interest_at double precision)',
      `INSERT INTO accounts VALUES ${Array.from({ length: 20 }, (_, id) => `(${id}, 1000, 0)`)}`,
      'CREATE TABLE transfers (name text, payer int, payee int, amount int)',
    );
    const fence = createFence(await db.as());
    await fence.protect(['accounts', 'transfers'], { prefix: 'account/' });
    // This would refuse every transfer that checks only one lock.
    if (checks === 'all') await fence.protect('accounts', { prefix: 'account/', column: 'id' });
    const network = new Network();
    context.onTestFinished(() => network[Symbol.dispose]());
    await network.start(6, directory);
    const system = new BillingSystem(network.hosts, db.server, directory, [
      'bank-main.js',
      dialect,
      checks,
    ]);
    context.onTestFinished(() => system[Symbol.asyncDispose]());
    await Promise.all(system.nodes.map((host) => system.start(host)));
    await Promise.all(system.workers.map((host) => system.start(host)));
    while (system.transfers.length + system.failures.length < 100) await system.next(() => true);
    // The job and each of the workers' nine loops are still finishing their work.
    const finished = new Set();
    await system.next(({ type, id }) => finished.add(id?.replace(/\d+$/, '') ?? type).size >= 10);
    expect([system.failures, system.refusedWrites], 'without faults').toEqual([[], 0]);
    const random = new Random(SEED);
    const totalAfter = async (fault: string) => {
      const worker = random.pick(system.workers);
      await BANK_FAULTS[fault](system, worker, random);
      await system.next(({ type }, host) => type === 'transferred' && host === worker);
      expect(system.crashes, fault).toEqual([]);
      return Number((await db.run(TOTAL_WITHOUT_INTEREST))[0].total);
    };
    return { db, system, totalAfter };
  }

  test('keeps its total through freezes and kills', {
    timeout: DURATION_MS + 600_000,
    tags: dialect === 'postgres' ? [] : ['programs'],
  }, async (context) => {
    const { db, system, totalAfter } = await open(context, 'all');
    const endMs = performance.now() + DURATION_MS;
    let faults = 0;
    do {
      for (const fault of Object.keys(BANK_FAULTS)) {
        expect(await totalAfter(fault), fault).toBe(TOTAL);
        faults += 1;
      }
      const { transfers, refusedWrites } = system;
      console.info(
        `${dialect}: ${faults} faults, ${transfers.length} transfers, ${refusedWrites} refused`,
      );
    } while (performance.now() < endMs || system.refusedWrites === 0);
    await system[Symbol.asyncDispose]();
    const rows = await db.run('SELECT name FROM transfers');
    const stored = new Set(rows.map((row) => row.name));
    expect(stored.size).toBe(rows.length);
    expect(system.transfers.filter((id) => !stored.has(id))).toEqual([]);
    expect(await db.run(WRONG)).toEqual([]);
    expect(system.failures.filter((it) => /deadlock|TOKEN_|INVALID/i.test(it))).toEqual([]);
  });

  // A freeze loses money only if nobody raises the checked lock first, so this can take minutes.
  test.runIf(DURATION_MS > 0)(
    'loses money if only one lock is checked',
    { timeout: 900_000 },
    async (context) => {
      const { totalAfter } = await open(context, 'one');
      let total = TOTAL;
      for (let round = 0; round < 50 && total === TOTAL; round += 1) {
        total = await totalAfter('freeze before a write');
      }
      expect(total).not.toBe(TOTAL);
    },
  );
});
