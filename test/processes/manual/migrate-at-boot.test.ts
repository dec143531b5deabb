import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { createFence } from '@raftd/fencing/mysql';
import { startCluster, startMariaDb, startPostgres } from '@raftd/scripts';
import { createConnection } from 'mysql2/promise';
import pg from 'pg';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';

import { PATIENT } from '../../src/index.js';
import { codeOf, docsPage } from '../../src/page.js';
import { A } from '../../suites/fencing/guard.js';
import { useServer } from '../../suites/fencing/store-contract.js';

const [GUARDED] = codeOf(docsPage('guides/migrate-at-boot'));
const BACKFILL = 'UPDATE prices SET cents = cents * 100';

function start(code: string, env = {}) {
  const source = code.replace("'raftd'", "'@raftd/client'").replace("'raftd/", "'@raftd/");
  const child = spawn(process.execPath, ['--input-type=module', '--eval', source], {
    cwd: new URL('../..', import.meta.url),
    env,
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const replica = { child, output: '', exit: once(child, 'close').then(([status]) => status) };
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (data) => (replica.output += data));
  return replica;
}

async function expectExit(replica, status: number, text = '') {
  expect(await replica.exit, replica.output).toBe(status);
  expect(replica.output).toContain(text);
}

describe('on PostgreSQL', () => {
  const used = useServer('postgres', startPostgres);
  const WAIT = 'SELECT pg_advisory_xact_lock(1)';
  let db: pg.Client;
  const price = async () => (await db.query('SELECT cents FROM prices')).rows[0].cents;
  const untilFound = (sql: string) =>
    expect.poll(async () => (await db.query(sql)).rowCount).toBe(1);
  const untilWaiting = () => untilFound('SELECT FROM pg_locks WHERE NOT granted');

  beforeEach(async () => {
    db = new pg.Client(used.server.url);
    await db.connect();
    await db.query(`DROP SCHEMA IF EXISTS public, drizzle CASCADE; CREATE SCHEMA public;
      CREATE TABLE prices AS SELECT 1 AS cents`);
    return () => db.end();
  });

  /** Writes one migration, and returns a function that starts a replica. */
  async function deploy(...steps: string[]) {
    const folder = mkdtempSync(join(tmpdir(), 'raftd-migrations-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    mkdirSync(join(folder, 'meta'));
    const journal = { entries: [{ tag: 'first', when: 1, breakpoints: true }] };
    writeFileSync(join(folder, 'meta/_journal.json'), JSON.stringify(journal));
    writeFileSync(join(folder, 'first.sql'), steps.join('--> statement-breakpoint\n'));
    const cluster = await startCluster({ nodes: 1, flags: PATIENT });
    onTestFinished(() => cluster[Symbol.asyncDispose]());
    const { directory: PGHOST, port: PGPORT } = used.server;
    const env = { PGHOST, PGPORT, PGUSER: 'postgres', RAFTD_ENDPOINTS: cluster.endpoints };
    return (code = GUARDED) => start(code.replace("'drizzle' }", `'${folder}' }`), env);
  }

  test('replicas that start at once apply a migration once, although it outlasts the TTL', async () => {
    const boot = await deploy(BACKFILL, 'SELECT pg_sleep(11)');
    for (const replica of [boot(), boot(), boot()]) await expectExit(replica, 0, 'migrated');
    expect(await price()).toBe(100);
  });

  /** Signals a replica in the middle of its migration, and lets a second one complete. */
  async function interrupt(signal: NodeJS.Signals, code = GUARDED) {
    const boot = await deploy(WAIT.replace('xact_lock', 'xact_lock_shared'), BACKFILL);
    await db.query('SELECT pg_advisory_lock(1)');
    const first = boot(code);
    await untilWaiting();
    first.child.kill(signal);
    await db.query('SELECT pg_advisory_unlock(1)');
    await expectExit(boot(code), 0, 'migrated');
    first.child.kill('SIGCONT');
    await first.exit;
    return first;
  }

  test('a killed replica is replaced', async () => {
    await interrupt('SIGKILL');
    expect(await price()).toBe(100);
  });

  test('a frozen replica is replaced, and fails when it resumes', async () => {
    const first = await interrupt('SIGSTOP');
    expect([await first.exit, await price()]).toEqual([1, 100]);
  });

  test('with only the lock, a frozen replica applies the migration again', async () => {
    await interrupt('SIGSTOP', GUARDED.replace('fence.write(lock, ', '((work) => work(pool))('));
    expect(await price()).toBe(10_000);
  });

  test('a long idle step needs idleTimeoutMs', async () => {
    const boot = await deploy(BACKFILL);
    const idle = GUARDED.replace(
      /migrate\(drizzle.*\}\)/,
      '$&.then(() => new Promise((resolve) => setTimeout(resolve, 11_000)))',
    );
    await expectExit(boot(idle), 1, 'idleTimeoutMs of 10000');
    expect(await price()).toBe(1);
    await expectExit(boot(idle.replace('Fence(pool', '$&, { idleTimeoutMs: 600_000 }')), 0);
    expect(await price()).toBe(100);
  });

  const INDEX = 'CREATE INDEX CONCURRENTLY ON prices (cents)';

  test('CREATE INDEX CONCURRENTLY fails a guarded migration', async () => {
    const boot = await deploy(BACKFILL, INDEX);
    await expectExit(boot(), 1, '25001');
    expect(await price()).toBe(1);
  });
});

describe('on MariaDB', () => {
  const used = useServer('mariadbd', startMariaDb);
  const ALTER = 'ALTER TABLE prices ADD currency text';
  let db;
  const rows = async (sql: string) => (await db.query(sql))[0];

  beforeEach(async () => {
    db = await createConnection(used.server.url);
    await db.query('CREATE OR REPLACE TABLE prices AS SELECT 1 AS cents');
    return () => db.end();
  });

  test('a guarded write refuses DDL', async () => {
    const writing = createFence(db).write(A, async (it) => {
      for (const step of [BACKFILL, ALTER]) await it.query(step);
    });
    await expect(writing).rejects.toThrow('INVALID_OPERATION');
    expect(await rows('SELECT * FROM prices')).toEqual([{ cents: 1 }]);
  });
});
