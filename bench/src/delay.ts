import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';

import type { Context } from './context.js';
import { LoadGenerator } from './load/generator.js';
import type { StartCluster } from './systems/system.js';
import { PUT_MANY, PUT_ONE, record } from './throughput.js';

/** Measures puts while TCP proxies delay the traffic between nodes in each direction. */
export async function measureDelay(context: Context, start: StartCluster): Promise<void> {
  const { measureMs } = context;
  const servers: Server[] = [];
  let delayMs = 2;
  const forward = (from: Socket, to: Socket): void => {
    from.on('data', (bytes) => setTimeout(() => to.write(bytes), delayMs));
    from.on('close', () => setTimeout(() => to.destroy(), delayMs));
    from.on('error', () => undefined).setNoDelay();
  };
  const proxy = async (port: number): Promise<number> => {
    const server = createServer((inbound) => {
      const outbound = connect(port, '127.0.0.1');
      forward(inbound, outbound);
      forward(outbound, inbound);
    });
    servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  };
  try {
    await using system = await start({ proxy });
    await using load = new LoadGenerator(system);
    await load.run(PUT_MANY, { warmupMs: 0, measureMs: 6 * measureMs });
    // The delay only grows, so bytes are never reordered.
    for (delayMs of [2, 30]) {
      for (const one of [PUT_MANY, PUT_ONE]) {
        const sample = await load.run(one, { warmupMs: measureMs / 2, measureMs: 1.5 * measureMs });
        record(context, `${one.title}, ${delayMs} ms delay`, system.name, sample);
      }
    }
  } finally {
    for (const server of servers) server.close();
  }
}
