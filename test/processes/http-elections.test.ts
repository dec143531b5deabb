import { join } from 'node:path';
import { allocatePorts, findDatabaseProgram, startPostgres } from '@raftd/scripts';
import { expect, test } from 'vitest';
import { JsonClient } from '../src/etcd/clients.js';
import { EVENTUALLY, Program } from '../src/etcd/program.js';
import { execute } from '../src/execute.js';
import { requireProgram, SharedCluster } from '../src/index.js';
import { blocksOf, docsPage } from '../src/page.js';
import { isStopped } from '../src/process-state.js';

const shared = new SharedCluster();
const DOCS = join(import.meta.dirname, '../../docs');
const ttlMs = 600_000;
let calls = 0;

/** Each call goes to another node. */
function post(route: string, request) {
  calls += 1;
  return new JsonClient(shared.cluster.address(`n${1 + (calls % 3)}`)).call(
    `/v1/${route}`,
    request,
  );
}

test('docs/openapi.json is the document that nodes serve', async () => {
  const served = await (
    await fetch(`http://${shared.cluster.address('n1')}/v1/openapi.json`)
  ).json();
  await expect(`${JSON.stringify(served, null, 2)}\n`).toMatchFileSnapshot(
    join(DOCS, 'openapi.json'),
  );
});

test('HTTP and native candidates share one queue and one sequence of tokens', async () => {
  const election = 'jobs/ü';
  const native = await shared.client.election(election).campaign({ candidate: 'native', ttlMs });
  const observer = new JsonClient(shared.cluster.address('n1')).stream('/v1/observe', { election });
  const observes = (candidate) =>
    expect.poll(() => observer.responses.at(-1)?.leader?.candidate, EVENTUALLY).toBe(candidate);
  await observes('native');
  const a = await post('campaign', { election, candidate: 'a', ttlMs });
  expect(a).toMatchObject({ state: 'queued', token: null, validForMs: 0 });
  expect(await post('campaign', { election, candidate: 'a', ttlMs, id: a.id })).toEqual(a);
  const b = await post('campaign', { election, candidate: 'b', ttlMs, metadata: 'host-b' });
  const waiting = post('renew', { election, id: a.id, waitMs: ttlMs });
  await native.resign();
  const { token, validForMs } = await waiting;
  expect(BigInt(token)).toBe(native.token + 1n);
  expect(validForMs / ttlMs).toSatisfy((share) => share > 0.5 && share < 0.9);
  await observes('a');

  const value = { base64: '/w==' };
  expect(await post('write', { election, token, put: [{ key: 'k', value }] })).toMatchObject({
    status: 200,
  });
  await post('resign', { election, id: a.id });
  expect(await post('leader', { election })).toMatchObject({
    leader: { candidate: 'b', metadata: 'host-b' },
  });
  expect(await post('write', { election, token, delete: ['k'] })).toMatchObject({
    status: 409,
    error: { code: 'FENCED' },
  });
  expect(await post('read', { key: 'k' })).toMatchObject({ value });
  await shared.raftctl(['election', 'pause', election]);
  for (const { id } of [a, b])
    expect(await post('renew', { election, id })).toMatchObject({
      status: 409,
      error: { code: 'LEADERSHIP_LOST' },
    });
  observer.close();
});

test.each([
  ['campaign', '{', 400, 'JSON'],
  ['campaign', { election: 'e', candidate: 'c', ttl: 5 }, 400, 'ttl'],
  ['campaign', { election: 'e', candidate: 'c', ttlMs: 5 }, 400, /ttlMs.*500/],
  ['campaign', { election: '\ud800', candidate: 'c' }, 400, 'election'],
  ['campaign', { election: 'e', candidate: 'c', metadata: 'x'.repeat(5_000) }, 413, 'metadata'],
  ['write', { election: 'e', put: [] }, 400, 'token'],
  ['read', { key: '' }, 400, 'key'],
  ['constructor', {}, 404, 'route'],
])('invalid request %# to %s names the problem', async (route, request, status, message) => {
  expect(await post(route, request)).toMatchObject({
    status,
    error: { message: expect.stringMatching(message) },
  });
});

