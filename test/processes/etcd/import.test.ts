import { expect, test } from 'vitest';
import { base64, GrpcClient } from '../../src/etcd/clients.js';
import { startEtcd } from '../../src/etcd/servers.js';
import { requireProgram, SharedCluster } from '../../src/index.js';

const shared = new SharedCluster();

test("import copies a prefix, skips leased keys and ends above etcd's revision", async (context) => {
  await using etcd = await startEtcd(requireProgram(context, 'etcd'));
  using source = new GrpcClient(etcd.url);
  using target = new GrpcClient(shared.cluster.address('n1'));
  const importing = (...args) =>
    shared.raftctl(['import', 'etcd', '--from', `http://${etcd.url}/`, ...args]);
  for (let batch = 0; batch < 21; batch += 1) {
    const put = (_, at) => ({
      request_put: { key: base64(`app/\xff${batch}/${at}`), value: Buffer.alloc(at, batch) },
    });
    await source.call('Txn', { success: Array.from({ length: 100 }, put) });
  }
  await source.call('LeaseGrant', { ID: 1, TTL: 600 });
  await source.call('Put', { key: base64('app/leader'), lease: 1 });
  await source.call('Put', { key: base64('app/mode'), value: base64('theirs') });
  await source.call('Put', { key: base64('large'), value: Buffer.alloc(1_100_000) });
  await shared.client.put('app/mode', 'ours');

  expect(await importing('--overwrite')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('"large" has a value of more'),
  });
  expect(await importing('--prefix', 'app/')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('use --overwrite'),
  });
  const all = { key: 'AA==', range_end: 'AA==' };
  expect(await target.call('Range', all)).toMatchObject({ count: '1', header: { revision: '1' } });

  const { stdout } = await importing('--prefix', 'app/', '--overwrite', '-o', 'json');
  expect(JSON.parse(stdout)).toMatchObject({
    keys: 2_101,
    skipped: ['app/leader'],
    extra: [],
    etcdRevision: 25,
  });
  const [theirs, ours] = await Promise.all(
    [source, target].map(async (client) => (await client.call('Range', all)).kvs),
  );
  const content = ({ key, value }) => [key, value];
  expect(ours.map(content)).toEqual(theirs.slice(1, -1).map(content));
  expect(Math.min(...ours.map((kv) => kv.mod_revision))).toBeGreaterThan(25);
  await source.call('DeleteRange', { key: base64('app/mode') });
  expect((await importing('--prefix', 'app/')).stdout).toContain(
    'skipped (has a lease): app/leader\nkept (not in etcd): app/mode\nkeys copied',
  );

  expect((await importing('--prefix', '/app')).stderr).toContain('no keys with the prefix "/app"');

  await etcd.stop();
  expect(await importing()).toMatchObject({
    code: 5,
    stderr: expect.stringMatching(/cannot read from etcd(?!.*Resolution note)/),
  });
});
