import { mkdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

import { allocatePorts } from '@raftd/scripts';

import { connectZooKeeper } from '../load/zookeeper-driver.js';
import { NODES, Processes } from './processes.js';
import { awaitLeader, type Cluster, leaderFirst, type SystemOptions } from './system.js';

export const ZOOKEEPER_JAR = '/usr/share/java/zookeeper.jar';
/** A ZooKeeper in `CLASSPATH` takes precedence over the installed one. */
export const CLASS_PATH: string = [process.env['CLASSPATH'] || [], ZOOKEEPER_JAR].flat().join(':');
const MAIN = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
const CONNECTING_MAX = 2;

/** Debian's timeouts. The connection limit per address is off, because all clients are local. */
const SETTINGS = [
  'tickTime=2000',
  'initLimit=10',
  'syncLimit=5',
  'maxClientCnxns=0',
  'admin.enableServer=false',
  'clientPortAddress=127.0.0.1',
];

export async function startZooKeeper(options: SystemOptions = {}): Promise<Cluster> {
  const { name = 'ZooKeeper', proxy } = options;
  const processes = new Processes(options);
  const ports = await allocatePorts(9);
  const addresses = ports.slice(0, 3).map((port) => `127.0.0.1:${port}`);
  const listening = ports.slice(3, 6);
  const peerPorts = proxy === undefined ? listening : await Promise.all(listening.map(proxy));
  for (const node of NODES) {
    const data = join(processes.directory, `z${node}`);
    const servers = NODES.map((peer) => {
      const port = (peer === node ? listening : peerPorts)[peer];
      return `server.${peer + 1}=127.0.0.1:${port}:${ports[6 + peer]}`;
    });
    const lines = [...SETTINGS, `dataDir=${data}`, `clientPort=${ports[node]}`, ...servers];
    mkdirSync(data);
    writeFileSync(join(data, 'myid'), String(node + 1));
    writeFileSync(`${data}.cfg`, lines.join('\n'));
  }
  const start = (node: number): Promise<void> =>
    processes.start(node, ['java', '-cp', CLASS_PATH, MAIN, `./z${node}.cfg`]);
  /** Rejects unless the node is serving. */
  const leads = async (node: number): Promise<boolean> => {
    const socket = connect(ports[node] as number, '127.0.0.1');
    socket.setTimeout(2_000, () => socket.destroy()).write('srvr');
    const mode = /Mode: (\w+)/.exec(await text(socket))?.[1];
    if (mode === undefined) throw new Error(`z${node} is not serving`);
    return mode === 'leader';
  };
  const leader = (): Promise<number> => awaitLeader(name, () => Promise.all(NODES.map(leads)));
  await Promise.all(NODES.map(start));
  await leader();
  let connecting = 0;
  return {
    name,
    clients: ['Go', 'Node.js'],
    target: async () => {
      return { protocol: 'zookeeper', addresses: leaderFirst(addresses, await leader()) };
    },
    pids: processes.pids,
    leader,
    restart: start,
    probe: async (node, key) => {
      // Waiting clients reconnect every 10 ms, so more of them would only add load.
      if (connecting >= CONNECTING_MAX) throw new Error('too many clients are connecting');
      connecting += 1;
      const client = await connectZooKeeper(addresses.slice(node, node + 1), { hasNewKeys: true });
      connecting -= 1;
      await client.put(key, Buffer.from('1')).finally(() => client.close());
    },
    [Symbol.asyncDispose]: processes.stop,
  };
}
