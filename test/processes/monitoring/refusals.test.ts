// Each refusing state in docs/operations/monitoring.md gives its caller the error that the page
// names. `cluster/sick-nodes.test.ts` has those that need a sick disk.

import { randomUUID } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@raftd/client';
import { type LocalCluster, startCluster } from '@raftd/scripts';
import { expect, onTestFinished, test } from 'vitest';
import { execute } from '../../src/execute.js';
import { httpGet } from '../../src/http-get.js';
import { leaderOf, logged, requireProgram, run } from '../../src/index.js';
import { RawClient } from '../../src/raw-client.js';

const PATIENT = { timeoutMs: 60_000, callTimeoutMs: 60_000 };
const BRIEF = { timeoutMs: 2_000 };
const WATCH = { type: 'watch', target: { type: 'range', start: 'a', end: 'b' }, watchId: 1 };

const codeOf = (call: Promise<unknown>) =>
  call.then(
    () => 'ok',
    ({ code }) => code,
  );

async function expectProblem(cluster: LocalCluster, cause: string): Promise<void> {
  const problems = () => cluster.ids.flatMap((id) => logged(cluster.node(id), 'problem_started'));
  await expect.poll(problems).toContainEqual(expect.objectContaining({ cause }));
}

function rawClient(address: string): RawClient {
  const raw = new RawClient(address, undefined);
  onTestFinished(() => raw.wire.close());
  return raw;
}

test('at the limit on connections, new clients and raftctl say so', async (context) => {
  const wrapper = [requireProgram(context, 'prlimit'), '--nofile=256'];
  await using cluster = await startCluster({ nodes: 3, wrapper: () => wrapper });
  await leaderOf(cluster);
  const leaked: RawClient[] = [];
  let full = cluster.address('n1');
  // Each attempt fills the leader first, because another node may have taken over.
  const whenFull = (attempt: () => Promise<unknown>) =>
    expect.poll(async () => {
      for (const address of cluster.ids.map((id) => cluster.address(id))) {
        const { body } = await httpGet(`http://${address}/metrics`);
        if (body.includes('\nraftd_is_leader 1')) full = address;
      }
      do leaked.push(rawClient(full));
      while ((await leaked.at(-1).refusal) === undefined);
      return attempt();
    });
  const asNewClient = (call) => async () => {
    await using client = await connect(cluster.endpoints, {
      ...BRIEF,
      callTimeoutMs: BRIEF.timeoutMs,
    });
    return await codeOf(call(client));
  };
  await whenFull(async () => (await httpGet(`http://${full}/metrics`)).body).toMatch(
    /\nraftd_connections 80\n[^]*\nraftd_connections_limit 80\n/,
  );
  const code = 'TOO_MANY_CONNECTIONS';
  await whenFull(asNewClient((client) => client.put('k', 'v'))).toBe(code);
  await whenFull(asNewClient((client) => client.lock('l').acquire({ waitMs: 2_000 }))).toBe(code);
  await whenFull(() => codeOf(connect(full, BRIEF).then((client) => client.close()))).toBe(code);
  await whenFull(() =>
    run('raftctl', ['--endpoints', cluster.endpoints, '--timeout', '2s', 'get', 'k']),
  ).toMatchObject({ code: 5, stderr: expect.stringContaining('connections is limited to 80') });
  await expectProblem(cluster, 'limit_reached');

  await using worker = await connect(cluster.endpoints, PATIENT);
  const written = worker.put('k', 'v');
  for (const { wire } of leaked) wire.close();
  await written;
});

test('a write that the quota refuses raises NOSPACE, and fails no probe', async (context) => {
  const program = requireProgram(context, 'etcdctl', ['version']);
  await using cluster = await startCluster({ nodes: 2, flags: ['--state-quota', '4MB'] });
  await using client = await connect(cluster.endpoints, PATIENT);
  const value = Buffer.alloc(700_000);
  for (const key of 'abcde') await client.put(key, value);
  const etcdctl = (id: string, ...args: string[]) =>
    execute(
      '.',
      program,
      '--endpoints',
      cluster.address(id),
      '--command-timeout=60s',
      '--dial-timeout=60s',
      ...args,
    );
  expect(await etcdctl(await leaderOf(cluster), 'endpoint', 'status')).not.toContain('NOSPACE');
  expect(await codeOf(client.put('f', value))).toBe('QUOTA_EXCEEDED');
  await expectProblem(cluster, 'quota_full');
  const body = JSON.stringify({ key: btoa('f'), value: value.toString('base64') });
  for (const id of cluster.ids) {
    const url = `http://${cluster.address(id)}`;
    const afterRefusal = async () => {
      await (await fetch(`${url}/v3/kv/put`, { method: 'POST', body })).text();
      const shown = [await etcdctl(id, 'alarm', 'list'), await etcdctl(id, 'endpoint', 'status')];
      return [...shown, (await httpGet(`${url}/health`)).body].join();
    };
    await expect
      .poll(afterRefusal)
      .toMatch(/(memberID:\d+ alarm:NOSPACE)[^]*\1[^]*"health":"true"/);
  }
  await client.delete('a');
  for (const id of cluster.ids)
    await expect.poll(() => etcdctl(id, 'alarm', 'list')).not.toContain('NOSPACE');
});

