import { fileURLToPath, pathToFileURL } from 'node:url';

import { connect, type ConnectOptions } from '@raftd/client';
import { allocatePorts } from '@raftd/scripts';

import { Processes } from './processes.js';
import { awaitLeader, type Cluster, leaderFirst, type SystemOptions } from './system.js';

const BIN = fileURLToPath(new URL('../bin/raftd.js', import.meta.resolve('@raftd/cli')));

/** The system name under which the results of the `--baseline` build are reported. */
export const BASELINE = 'baseline';

/** A failover probe gives up this soon, so that waiting clients do not add load. */
const PROBE_TIMEOUT_MS = 200;

export interface RaftdOptions extends SystemOptions {
  /** Passed to every `connect()`. They must survive JSON encoding. */
  readonly clientOptions?: ConnectOptions;
  /** Default: `ws`. */
  readonly scheme?: string;
  /** The `raftd` script. The load uses the client of its checkout. Default: this checkout's. */
  readonly bin?: string;
}

export async function startRaftd(options: RaftdOptions = {}): Promise<Cluster> {
  const { name = 'raftd', flags = [], scheme = 'ws', bin = BIN, clientOptions, proxy } = options;
  const processes = new Processes(options);
  const { nodes } = processes;
  const ports = await allocatePorts(nodes.length);
  const peerPorts = proxy === undefined ? ports : await Promise.all(ports.map(proxy));
  const peers = peerPorts.map((port, node) => `n${node}=127.0.0.1:${port}`).join();
  const addresses = ports.map((port) => `${scheme}://127.0.0.1:${port}`);
  const start = (node: number): Promise<void> => {
    const own = `127.0.0.1:${ports[node]}`;
    const place = ['--id', `n${node}`, '--peers', peers, '--listen', own, '--advertise', own];
    const data = ['--data-dir', `n${node}`];
    return processes.start(node, [process.execPath, bin, ...place, ...data, ...flags]);
  };
  const leader = (): Promise<number> =>
    awaitLeader(name, async () => {
      await using client = await connect(addresses, clientOptions);
      const status = await client.status();
      const isWhole = status.nodes.every((node) => node.reachable && node.lag <= 10);
      return nodes.map((node) => isWhole && status.leader === `n${node}`);
    });
  await Promise.all(nodes.map(start));
  await leader();
  return {
    name,
    clients: ['Node.js'],
    target: async () => {
      return {
        protocol: 'raftd',
        addresses: leaderFirst(addresses, await leader()),
        clientOptions,
        clientModule: options.bin && new URL('../../client/dist/index.js', pathToFileURL(bin)).href,
      };
    },
    pids: processes.pids,
    leader,
    restart: start,
    probe: async (node, key) => {
      const client = await connect(addresses[node], clientOptions);
      try {
        await client.put(key, '1', { timeoutMs: PROBE_TIMEOUT_MS });
      } finally {
        void client.close();
      }
    },
    [Symbol.asyncDispose]: processes.stop,
  };
}
