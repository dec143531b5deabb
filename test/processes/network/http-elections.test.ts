import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { allocatePorts, findDatabaseProgram, startPgBouncer, startPostgres } from '@raftd/scripts';
import { expect, test } from 'vitest';
import { JsonClient } from '../../src/etcd/clients.js';
import { EVENTUALLY, Program } from '../../src/etcd/program.js';
import { execute } from '../../src/execute.js';
import { requireProgram, SharedCluster } from '../../src/index.js';
import { blocksOf, docsPage } from '../../src/page.js';
import { isStopped } from '../../src/process-state.js';

const shared = new SharedCluster();
const DOCS = join(import.meta.dirname, '../../../docs');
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

const urlsOfNodes = () =>
  shared.cluster.ids.map((id) => `http://${shared.cluster.address(id)}`).join(', ');

test.for([
  ['no argument', () => [], 'Usage'],
  ['an address without a scheme', (url) => [url.slice('http://'.length), 'e', 'a'], 'each URL'],
  ['an empty election', (url) => [url, '', 'a'], 'election'],
  ['a TTL with a unit', (url) => [url, 'e', 'a', '10s'], 'TTL_MS'],
  ['a TTL of 0', (url) => [url, 'e', 'a', '0'], 'TTL_MS'],
])('the Python worker names the problem of %s', async ([, argumentsOf, field], context) => {
  const args = argumentsOf(`http://${shared.cluster.address('n1')}`);
  const script = join(DOCS, 'examples/worker.py');
  await using worker = new Program(requireProgram(context, 'python3'), [script, ...args]);
  await worker.prints('\n');
  expect(worker.output).toContain(field);
  expect(await worker.exit).toBe(1);
});

test('the Python worker tries the next node after status 408', async (context) => {
  const [host, port] = shared.cluster.address('n1').split(':');
  // Passes on only the first line of a request.
  const stalling = createServer((client) => {
    const node = connect(Number(port), host).on('error', () => undefined);
    client.on('error', () => undefined).on('close', () => node.destroy());
    client.once('data', (data) => node.write(data.subarray(0, data.indexOf('\n') + 1)));
    node.pipe(client);
  });
  await once(stalling.listen(0, '127.0.0.1'), 'listening');
  context.onTestFinished(() => void stalling.close());
  const urls = `http://127.0.0.1:${stalling.address().port},${urlsOfNodes()}`;
  const args = [join(DOCS, 'examples/worker.py'), urls, 'stalled', 'a', String(ttlMs)];
  await using worker = new Program(requireProgram(context, 'python3'), args);
  await printsOrExits(worker, 'wrote');
  expect(worker.output).toMatch(/408.*wrote/s);
});

const printsOrExits = (worker: Program, text: string) =>
  expect
    .poll(() => worker.output.includes(text) || worker.child.stdout.closed, EVENTUALLY)
    .toBe(true);

/** The start of a Python program whose worker gives up after a step of 2 s. */
const IMPATIENT = `
import runpy, sys, time
sys.path.append('${DOCS}/examples')
import worker
worker.MAX_STEP_S = 2`;

test('a Python leader whose work is slow or idle keeps leading', async (context) => {
  const start = (election, steps) => {
    const program = `${IMPATIENT}
def work(cluster, election, campaign):
    ${steps}
    sys.exit('done')
worker.main(*sys.argv[1:], work=work)`;
    const args = ['-Bc', program, urlsOfNodes(), election, 'a', '10000'];
    return new Program(requireProgram(context, 'python3'), args);
  };
  // The worker looks at its work every fifth of the TTL.
  await using slow = start('slow', 'for _ in range(45): time.sleep(0.1); campaign.check()');
  await using idle = start('idle', 'campaign.sleep(4.5)');
  for (const worker of [slow, idle]) {
    await printsOrExits(worker, 'lost');
    expect(worker.output).toMatch(/^done$/m);
    expect(worker.output).not.toMatch(/giving up|lost/);
  }
});

/** Starts a database with the tables of the guide, for the workers of an election. */
async function billingDatabase(context, election: string) {
  const python = requireProgram(context, '/usr/bin/python3', ['-c', 'import psycopg']);
  requireProgram(context, findDatabaseProgram('postgres') ?? 'postgres');
  const database = await startPostgres();
  context.onTestFinished(() => database.stop());
  const env = [`PGHOST=${database.directory}`, `PGPORT=${database.port}`, 'PGUSER=postgres'];
  const shell = (script) => execute(DOCS, 'env', ...env, 'sh', '-ec', script);
  const [setUp] = blocksOf(docsPage('guides/python'), 'sh');
  const raftctl = `${process.execPath} ../packages/cli/bin/raftctl.js`;
  await shell(setUp.replace('raftctl', raftctl).replace('billing', election));
  return { python, database, env, shell };
}

/** Also starts PgBouncer. Each worker connects to the server that it is given. */
async function pooledBilling(context, election: string) {
  requireProgram(context, 'pgbouncer');
  const { python, database, shell } = await billingDatabase(context, election);
  const bouncer = await startPgBouncer(database);
  context.onTestFinished(() => bouncer.stop());
  const program = `${IMPATIENT}\nrunpy.run_module('billing', run_name='__main__')`;
  const start = (name, { port }) =>
    new Program(python, ['-Bc', program, urlsOfNodes(), election, name, '4000'], {
      env: { PGHOST: '127.0.0.1', PGPORT: String(port), PGUSER: 'postgres' },
    });
  return { database, bouncer, shell, start };
}

test('the Python billing worker starts twice behind PgBouncer', async (context) => {
  const { bouncer, shell, start } = await pooledBilling(context, 'pooled');
  for (const name of ['x', 'y']) {
    // psycopg would prepare a statement after five uses.
    await shell(`psql -c "INSERT INTO customers SELECT '${name}' || generate_series(1, 9), 1"`);
    await using worker = start(name, bouncer);
    await printsOrExits(worker, `charged ${name}9`);
    worker.child.kill('SIGTERM');
    expect(await worker.finish()).toContain(`charged ${name}9`);
  }
});

test('a Python leader whose connection hangs gives up, and later stands by', async (context) => {
  const { database, bouncer, shell, start } = await pooledBilling(context, 'hung');
  const tellBouncer = (command) =>
    shell(`psql -h 127.0.0.1 -p ${bouncer.port} -c ${command} pgbouncer`);
  await using a = start('a', bouncer);
  await a.prints('charged bob');
  await tellBouncer('PAUSE');
  await using b = start('b', database);
  await shell(`psql -c "INSERT INTO customers VALUES ('eve', 100)"`);
  await b.prints('charged eve');
  expect(a.output).toContain('giving up: the work has not advanced for 2 s');
  await tellBouncer('RESUME');
  b.child.kill('SIGTERM');
  await a.prints(/lost.*leading/s);
  expect(await shell('psql -Atc "SELECT customer FROM charges ORDER BY 1"')).toBe(
    'ada\nbob\neve\n',
  );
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
    const { python, env, shell } = await billingDatabase(context, where);
    const urls = urlsOfNodes();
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
  const urls = urlsOfNodes();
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
