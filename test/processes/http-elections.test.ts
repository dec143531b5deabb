import { join } from 'node:path';
import { expect, test } from 'vitest';
import { JsonClient } from '../src/etcd/clients.js';
import { EVENTUALLY, Program } from '../src/etcd/program.js';
import { requireProgram, SharedCluster } from '../src/index.js';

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
