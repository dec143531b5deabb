// The programs of the guide to tenants, and many tenants, under freezes, kills and deployments.

import { spawn } from 'node:child_process';
import { once } from 'node:events';

import { connect } from '@raftd/client';
import { allocatePorts, findDatabaseProgram, startCluster, startPostgres } from '@raftd/scripts';
import pg from 'pg';
import { expect, onTestFinished, test } from 'vitest';

import { filesOf } from '../../src/guide.js';
import { PATIENT, requireProgram } from '../../src/index.js';
import { docsPage } from '../../src/page.js';

const PAGE = docsPage('guides/tenants');
const FILES = filesOf(PAGE);
const FREEZES = Number(process.env['RAFTD_TENANT_FREEZES'] ?? 0);
const LONG = { timeout: 120_000, interval: 200 };

async function setUp(context, tenants: number, nodes = 1) {
  requireProgram(context, findDatabaseProgram('postgres') ?? 'postgres');
  const keep = (it) => (onTestFinished(() => it[Symbol.asyncDispose]()), it);
  const database = keep(await startPostgres());
  const cluster = keep(await startCluster({ nodes, flags: PATIENT }));
  const client = keep(await connect(cluster.endpoints));
  const pool = new pg.Pool({ connectionString: database.url }).on('error', Date);
  onTestFinished(() => pool.end());
  const query = async (text) => (await pool.query({ text, rowMode: 'array' })).rows?.flat();
  for (const [, , sql] of PAGE.matchAll(/psql -qc (['"])(CREATE.*)\1/g)) await query(sql);
  await query(`INSERT INTO tenants SELECT 't' || generate_series(2, ${tenants})`);
  const { directory: PGHOST, port: PGPORT } = database;
  const servers = { PGHOST, PGPORT, PGUSER: 'postgres', RAFTD_ENDPOINTS: cluster.endpoints };
  /** Runs a program with the packages of this workspace. */
  const run = (program, variables = {}) => {
    const code = program.replace("'raftd'", "'@raftd/client'").replace("'raftd/", "'@raftd/");
    const options = { cwd: import.meta.dirname, env: { ...servers, ...variables } };
    const child = spawn(process.execPath, ['--input-type=module', '-e', code], options);
    onTestFinished(() => void child.kill('SIGKILL'));
    const worker = { ...variables, child, output: '', exit: once(child, 'close') };
    for (const it of [child.stdout, child.stderr]) it.on('data', (data) => (worker.output += data));
    return worker;
  };
  return { client, query, run, ids: await query('SELECT id FROM tenants') };
}

const quickly = (program) => program.replace('{ ids', '{ ttlMs: 4000, refreshMs: 300, ids');

async function stop(worker) {
  worker.child.kill('SIGTERM');
  expect(await worker.exit, worker.output).toEqual([0, null]);
}

test('the routing service has at most 25 lines', () => {
  expect(FILES.get('route.mjs').trim().split('\n').length).toBeLessThanOrEqual(25);
});

test("each request reaches its tenant's holder", async (context) => {
  const { client, query, run, ids } = await setUp(context, 30);
  const start = async () => {
    const [port] = await allocatePorts(1);
    const worker = run(quickly(FILES.get('route.mjs')), { WORKER_URL: `http://127.0.0.1:${port}` });
    await expect.poll(() => worker.output, LONG).toContain('holds');
    return worker;
  };
  const post = ({ WORKER_URL }, id) =>
    fetch(`${WORKER_URL}/${id}`, { method: 'POST', signal: AbortSignal.timeout(2_000) }).then(
      ({ status, url }) => (status === 201 ? new URL(url).origin : status),
      ({ name }) => name,
    );
  /** Waits until requests to the first worker are served by exactly these workers. */
  const expectServed = (...workers) =>
    expect
      .poll(async () => new Set(await Promise.all(ids.map((id) => post(workers[0], id)))), LONG)
      .toEqual(new Set(workers.map(({ WORKER_URL }) => WORKER_URL)));
  const [a, b] = [await start(), await start()];
  await expectServed(a, b);
  b.child.kill('SIGSTOP');
  await expectServed(a);
  b.child.kill('SIGCONT');
  await expectServed(b, a);
  a.child.kill('SIGKILL');
  await expectServed(b);
  const c = await start();
  await stop(b);
  await query("INSERT INTO tenants VALUES ('new'); DELETE FROM tenants WHERE id = 'acme'");
  ids.splice(ids.indexOf('acme'), 1, 'new');
  await expectServed(c);
  await expect.poll(() => post(c, 'acme'), LONG).toBe(503);
  expect(await client.get('last-visit/new')).toBeDefined();
  await stop(c);
}, 300_000);

test('the schedules are spread, and each tick of each tenant succeeds', async (context) => {
  const { client, query, run, ids } = await setUp(context, 20);
  const program = quickly(FILES.get('reports.mjs')).replace('{ cron', '{ ttlMs: 4000, cron');
  const start = async () => {
    const worker = run(program);
    await expect.poll(() => worker.output, LONG).toContain('schedules');
    return worker;
  };
  const jobs = ids.map((id) => client.job(`report/${id}`));
  const expectReports = async (date) => {
    await Promise.all(jobs.map((job) => job.backfill({ from: date, to: date, force: true })));
    const count = () => query(`SELECT count(*)::int FROM reports WHERE day = '${date}'`);
    await expect.poll(count, LONG).toEqual([ids.length]);
  };
  const [a, b] = [await start(), await start()];
  const workers = async () => (await client.listJobs()).jobs.map(({ worker }) => worker);
  await expect.poll(async () => (await workers()).filter(Boolean), LONG).toHaveLength(ids.length);
  await expect.poll(() => a.output, LONG).toContain('stopped');
  a.child.kill('SIGSTOP');
  await expectReports('2025-01-01');
  a.child.kill('SIGCONT');
  b.child.kill('SIGKILL');
  await expectReports('2025-01-02');
  const c = await start();
  await Promise.all([stop(a), expectReports('2025-01-03')]);
  await query("DELETE FROM tenants WHERE id = 'acme'");
  await expect.poll(() => client.job('report/acme').remove().then(Boolean), LONG).toBe(false);
  const totals = async () =>
    (await client.listJobs()).jobs.map((it) => [it.completed >= 3, it.failed]);
  await expect.poll(totals, LONG).toEqual(Array(ids.length - 1).fill([true, 0]));
  await stop(c);
}, 300_000);

/** Writes with a copy of each token, so that only PostgreSQL can refuse a stale one. */
const WRITER = `
  import pg from 'pg';
  import { connect } from 'raftd';
  import { createFence } from 'raftd/fencing/postgres';
  const pool = new pg.Pool().on('error', console.error);
  const [fence, client, held] = [createFence(pool), await connect(), new Map()];
  await fence.protect('writes', { prefix: 'tenant/' });
  process.on('SIGTERM', () => client.shutdown());
  const write = ({ election, token, holder }) =>
    fence
      .write({ lock: election, token, holder }, (db) =>
        db.query('INSERT INTO writes (lock, token) VALUES ($1, $2)', [election, token]))
      .catch(({ code }) => console.log(code));
  const writeAll = () => Promise.all([...held.values()].map(write));
  let writing;
  const onDue = () => (writing ??= writeAll().finally(() => (writing = undefined)));
  const timer = setInterval(onDue, 6000);
  const ids = async () => (await pool.query('SELECT id FROM tenants')).rows.map(({ id }) => id);
  await client.shards('tenant', { ids, ttlMs: Number(process.env.TTL_MS) }, (id, leadership) => {
    held.set(id, leadership);
    return () => setTimeout(() => held.get(id) === leadership && held.delete(id), 500);
  });
  clearInterval(timer);
  await writing;
  await pool.end();`;

/** Resolves with the workers that hold the 1,000 tenants, or with none while one has no holder. */
async function holdersOf(client) {
  const { elections } = await client.listElections({ prefix: 'tenant/', limit: 1_000 });
  const holders = elections.flatMap(({ leader }) => leader?.candidate ?? []);
  return new Set(holders.length === 1_000 ? holders : []).size;
}

test('a crash hands over all leases of a worker at once', async (context) => {
  const { client, run } = await setUp(context, 1);
  const program = (end) => `import { connect } from 'raftd';
    process.on('SIGUSR2', () => { ${end} });
    const ids = () => Array.from({ length: 1800 }, (_, at) => at);
    let count = 0;
    await (await connect()).shards('big', { ids, ttlMs: 600000 }, () => {
      if (++count === 1800) console.log('all');
    });`;
  for (const end of ["throw new Error('crash')", 'process.exit(0)']) {
    const worker = run(program(end).replace("'big'", `'big${end.length}'`));
    await expect.poll(() => worker.output, LONG).toContain('all');
    expect((await client.listLeases()).leases).toHaveLength(4);
    worker.child.kill('SIGUSR2');
    await expect.poll(async () => (await client.listLeases()).leases, LONG).toEqual([]);
  }
}, 300_000);

test.runIf(FREEZES > 0)(
  'no stale write commits among 1,000 tenants',
  async (context) => {
    const { client, query, run } = await setUp(context, 1_000, 3);
    await query('CREATE TABLE writes (id serial, lock text, token bigint)');
    const all = [];
    const start = () => all[all.push(run(WRITER, { TTL_MS: 6_000 })) - 1];
    const workers = [start(), start(), start()];
    const untilHeldBy = (count) => expect.poll(() => holdersOf(client), LONG).toBe(count);
    const untilAllWrite = async () => {
      const [last] = await query('SELECT coalesce(max(id), 0) FROM writes');
      const count = () => query(`SELECT count(DISTINCT lock)::int FROM writes WHERE id > ${last}`);
      await expect.poll(count, LONG).toEqual([1_000]);
    };
    for (let round = 0; round < FREEZES; round += 1) {
      await untilHeldBy(3);
      const { child } = workers[round % 3];
      child.kill('SIGSTOP');
      await untilHeldBy(2);
      await untilAllWrite();
      child.kill('SIGCONT');
      await untilHeldBy(3);
      if (round % 2 === 1) continue;
      for (const [at, old] of workers.entries()) {
        workers[at] = start();
        await untilHeldBy(4);
        await stop(old);
      }
    }
    await untilAllWrite();
    const stale = `SELECT lock FROM (
      SELECT lock, token, lag(token) OVER (PARTITION BY lock ORDER BY id) FROM writes
    ) AS it WHERE token < lag`;
    expect(await query(stale)).toEqual([]);
    const refused = all.flatMap(({ output }) => output.match(/^FENCED$/gm) ?? []).length;
    expect(refused).toBeGreaterThan(FREEZES);
    console.info(`${await query('SELECT count(*) FROM writes')} writes, ${refused} refused`);
  },
  3_600_000,
);
