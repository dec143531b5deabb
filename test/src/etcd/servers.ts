import { DatabaseServer, type LocalCluster } from '@raftd/scripts';
import { leaderOf } from '../leader.js';

/** One real etcd member. Its peer listener is a Unix socket in its directory. */
export function startEtcd(program: string): Promise<DatabaseServer> {
  const peer = 'unix://localhost:1';
  return DatabaseServer.start({
    run: (directory, port) => [
      program,
      `--data-dir=${directory}/data`,
      `--listen-client-urls=http://127.0.0.1:${port}`,
      `--advertise-client-urls=http://127.0.0.1:${port}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=default=${peer}`,
      '--bcrypt-cost=4',
    ],
    url: (port) => `127.0.0.1:${port}`,
    ready: /serving insecure client requests/,
    killSignal: 'SIGKILL',
  });
}

/** HOST:PORT of a node that is not the leader. */
export async function followerAddress(cluster: LocalCluster): Promise<string> {
  const leader = await leaderOf(cluster);
  return cluster.address(cluster.ids.find((id) => id !== leader) as string);
}
