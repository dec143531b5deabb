import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';
import { base64, GrpcClient } from '../../src/etcd/clients.js';
import { EVENTUALLY, Program } from '../../src/etcd/program.js';
import { leaderOf, Random } from '../../src/index.js';

const FAULTS = 4;
const SIM = join(import.meta.dirname, '../../../sim/dist/cli/main.js');
const ALL = { key: 'AA==', range_end: 'AA==' };

/** A request, its line in the history, and how to read its result. */
function draw(random: Random, value: string, seen: Map<string, number>) {
  const key = base64(random.pick([...'abcdef']));
  const put = { operation: 'put', key, value };
  const operand = seen.get(key) ?? 0;
  const found = ({ kvs: [kv] }) => {
    seen.set(key, Number(kv?.mod_revision ?? 0));
    return {
      found: kv !== undefined,
      ...(kv && { value: kv.value, version: Number(kv.version), modRevision: seen.get(key) }),
    };
  };
  return random.pick([
    ['Put', { key, value, prev_kv: random.pick([true, false]) }, put, () => ({})],
    ['Range', { key }, { operation: 'get', key }, found],
    [
      'DeleteRange',
      { key },
      { operation: 'delete', key },
      ({ deleted }) => ({ deleted: Number(deleted) }),
    ],
    [
      'Txn',
      {
        compare: [{ key, target: 2, mod_revision: operand }],
        success: [{ request_put: { key, value } }],
      },
      {
        operation: 'txn',
        compare: [{ key, target: 'mod-revision', operator: '=', operand }],
        then: [put],
      },
      ({ succeeded }) => ({ succeeded }),
    ],
  ]);
}

test('under kills and freezes, the history is linearizable and watches have no gaps', async ({
  onTestFinished,
}) => {
  await using cluster = await startCluster({ nodes: 3 });
  const random = new Random(Number(process.env['RAFTD_SEED'] ?? 1));
  const clients = cluster.ids.map((id) => new GrpcClient(cluster.address(id)));
  const history = [];
  const acknowledged = [0, 0, 0];
  const seen = new Map();
  let [isWriting, isWatching, calls] = [true, true, 0];
  onTestFinished(() => {
    [isWriting, isWatching] = [false, false];
    for (const client of clients) client[Symbol.dispose]();
  });
  const writers = [0, 1, 2, 0, 1, 2].map(async (node) => {
    while (isWriting) {
      calls += 1;
      const process = `c${calls}`;
      const [method, request, line, resultOf] = draw(random, base64(process), seen);
      const call = performance.now();
      const response = await clients[node].call(method, request);
      const outcome = response.header && {
        return: performance.now(),
        result: { revision: Number(response.header.revision), ...resultOf(response) },
      };
      history.push({ process, call, ...line, ...outcome });
      if (outcome) acknowledged[node] += 1;
      // Each unknown outcome slows the check, so wait until the node is back.
      else while (isWriting && (await clients[node].call('Range', ALL)).code) await sleep(50);
      await sleep(10);
    }
  });
  const watchers = clients.map((client) => {
    const streams = [];
    const events = () =>
      streams.flatMap(({ responses }) => responses.flatMap((response) => response.events ?? []));
    void (async () => {
      while (isWatching) {
        const start_revision = Number(events().at(-1)?.kv.mod_revision ?? 0) + 1;
        streams.push(client.stream('Watch', { create_request: { ...ALL, start_revision } }));
        await streams.at(-1).ended;
        await sleep(100);
      }
    })();
    return events;
  });
  const progress = async (except?: string) => {
    const before = [...acknowledged];
    await expect
      .poll(
        () => cluster.ids.filter((id, at) => id !== except && acknowledged[at] < before[at] + 60),
        EVENTUALLY,
      )
      .toEqual([]);
  };
  await progress();
  for (let fault = 0; fault < FAULTS; fault += 1) {
    const leader = await leaderOf(cluster);
    const victim = fault % 4 < 2 ? leader : random.pick(cluster.ids.filter((id) => id !== leader));
    if (fault % 2 === 0) await cluster.kill(victim);
    else cluster.node(victim).kill('SIGSTOP');
    await progress(victim);
    if (fault % 2 === 0) await cluster.startNode(victim);
    else cluster.node(victim).kill('SIGCONT');
    await progress();
  }
  isWriting = false;
  await Promise.all(writers);

  const { revision } = (await clients[0].call('Range', ALL)).header;
  const revisions = Array.from({ length: revision - 1 }, (_, at) => String(at + 2));
  for (const events of watchers) {
    await expect
      .poll(() => events().map(({ kv }) => kv.mod_revision), EVENTUALLY)
      .toEqual(revisions);
    const all = events();
    for (const { operation, key, value, result } of history) {
      if (operation === 'put' && result)
        expect(all[result.revision - 2].kv).toMatchObject({ key, value });
    }
  }
  const check = async () => {
    const file = join(cluster.directory, 'history.jsonl');
    const lines = [{ format: 'raftd-history', version: 1, model: 'key-value' }, ...history];
    await writeFile(file, lines.map((line) => JSON.stringify(line)).join('\n'));
    return new Program(process.execPath, [SIM, 'check-history', file]).finish();
  };
  console.info(await check());
  history.find(({ result }) => result?.found).result.value = 'never written';
  await expect(check()).rejects.toThrow(/not linearizable/i);
});

test('without a quorum, serializable reads work and calls that require a leader fail', async () => {
  await using cluster = await startCluster({ nodes: 3 });
  using client = new GrpcClient(cluster.address('n1'));
  using strict = new GrpcClient(cluster.address('n1'), { hasleader: 'true' });
  await client.call('Put', { key: base64('a') });
  const watch = strict.stream('Watch', { create_request: { ...ALL, start_revision: 1 } });
  await expect.poll(() => watch.responses, EVENTUALLY).toHaveLength(2);
  await Promise.all(['n2', 'n3'].map((id) => cluster.kill(id)));
  await watch.ended;
  const noLeader = { code: 14, message: 'etcdserver: no leader' };
  expect([watch.responses.at(-1), await strict.call('Range', ALL)]).toEqual([noLeader, noLeader]);
  expect(await client.call('Range', { ...ALL, serializable: true })).toMatchObject({ count: '1' });
  expect((await client.call('MemberList')).members).toHaveLength(3);
});

test('after a recovery, revisions do not repeat and the current one can be watched', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  using client = new GrpcClient(cluster.address('n1'));
  await client.call('Put', { key: base64('a') });
  await cluster.kill('n1', 'SIGTERM');
  await cluster.startNode('n1', ['--force-new-cluster']);
  await expect.poll(() => client.call('Range', ALL), EVENTUALLY).toMatchObject({ count: '1' });
  const { revision } = (await client.call('Range', ALL)).header;
  expect(Number(revision)).toBeGreaterThan(1e12);
  const [current, old] = [revision, 2].map((start_revision) =>
    client.stream('Watch', { create_request: { ...ALL, start_revision } }),
  );
  await client.call('Put', { key: base64('b') });
  await expect.poll(() => current.responses[1]?.events, EVENTUALLY).toHaveLength(1);
  await expect.poll(() => old.responses[1]?.compact_revision, EVENTUALLY).toBe(revision);
});
