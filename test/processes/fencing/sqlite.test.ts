import { execFile, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { createFence } from '@raftd/fencing/sqlite';
import { withTestCluster } from '@raftd/testing';
import Database from 'better-sqlite3';
import { beforeEach, expect, onTestFinished, test, type TestContext } from 'vitest';
import { requireProgram } from '../../src/require-program.js';
import { A, B } from '../../suites/fencing/guard.js';
import { testStoreContract } from '../../suites/fencing/store-contract.js';
import { testStoredFences } from '../../suites/fencing/stored-fences.js';

let file: string;
let db: Database;

/** Installing the workspace does not build the addon, so that it needs no compiler. */
async function buildAddon(context: TestContext) {
  try {
    new Database(':memory:').close();
  } catch {
    for (const program of ['c++', 'make', 'python3']) requireProgram(context, program);
    const cwd = dirname(createRequire(import.meta.url).resolve('better-sqlite3/package.json'));
    const prefix = join(realpathSync(process.execPath), '../..');
    const headers = existsSync(join(prefix, 'include/node')) ? { npm_config_nodedir: prefix } : {};
    const env = { ...process.env, ...headers, CFLAGS: '-O0', CXXFLAGS: '-O0' };
    await promisify(execFile)('npm', ['run', 'build-release'], { cwd, env });
  }
}

function open() {
  const opened = new Database(file, { timeout: 0 });
  opened.pragma('journal_mode = WAL');
  onTestFinished(() => void opened.close());
  return opened;
}

const insert = (value: unknown) => (target: Database) =>
  target.prepare('INSERT INTO log VALUES (?)').run(value);
const log = () => db.prepare('SELECT value FROM log ORDER BY rowid').pluck().all();

beforeEach(async (context) => {
  await buildAddon(context);
  file = join(mkdtempSync(join(tmpdir(), 'raftd-sqlite-')), 'db');
  onTestFinished(() => rmSync(dirname(file), { recursive: true }));
  db = open().exec('CREATE TABLE log (value TEXT)');
}, 600_000);

testStoredFences('sqlite');
testStoreContract({
  entry: 'sqlite',
  guard(options, create = createFence) {
    const fence = create(db, options);
    return {
      raise: async (grant) => fence.raise(grant),
      counts: (lock) => fence.counts(lock),
      write: async (grant, [operation]) =>
        fence.write(
          grant,
          operation?.type === 'put' ? insert(operation.value) : () => db.exec('DELETE FROM log'),
        ),
    };
  },
  log: async () => log(),
  async restart() {
    db.close();
    db = open();
  },
});

test('a successor gets between a naive check and its write, but not into ours', () => {
  const [fence, other] = [createFence(db), createFence(open())];
  fence.raise(A);
  fence.write(A, () => {
    expect(() => other.write(B, insert('of B'))).toThrow('database is locked');
    insert('guarded')(db);
  });
  if (fence.maximum('billing')?.token === A.token) {
    other.write(B, insert('of B'));
    insert('naive')(db);
  }
  expect(log()).toEqual(['guarded', 'of B', 'naive']);
});

test("a write joins the caller's transaction, and an old snapshot cannot write", () => {
  const fence = createFence(db);
  fence.raise(A);
  db.exec('BEGIN');
  fence.write(B, insert('rolled back'));
  db.exec('ROLLBACK; BEGIN');
  expect(fence.maximum('billing')?.token).toBe(A.token);
  createFence(open()).raise(B);
  expect(() => fence.write(A, insert('stale'))).toThrow('database is locked');
  db.exec('COMMIT');
  expect(log()).toEqual([]);
});

test('asynchronous work is refused', async () => {
  const fence = createFence(db);
  expect(() => fence.write(A, async () => insert(await 'late')(db))).toThrow('synchronous');
  expect(() => fence.write(A, () => Promise.resolve(insert('x')(db)))).toThrow('synchronous');
  await Promise.resolve();
  expect(log()).toEqual([]);
});

test('the database of a write, and its statements, work only inside a write', async () => {
  const fence = createFence(db);
  const [kept, statement] = fence.write(A, (it) => [it, it.prepare('INSERT INTO log VALUES (?)')]);
  let late: Promise<unknown>;
  expect(() => fence.write(A, (it) => (late = Promise.resolve(it).then(insert('x'))))).toThrow();
  await expect(late).rejects.toThrow('transaction has ended');
  expect(() => insert('late')(kept)).toThrow('transaction has ended');
  expect(() => statement.run('late')).toThrow('transaction has ended');
  fence.write(A, (it) => it.transaction(() => statement.run('reused'))());
  expect(log()).toEqual(['reused']);
});

test('the callback cannot end the transaction and go on', () => {
  const fence = createFence(db);
  const commit = (it: Database) => it.exec("COMMIT; INSERT INTO log VALUES ('unguarded')");
  expect(() => fence.write(A, commit)).toThrow('INVALID_OPERATION');
  fence.write(A, (it) =>
    it.exec(`CREATE TRIGGER veto BEFORE INSERT ON log WHEN new.value = 'vetoed'
      BEGIN SELECT RAISE(ROLLBACK, 'vetoed'); END`),
  );
  const goOn = (it: Database) => {
    expect(() => insert('vetoed')(it)).toThrow('vetoed');
    insert('unguarded')(it);
  };
  expect(() => fence.write(A, goOn)).toThrow('transaction has ended');
  expect(log()).toEqual([]);
});

test('a successor that is locked out gets FENCE_BUSY, which names the leader', () => {
  const [fence, other] = [createFence(db), createFence(open())];
  fence.raise(A);
  fence.write(A, () => {
    expect(() => other.raise(B)).toThrow(RegExp(`^FENCE_BUSY: .* token ${A.token} \\(holder A\\)`));
    expect(() => other.raise(A)).toThrow(expect.objectContaining({ code: 'SQLITE_BUSY' }));
  });
});

test.each(['run', 'schedule'])('%s keeps trying while the database is locked', (method) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const fence = createFence(db);
    const frozen = open().exec('BEGIN IMMEDIATE');
    const stop = new AbortController();
    const ticks = new Set<unknown>();
    let attempts = 0;
    const charge = (leadership, tick?) => {
      ticks.add(tick?.idempotencyKey);
      if ((attempts += 1) === 4) frozen.exec('ROLLBACK');
      fence.write(leadership, insert('charged'));
      stop.abort();
    };
    const options = { cron: '* * * * * *', signal: stop.signal, onError: () => undefined };
    await (method === 'run'
      ? client.election('billing').run(charge)
      : client.schedule('billing', options, (tick) => charge(tick.leadership, tick)));
    expect([attempts, ticks.size, log()]).toEqual([4, 1, ['charged']]);
  }),
);

test('a process killed during a write leaves neither its rows nor its token', () => {
  const program = `import Database from 'better-sqlite3';
    import { createFence } from '@raftd/fencing/sqlite';
    createFence(new Database(process.argv[1])).write(process.env, (db) => {
      db.exec("INSERT INTO log VALUES ('of B')");
      process.kill(process.pid, 'SIGKILL');
    });`;
  const env = { RAFTD_ELECTION: 'billing', RAFTD_TOKEN: `${B.token}`, RAFTD_HOLDER: 'B' };
  const args = ['--input-type=module', '-e', program, file];
  expect(spawnSync(process.execPath, args, { env, cwd: import.meta.dirname }).signal).toBe(
    'SIGKILL',
  );
  createFence(db).write(A, insert('of A'));
  expect(log()).toEqual(['of A']);
});