test('the Python worker exits with a refusal that a new campaign would not fix', async (context) => {
  await shared.raftctl(['election', 'bind', 'owner', 'bound/']);
  const args = [join(DOCS, 'examples/worker.py'), `http://${shared.cluster.address('n1')}`];
  await using worker = new Program(requireProgram(context, 'python3'), [...args, 'bound', 'a']);
  await expect(worker.finish()).rejects.toThrow('GUARD_REQUIRED');
});

/** Runs billing.py, which freezes once: before or after the check of its first charge. */
const FREEZING = `
import os, runpy, signal, sys, psycopg
execute, left = psycopg.Connection.execute, {'before': 1, 'inside': 2}[sys.argv.pop()]
has_read = False
def freezing(db, sql, *values):
    global left, has_read
    left -= has_read
    has_read = has_read or 'customers' in sql
    if left == 0: os.kill(os.getpid(), signal.SIGSTOP)
    return execute(db, sql, *values)
psycopg.Connection.execute = freezing
sys.path.append('${DOCS}/examples')
runpy.run_module('billing', run_name='__main__')`;

test.for(['before', 'inside'])(
  'Python workers that freeze %s a write charge once',
  async (where, context) => {
    const python = requireProgram(context, '/usr/bin/python3', ['-c', 'import psycopg']);
    requireProgram(context, findDatabaseProgram('postgres') ?? 'postgres');
    await using database = await startPostgres();
    const env = [`PGHOST=${database.directory}`, `PGPORT=${database.port}`, 'PGUSER=postgres'];
    const shell = (script) => execute(DOCS, 'env', ...env, 'sh', '-ec', script);
    const [setUp] = blocksOf(docsPage('guides/python'), 'sh');
    const raftctl = `${process.execPath} ../packages/cli/bin/raftctl.js`;
    await shell(setUp.replace('raftctl', raftctl).replace('billing', where));
    const urls = shared.cluster.ids.map((id) => `http://${shared.cluster.address(id)}`).join();
    // Nothing listens at this proxy.
    env.push(`http_proxy=http://127.0.0.1:${await allocatePorts(1)}`, 'no_proxy=', 'NO_PROXY=');
    const start = (name, freezes) =>
      new Program('env', [...env, python, '-Bc', FREEZING, urls, where, name, '4000', freezes]);
    await using a = start('a', where);
    await expect.poll(() => isStopped(a.child.pid)).toBe(true);
    // The old leader wakes up when its successor has read what is due, but has not written.
    await using b = start('b', 'before');
    await expect.poll(() => isStopped(b.child.pid)).toBe(true);
    a.child.kill('SIGCONT');
    await a.prints('lost');
    b.child.kill('SIGCONT');
    await expect.poll(() => a.output + b.output).toContain('charged bob');
    b.child.kill('SIGTERM');
    await b.finish();
    await shell(`psql -c "INSERT INTO customers VALUES ('eve', 100)"`);
    await a.prints('charged eve');
    expect(await shell('psql -Atc "SELECT customer FROM charges ORDER BY 1"')).toBe(
      'ada\nbob\neve\n',
    );
  },
);

test('the Python worker stops after it was frozen, and when no node answers', async (context) => {
  const { cluster } = shared;
  const urls = cluster.ids.map((id) => `http://${cluster.address(id)}`).join();
  const start = (name) =>
    new Program(requireProgram(context, 'python3'), [
      '-S',
      join(DOCS, 'examples/worker.py'),
      urls,
      'py',
      name,
      '4000',
    ]);
  await using a = start('a');
  await a.prints('wrote');
  await using b = start('b');
  a.child.kill('SIGSTOP');
  await b.prints('wrote');
  a.child.kill('SIGCONT');
  await a.prints('lost');
  b.child.kill('SIGTERM');
  await b.finish();
  await a.prints(/lost.*leading.*wrote \d+\n$/s);
  for (const id of cluster.ids) cluster.node(id).kill('SIGSTOP');
  await a.prints(/lost(?!.*leading)/s);
  const counts = (a.output + b.output).match(/wrote \d+/g);
  expect(new Set(counts).size).toBe(counts.length);
});
