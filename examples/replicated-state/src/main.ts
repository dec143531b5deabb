// One process of the service: a raftd node, a replica of the seats and an HTTP server.

import { createServer, type IncomingMessage } from 'node:http';
import { connect, RaftdError } from 'raftd';
import { startNode } from 'raftd/node';
import { Replica } from './replica.js';
import { seats, SeatTaken } from './seats.js';

const PEERS = { n1: '127.0.0.1:7401', n2: '127.0.0.1:7402', n3: '127.0.0.1:7403' };
const HTTP_PORTS: Record<string, number> = { n1: 8081, n2: 8082, n3: 8083 };
const USAGE = 'use GET /seats, or PUT or DELETE /seats/SEAT/CUSTOMER (each 1 to 64 of A-Za-z0-9_-)';

const id = process.argv[2] ?? '';
const port = HTTP_PORTS[id];
if (port === undefined) throw new Error('usage: node dist/main.js n1|n2|n3');

const node = await startNode({
  id,
  peers: PEERS,
  logLevel: 'error',
  historyEvents: 1_000, // replicas do not need the watch history
  onError: (error) => {
    console.error(error);
    process.exit(1);
  },
});
// At the first start, this waits until all three nodes are up.
const client = await connect(node.endpoints, { timeoutMs: 600_000 });
const replica = new Replica(client, 'seats', seats);

async function answer({ method, url = '' }: IncomingMessage): Promise<[number, string]> {
  try {
    if (method === 'GET' && url === '/seats')
      return [200, JSON.stringify(Object.fromEntries(await replica.read()))];
    const [, seat, customer] = /^\/seats\/([\w-]{1,64})\/([\w-]{1,64})$/.exec(url) ?? [];
    if (!seat || !customer || (method !== 'PUT' && method !== 'DELETE')) return [400, USAGE];
    const type = method === 'PUT' ? 'book' : 'cancel';
    return [200, await replica.submit({ type, seat, customer })];
  } catch (error) {
    if (error instanceof SeatTaken) return [409, error.message];
    if (error instanceof RaftdError && error.class === 'indeterminate')
      return [504, 'the outcome is unknown; repeat the request'];
    return [503, `nothing changed: ${String(error)}`];
  }
}

const server = createServer((request, response) => {
  void answer(request).then(([status, text]) => {
    response.writeHead(status, { 'content-type': 'text/plain' }).end(`${text}\n`);
  });
}).listen(port, '127.0.0.1', () => {
  console.log(`${id} serves http://127.0.0.1:${port} (pid ${process.pid})`);
});

async function stop(): Promise<void> {
  server.close();
  await client.shutdown();
  await node.close();
  server.closeAllConnections();
}
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => void stop());
