import { connect, type ConnectOptions } from '@raftd/client';
import { type LocalCluster, startCluster } from '@raftd/scripts';

import type { Context } from './context.js';
import type { System } from './systems/system.js';
import { measureThroughput, PUT_CONNECTIONS, PUT_MANY, PUT_ONE } from './throughput.js';

/** Compares a plain cluster with one that requires TLS and checks the role of a token's user. */
export async function measureSecurity(context: Context): Promise<void> {
  await using plain = await startCluster({ nodes: 3, shippedTiming: true });
  await using secure = await startCluster({ nodes: 3, shippedTiming: true, secure: true });
  await using admin = await connect(secure.endpoints, secure.admin);
  await admin.auth.addRole('writer', [
    { access: 'read', prefix: '' },
    { access: 'write', prefix: '' },
  ]);
  await admin.auth.addUser({ name: 'writer', roles: ['writer'] });
  const { token } = await admin.auth.createToken('writer');
  const systems = [
    systemOf('raftd, plain', plain, {}),
    systemOf('raftd, TLS and roles', secure, {
      tls: { ca: secure.certificates.ca },
      auth: { token },
    }),
  ];
  await measureThroughput(context, systems, [PUT_MANY, PUT_CONNECTIONS, PUT_ONE]);
}

function systemOf(name: string, cluster: LocalCluster, clientOptions: ConnectOptions): System {
  const addresses = cluster.ids.map((id) => cluster.address(id));
  return {
    name,
    clients: ['Node.js'],
    target: () => Promise.resolve({ protocol: 'raftd', addresses, clientOptions }),
    pids: () => cluster.ids.map((id) => cluster.node(id).pid),
    [Symbol.asyncDispose]: () => cluster.stop(),
  };
}
