import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { requireProgram } from '../../src/require-program.js';

test.for([
  ['openat:error=EIO', 'Input/output error'],
  ['openat:error=EMFILE', 'LimitNOFILE'],
  ['read:error=EIO:when=1', 'Input/output error'],
  ['read:error=EIO:when=3', 'Input/output error'],
])("%s inside LevelDB's recovery loses nothing", async ([fault, message], context) => {
  const strace = requireProgram(context, 'strace', ['-o', '/dev/null', 'true']);
  let wrapper: string[] = [];
  await using cluster = await startCluster({ nodes: 1, wrapper: () => wrapper });
  await using client = await connect(cluster.endpoints, { callTimeoutMs: 60_000 });
  for (let key = 0; key < 20; key += 1) await client.put(`k${key}`, 'v'.repeat(10_000));
  await cluster.kill('n1');
  const log = join(cluster.dataDirectory('n1'), 'log');
  const wal = join(log, readdirSync(log).find((name) => name.endsWith('.log')) ?? '');
  wrapper = [strace, '-f', '-o', '/dev/null', '-P', wal, '-e', `inject=${fault}`];
  await expect(cluster.startNode('n1')).rejects.toMatchObject({
    exit: { code: 12 },
    message: expect.stringContaining(message),
  });
  wrapper = [];
  await cluster.startNode('n1');
  expect((await client.rangeAll({ prefix: 'k' })).records).toHaveLength(20);
});

/** Fails one append with a file size limit, then keeps writing. Prints what the test compares. */
const FENCED_WRITER = `
  import { execFileSync } from 'node:child_process';
  import { createFence } from '@raftd/fencing/level';
  import { Level } from 'level';
  const [prlimit, directory] = process.argv.slice(1);
  const limit = (size) => execFileSync(prlimit, ['--pid=' + process.pid, '--fsize=' + size + ':']);
  const db = new Level(directory);
  const fence = createFence(db);
  const write = (token, key) => fence
    .write({ lock: 'l', token, holder: 'h' }, [{ type: 'put', key, value: 'v'.repeat(500) }])
    .then(() => 'ok', (error) => error.code);
  const reopen = () => db.close().then(() => db.open());
  const outcomes = [await write(1n, 'a')];
  limit(800);
  outcomes.push(await write(1n, 'b'));
  limit('unlimited');
  outcomes.push(await write(2n, 'c'));
  await reopen();
  outcomes.push(await write(2n, 'd'));
  await reopen();
  // The test reads what is printed.
  console.log(...outcomes, await write(1n, 'e'), ...await db.keys({ gte: 'a' }).all());
`;

test('the fence keeps every acknowledged write and token after a failed append', async (context) => {
  const prlimit = requireProgram(context, 'prlimit');
  const directory = mkdtempSync(join(tmpdir(), 'raftd-fence-'));
  context.onTestFinished(() => rmSync(directory, { recursive: true }));
  const cwd = fileURLToPath(new URL('../../../packages/fencing', import.meta.url));
  const args = ['--input-type=module', '--eval', FENCED_WRITER, prlimit, directory];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd });
  expect(stdout).toBe('ok LEVEL_IO_ERROR REOPEN_REQUIRED ok FENCED a d\n');
});
