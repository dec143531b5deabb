import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';
import { GrpcClient, JsonClient } from '../../src/etcd/clients.js';
import { httpGet } from '../../src/http-get.js';
import { run } from '../../src/index.js';

const bearer = (token) => (token ? { authorization: `Bearer ${token}` } : {});

async function addUser({ auth }, name: string, role = 'admin') {
  await auth.addUser({ name, roles: [role], password: `password of ${name}` });
  return (await auth.createToken(name)).token;
}

test('a node that restarts without a quorum checks logins against its log', async () => {
  // With two nodes, every committed entry is in the log of both.
  await using cluster = await startCluster({ nodes: 2 });
  const address = cluster.address('n1');
  const changeAndRestart = async (token, change) => {
    if (!cluster.node('n2').running) await cluster.startNode('n2');
    const client = await connect(cluster.endpoints, {
      auth: token && { token },
      timeoutMs: 60_000,
    });
    const result = await change(client).finally(() => client.close());
    await cluster.killAll();
    await cluster.startNode('n1');
    return result;
  };
  const statuses = (token) =>
    Promise.all(
      ['status', 'metrics'].map(
        async (path) =>
          (await httpGet(`http://${address}/${path}`, { headers: bearer(token) })).status,
      ),
    );

  const [root, removed] = await changeAndRestart(undefined, async (client) => {
    await expect(client.auth.enable()).rejects.toThrow('admin');
    return [await addUser(client, 'root'), await addUser(client, 'removed')];
  });
  for (const token of [undefined, 'for-a-proxy', root])
    expect(await statuses(token)).toEqual([200, 200]);

  await changeAndRestart(root, async ({ auth }) => {
    await auth.enable();
    await auth.removeUser('removed');
  });
  expect(await statuses(undefined)).toEqual([401, 401]);
  expect(await statuses(removed)).toEqual([503, 503]);
  expect(await statuses(root)).toEqual([200, 200]);
  await expect(connect(address)).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
  const environment = { RAFTD_ENDPOINTS: address, RAFTD_API_TOKEN: root };
  expect((await run('raftctl', ['status', '--timeout', '3s'], { environment })).stdout).toMatch(
    /n1.*(follower|candidate)/,
  );
  using grpc = new GrpcClient(address);
  expect(await grpc.call('Status')).toMatchObject({ message: 'etcdserver: user name is empty' });
  expect(
    await grpc.call('Authenticate', { name: 'root', password: 'password of root' }),
  ).toHaveProperty('token');

  await changeAndRestart(root, ({ auth }) => auth.disable());
  expect(await statuses(undefined)).toEqual([200, 200]);
});

test('credentials name the owner of a lease before authentication is on', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  await using client = await connect(cluster.endpoints);
  await client.auth.addRole('worker', [{ access: 'campaign', prefix: '' }]);
  const [app, other] = [
    await addUser(client, 'app', 'worker'),
    await addUser(client, 'other', 'worker'),
  ];
  await using root = await connect(cluster.endpoints, {
    auth: { token: await addUser(client, 'root') },
  });
  const post = (headers, route, request) =>
    new JsonClient(cluster.address('n1'), headers).call(`/v1/${route}`, request);
  const basic = (password) => ({ authorization: `Basic ${btoa(`app:${password}`)}` });
  expect(await post(basic('wrong'), 'leader', { election: 'e' })).toMatchObject({ status: 200 });
  const campaigns = [];
  for (const headers of [bearer(app), basic('password of app')]) {
    const { id } = await post(headers, 'campaign', {
      election: 'e',
      candidate: 'c',
      ttlMs: 600_000,
    });
    campaigns.push({ election: 'e', id });
  }
  await root.auth.enable();
  for (const campaign of campaigns) {
    expect(await post(bearer(other), 'renew', campaign)).toMatchObject({ status: 409 });
    expect(await post(bearer(app), 'renew', campaign)).toMatchObject({ status: 200 });
  }
});