test('a node without a leader refuses writes and watches', async () => {
  await using cluster = await startCluster({ nodes: 2, shippedTiming: true });
  await leaderOf(cluster);
  await cluster.kill('n2');
  await expectProblem(cluster, 'no_leader');
  await using client = await connect(cluster.address('n1'), PATIENT);
  await expect.poll(() => codeOf(client.put('k', 'v', { timeoutMs: 500 }))).toBe('UNAVAILABLE');
  const raw = rawClient(cluster.address('n1'));
  await raw.refusal;
  expect(await raw.send(WATCH)).toMatchObject([{ error: { code: 'WATCH_INTERRUPTED' } }]);
});

test('at the limit on watched ranges, a watch fails', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  await using client = await connect(cluster.endpoints, { ...PATIENT, callTimeoutMs: 1_000 });
  await client.put('k', 'v', { timeoutMs: 60_000 });
  const raw = rawClient(cluster.address('n1'));
  await raw.refusal;
  for (let watchId = 1; watchId <= 1_000; watchId += 1)
    await raw.send({ ...WATCH, watchId, target: { ...WATCH.target, end: `z${watchId}` } });
  const watching = async () => {
    for await (const event of client.watch({ start: 'b', end: 'x' })) return event;
  };
  expect(await codeOf(watching())).toBe('TOO_MANY_WATCHES');
  await expectProblem(cluster, 'limit_reached');
});

test('while four backups are open, a fifth fails', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  await using client = await connect(cluster.endpoints, PATIENT);
  await client.put('k', Buffer.alloc(500_000));
  for (let count = 0; count < 4; count += 1) {
    const raw = rawClient(cluster.address('n1'));
    await raw.refusal;
    await raw.send({ type: 'backup', id: undefined, part: 0 });
  }
  await expect.poll(() => codeOf(client.snapshot({ timeoutMs: 500 }).next())).toBe('OVERLOADED');
  await expectProblem(cluster, 'overloaded');
});

test('at the limit on fences, a new one fails', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  await using client = await connect(cluster.endpoints, { ...PATIENT, silenceMs: 60_000 });
  const { election, token } = await client.lock('l').acquire({ ttlMs: 600_000 });
  const advance = (name: number) => client.fenceAdvance(String(name), election, token);
  for (let first = 0; first < 100_000; first += 1_000)
    await Promise.all(Array.from({ length: 1_000 }, (_, at) => advance(first + at)));
  expect(await codeOf(advance(-1))).toBe('CAPACITY_REACHED');
  await expectProblem(cluster, 'limit_reached');
});

/** Sends `count` commands in frames of 1,000. */
async function sendMany(raw: RawClient, count: number, commandOf, stampOf = () => ({})) {
  for (let first = 0; first < count; first += 1_000) {
    const commands = Array.from({ length: 1_000 }, (_, at) =>
      raw.command(commandOf(first + at), { ...raw.stamp(), ...stampOf() }),
    );
    await raw.send(...commands);
  }
}

const COUNTED = [
  ['sessionsMax', 100_000, () => ({ type: 'lease-revoke', lease: 'none' })],
  ['electionsMax', 100_000, (at) => ({ type: 'election-pause', election: `${at}`, reason: 'r' })],
];

test.for(COUNTED)('at %s, a new worker gets no lock', async ([what, limit, commandOf]) => {
  await using cluster = await startCluster({ nodes: 1, flags: ['--state-quota', '1GB'] });
  await leaderOf(cluster);
  const raw = rawClient(cluster.address('n1'));
  await raw.refusal;
  const newSession = () => ({ session: randomUUID(), sequence: 1, mark: 1 });
  await sendMany(raw, limit, commandOf, what === 'sessionsMax' ? newSession : undefined);
  await using client = await connect(cluster.endpoints, PATIENT);
  await expect(client.lock('l').acquire()).rejects.toMatchObject({
    code: 'CAPACITY_REACHED',
    details: { what },
  });
  await expectProblem(cluster, 'limit_reached');
});

test("while the leader's log is full, writes and locks fail for overload", async () => {
  await using cluster = await startCluster({ nodes: 1, flags: ['--snapshot-log', '1MiB'] });
  await using client = await connect(cluster.endpoints, { ...PATIENT, silenceMs: 60_000 });
  // A file in the place of this folder makes every snapshot fail.
  const snapshots = join(cluster.dataDirectory('n1'), 'snapshots');
  rmSync(snapshots, { recursive: true, force: true });
  writeFileSync(snapshots, '');
  for (const bytes of [500_000, 20_000, 500, 1]) {
    let code = 'ok';
    while (code === 'ok' || code === 'OUTCOME_UNKNOWN')
      code = await codeOf(client.put('k', Buffer.alloc(bytes), BRIEF));
    expect(code).toBe('OVERLOADED');
  }
  await expect.poll(() => codeOf(client.lock('l').acquire({ waitMs: 1_000 }))).toBe('OVERLOADED');
  const args = ['--endpoints', cluster.endpoints, 'lock', 'l', '--wait', '1s', '--', 'true'];
  await expect
    .poll(() => run('raftctl', args))
    .toMatchObject({ code: 122, stderr: expect.stringContaining('because of load') });
  await expectProblem(cluster, 'overloaded');
});
