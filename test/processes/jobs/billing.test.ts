import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findDatabaseProgram, startPostgres } from '@raftd/scripts';
import pg from 'pg';
import { expect, test } from 'vitest';

import { FAULTS } from '../../src/billing/faults.js';
import { Network } from '../../src/billing/hosts.js';
import { BillingSystem } from '../../src/billing/system.js';
import { Random, requireProgram } from '../../src/index.js';

/** By default, each kind of fault occurs once. */
const DURATION_MS = Number(process.env['RAFTD_BILLING_MINUTES'] ?? 0) * 60_000;
const SEED = Number(process.env['RAFTD_SEED'] ?? 1);
const SIM = new URL('../../../sim/dist/cli/main.js', import.meta.url).pathname;

const SCHEMA = `
  CREATE TABLE customers AS SELECT generate_series(1, 20) AS id;
  CREATE TABLE charges (tick timestamptz, customer integer)`;
/** One row for each customer and tick, from the first tick until $1. */
const CHARGES = `
  SELECT due, id, count(customer)::integer AS times
  FROM generate_series((SELECT min(tick) FROM charges), $1, '2 seconds') AS due
  CROSS JOIN customers LEFT JOIN charges ON tick = due AND customer = id
  GROUP BY due, id`;

async function injectFaults(system) {
  const random = new Random(SEED);
  const endMs = performance.now() + DURATION_MS;
  let count = 0;
  do {
    for (const [name, inject] of random.shuffled(Object.entries(FAULTS))) {
      await inject(system, await system.billingLeader(), random);
      expect(system.crashes, name).toEqual([]);
      count += 1;
    }
  } while (performance.now() < endMs);
  return count;
}

/** Throws unless the history is linearizable. */
function checkHistory(operations, file) {
  const header = { format: 'raftd-history', version: 1, model: 'key-value' };
  writeFileSync(file, [header, ...operations].map((line) => JSON.stringify(line)).join('\n'));
  return execFileSync(process.execPath, [SIM, 'check-history', file], { encoding: 'utf8' });
}

test('every customer is charged once per tick through partitions, kills, freezes and clock steps', {
  timeout: DURATION_MS + 600_000,
}, async (context) => {
  requireProgram(context, findDatabaseProgram('postgres') ?? 'postgres');
  requireProgram(context, 'faketime');
  requireProgram(context, 'unshare', ['--net', 'nft', 'add', 'table', 'probe']);
  const directory = mkdtempSync(join(tmpdir(), 'raftd-billing-'));
  context.onTestFinished(() => rmSync(directory, { recursive: true }));
  await using database = await startPostgres();
  const db = new pg.Client(database.url);
  await db.connect();
  await using _closeDb = { [Symbol.asyncDispose]: () => db.end() };
  await db.query(SCHEMA);
  using network = new Network();
  await network.start(8, directory);
  await using system = new BillingSystem(network.hosts, database, directory);
  await Promise.all(system.nodes.map((host) => system.start(host)));
  await Promise.all(system.workers.map((host) => system.start(host)));

  const faults = await injectFaults(system);
  const end = new Date();
  await system.billingLeader();
  await system[Symbol.asyncDispose]();

  const { rows } = await db.query(CHARGES, [end]);
  expect(rows.length).toBeGreaterThan(20 * faults);
  expect(rows.filter(({ times }) => times !== 1)).toEqual([]);
  expect((await db.query('SELECT tick FROM charges WHERE tick > now()')).rows).toEqual([]);
  expect(system.refusedWrites).toBeGreaterThan(0);
  const operations = [...system.history.values()].filter((line) => line !== undefined);
  expect(operations.length).toBeGreaterThan(100);
  const verdict = checkHistory(operations, join(directory, 'history.jsonl'));
  const { refusedWrites } = system;
  console.info({ seed: SEED, faults, charges: rows.length, refusedWrites, verdict });
});
