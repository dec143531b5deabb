import { allocatePorts } from '@raftd/scripts';

import { Processes } from './processes.js';
import { awaitLeader, type Cluster, leaderFirst, type SystemOptions } from './system.js';

interface Status {
  readonly leader?: string;
  readonly header: { readonly member_id: string };
}

export async function startEtcd(options: SystemOptions = {}): Promise<Cluster> {
  const { name = 'etcd', flags = [], proxy } = options;
  const processes = new Processes(options);
  const { nodes } = processes;
  const ports = await allocatePorts(2 * nodes.length);
  const addresses = ports.slice(0, nodes.length).map((port) => `127.0.0.1:${port}`);
  const listening = ports.slice(nodes.length);
  const peerPorts = proxy === undefined ? listening : await Promise.all(listening.map(proxy));
  const peerUrls = peerPorts.map((port) => `http://127.0.0.1:${port}`);
  const start = (node: number): Promise<void> =>
    processes.start(node, [
      'etcd',
      `--name=e${node}`,
      `--listen-client-urls=http://${addresses[node]}`,
      `--advertise-client-urls=http://${addresses[node]}`,
      `--listen-peer-urls=http://127.0.0.1:${listening[node]}`,
      `--initial-advertise-peer-urls=${peerUrls[node]}`,
      `--initial-cluster=${peerUrls.map((url, peer) => `e${peer}=${url}`).join()}`,
      '--logger=zap',
      '--log-level=error',
      ...flags,
    ]);
  const post = async (node: number, path: string, body: object): Promise<unknown> => {
    const signal = AbortSignal.timeout(2_000);
    const request = { method: 'POST', body: JSON.stringify(body), signal };
    const response = await fetch(`http://${addresses[node]}/v3/${path}`, request);
    if (!response.ok) throw new Error(`etcd: ${await response.text()}`);
    return response.json();
  };
  const leads = async (node: number): Promise<boolean> => {
    const status = (await post(node, 'maintenance/status', {})) as Status;
    if (status.leader === undefined) throw new Error(`e${node} knows no leader`);
    return status.leader === status.header.member_id;
  };
  const leader = (): Promise<number> => awaitLeader(name, () => Promise.all(nodes.map(leads)));
  await Promise.all(nodes.map(start));
  await leader();
  return {
    name,
    clients: ['Go', 'Node.js'],
    target: async () => ({ protocol: 'etcd', addresses: leaderFirst(addresses, await leader()) }),
    pids: processes.pids,
    leader,
    restart: start,
    probe: async (node, key) => {
      await post(node, 'kv/put', { key: btoa(key), value: btoa('1') });
    },
    [Symbol.asyncDispose]: processes.stop,
  };
}
