import { fileURLToPath } from 'node:url';

import { allocatePorts } from '@raftd/scripts';

import { connectFloor } from '../load/floor-driver.js';
import { Processes } from './processes.js';
import { awaitLeader, type System, type SystemOptions } from './system.js';

const SERVER = fileURLToPath(new URL('./floor-server.js', import.meta.url));

/**
 * Starts the floor system: processes that replicate and sync with raftd's libraries, but
 * without consensus. It shows the lowest cost that raftd could reach.
 */
export async function startFloor(options: SystemOptions = {}): Promise<System> {
  const processes = new Processes(options);
  const ports = (await allocatePorts(processes.nodes.length)).map(String);
  const addresses = ports.map((port) => `127.0.0.1:${port}`);
  // The primary starts last, and is given the ports of the replicas after its own.
  for (const node of processes.nodes.toReversed()) {
    const args = node === 0 ? ports : ports.slice(node, node + 1);
    await processes.start(node, [process.execPath, SERVER, ...args]);
    await awaitLeader('the floor', async () => {
      await (await connectFloor(addresses.slice(node))).close();
      return [true];
    });
  }
  return {
    name: 'floor',
    clients: ['Node.js'],
    target: () => Promise.resolve({ protocol: 'floor', addresses }),
    pids: processes.pids,
    [Symbol.asyncDispose]: processes.stop,
  };
}
