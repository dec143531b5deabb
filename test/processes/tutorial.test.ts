import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { findDatabaseProgram, startCluster, startPostgres } from '@raftd/scripts';
import pg from 'pg';
import { expect, onTestFinished, test } from 'vitest';

import { requireProgram } from '../src/index.js';

const PAGE = readFileSync(new URL('../../docs/tutorial.md', import.meta.url), 'utf8');
const [, SCHEMA] = /psql -c '(CREATE.*)'/.exec(PAGE);
const [, PROGRAM] = /^```js\n(.*?)^```$/ms.exec(PAGE);
const FREEZE = `
  const print = console.log;
  console.log = (...words) => {
    print(...words);
    if (words[0].startsWith('charging customer 2')) process.kill(process.pid, 'SIGSTOP');
  };`;

function startWorker(prelude, env) {
  const program = PROGRAM.replace("'pg'", JSON.stringify(import.meta.resolve('pg')));
  const child = spawn(process.execPath, ['--input-type=module', '-e', prelude + program], {
    cwd: new URL('../..', import.meta.url),
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => child.kill('SIGKILL'));
  const worker = { child, output: '', exit: once(child, 'close') };
  child.stdout.on('data', (data) => {
    worker.output += data;
  });
  return worker;
}

test('the frozen worker of the tutorial is refused, campaigns again and exits', async (context) => {
  requireProgram(context, findDatabaseProgram('postgres') ?? 'postgres');
  await using database = await startPostgres();
  await using cluster = await startCluster({ nodes: 1 });
  const db = new pg.Client(database.url);
  await db.connect();
  await using _closeDb = { [Symbol.asyncDispose]: () => db.end() };
  await db.query(SCHEMA);
  const { directory: PGHOST, port: PGPORT } = database;
  const env = { PGHOST, PGPORT, PGUSER: 'postgres', RAFTD_ENDPOINTS: cluster.endpoints };

  const first = startWorker(FREEZE, env);
  while (!first.output.includes('customer 2')) await once(first.child.stdout, 'data');
  const second = startWorker('', env);
  expect(await second.exit).toEqual([0, null]);
  first.child.kill('SIGCONT');
  expect(await first.exit).toEqual([0, null]);
  const linesOf = (text) =>
    text.replace(/token \d+/g, 'token').match(/^(charging customer [129]|refused).*/gm);
  const [, shown] = /^```console\n(.*?)^```$/ms.exec(PAGE);
  const [one, two, refusal] = linesOf(first.output);
  expect([one, two, ...linesOf(second.output), refusal]).toEqual(linesOf(shown));
  const { rows } = await db.query('SELECT customer FROM charges ORDER BY 1');
  expect(rows.map((row) => row.customer)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
});
