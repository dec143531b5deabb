import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { findDatabaseProgram, startCluster, startPostgres, startRedis } from '@raftd/scripts';
import pg from 'pg';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';

import { execute } from '../../src/execute.js';
import { filesOf } from '../../src/guide.js';
import { PATIENT, requireProgram } from '../../src/index.js';
import { installRaftd, npmInstall } from '../../src/pack-raftd.js';
import { blocksOf, codeOf, docsPage } from '../../src/page.js';

const PAGE = docsPage('guides/outbox');
let project = '';

beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), 'raftd-outbox-'));
  await installRaftd(project);
  await npmInstall(project, '--ignore-scripts', 'ioredis@6.2.0', 'pg@8.23.1');
  for (const [name, code] of filesOf(PAGE)) writeFileSync(join(project, name), code);
}, 900_000);
afterAll(() => rmSync(project, { recursive: true, force: true }));

function start(file: string, env) {
  const child = spawn(process.execPath, [file], { cwd: project, env });
  onTestFinished(() => void child.kill('SIGKILL'));
  const program = { child, output: '', errors: '', exit: once(child, 'close') };
  child.stdout.on('data', (data) => (program.output += data));
  child.stderr.on('data', (data) => (program.errors += data));
  return program;
}

/** Starts the servers of the page, and creates its tables. */
async function setUp(context) {
  requireProgram(context, findDatabaseProgram('postgres') ?? 'postgres');
  for (const name of ['psql', 'redis-server', 'redis-cli']) requireProgram(context, name);
  const keep = async (starting) => {
    const server = await starting;
    onTestFinished(() => server[Symbol.asyncDispose]());
    return server;
  };
  const database = await keep(startPostgres());
  const store = await keep(startRedis());
  const cluster = await keep(startCluster({ nodes: 1, flags: PATIENT }));
  const psql = (sql) => execute(project, 'psql', '-XAtc', sql, database.url);
  for (const [, sql] of PAGE.matchAll(/psql -qc '(CREATE.*)'/g)) await psql(sql);
  const { directory: PGHOST, port: PGPORT } = database;
  const servers = { PGHOST, PGPORT, REDIS_URL: store.url, RAFTD_ENDPOINTS: cluster.endpoints };
  const run = (file) => start(file, { ...servers, PGUSER: 'postgres' });
  const until = (sql, value) =>
    expect.poll(() => psql(sql), { timeout: 200_000 }).toBe(`${value}\n`);
  const length = async () =>
    Number(await execute(project, 'redis-cli', '-u', store.url, 'xlen', 'events'));
  return { database, psql, run, until, length };
}

test('a relay that keeps its rows sends each once, and the old ones are deleted', async (context) => {
  const { psql, run, until, length } = await setUp(context);
  const [alter, script] = blocksOf(PAGE, 'sql');
  const [, filter] = /Add `(.*?)` to the relay/.exec(PAGE);
  const relay = filesOf(PAGE)
    .get('relay.mjs')
    .replace('ORDER BY', `${filter} $&`)
    .replace(/await outbox\.write.*/, () => codeOf(PAGE)[1]);
  writeFileSync(join(project, 'keeping.mjs'), relay);
  const add = (body, days) =>
    psql(`INSERT INTO outbox (body, sent_at) VALUES ('${body}', now() - interval '1d' * ${days})`);
  const SENT = "SELECT string_agg(body, ' ' ORDER BY id) FROM outbox WHERE sent_at IS NOT NULL";
  await psql(alter);
  await add('old', 8);
  await add('recent', 6);
  await add('new', null);
  run('keeping.mjs');
  await until(SENT, 'recent new');
  await add('old', 8);
  await expect(psql(/^DELETE.*/m.exec(script)[0])).rejects.toThrow('TOKEN_REQUIRED');
  await psql(script);
  expect([await psql(SENT), await length()]).toEqual(['recent new\n', 1]);
});

test('no message is lost if the relay is frozen or killed', async (context) => {
  const { database, psql, run, until, length } = await setUp(context);
  const first = run('relay.mjs');
  await expect.poll(() => first.output + first.errors).toBe('relaying\n');
  const second = run('relay.mjs');
  const bodies: string[] = [];
  const insert = (kind) => {
    bodies.push(`${kind} ${bodies.length}`);
    return `INSERT INTO outbox (body) VALUES ('${bodies.at(-1)}')`;
  };
  let isInserting = true;
  const application = (async () => {
    while (isInserting) {
      await psql(insert('message'));
      await sleep(50);
    }
  })();
  const blocker = new pg.Client(database.url);
  await blocker.connect();
  /** Inserts a row, and locks it unless the relay is faster. */
  const lockRow = async (kind) => {
    const [{ id }] = (await blocker.query(`ROLLBACK; ${insert(kind)} RETURNING id`))[1].rows;
    await blocker.query('BEGIN');
    return (await blocker.query('SELECT FROM outbox WHERE id = $1 FOR SHARE', [id])).rowCount;
  };
  const replace = async (relay, signal) => {
    // The relay has sent a batch when it waits for this row, and has not deleted it.
    await expect.poll(() => lockRow(signal)).toBe(1);
    await until('SELECT count(*) FROM pg_locks WHERE NOT granted', 1);
    relay.child.kill(signal);
    await blocker.query('ROLLBACK');
    await until(`SELECT count(*) FROM outbox WHERE body LIKE '${signal}%'`, 0);
  };
  try {
    await replace(first, 'SIGSTOP');
    first.child.kill('SIGCONT');
    await replace(second, 'SIGKILL');
  } finally {
    isInserting = false;
    await Promise.all([application, blocker.end()]);
  }
  await until('SELECT count(*) FROM outbox', 0);
  first.child.kill('SIGTERM');
  expect([await first.exit, first.output], first.errors).toEqual([
    [0, null],
    'relaying\nrelaying\n',
  ]);
  expect(await length(), 'with duplicates').toBeGreaterThanOrEqual(bodies.length + 2);
  run('receiver.mjs');
  await expect.poll(length, { timeout: 200_000 }).toBe(0);
  const stored = await psql('SELECT body FROM inbox');
  expect(stored.trim().split('\n').sort()).toEqual(bodies.sort());
  await expect(psql('DELETE FROM outbox')).rejects.toThrow('TOKEN_REQUIRED');
});
