// A user's service with an embedded node. It takes raftd's flags, and logs the port of its routes.
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { parseArgs } from 'node:util';
import { connect } from 'raftd';
import { startNode } from 'raftd/node';

const { tokens } = parseArgs({ strict: false, tokens: true });
const options = {};
for (let at = 0; at < tokens.length; at += 2) {
  const name = tokens[at].name.replace(/-(.)/g, (_, letter) => letter.toUpperCase());
  options[name] = tokens[at + 1].value;
}
const node = await startNode(options);
const client = await connect(node.endpoints, { timeoutMs: 60_000, callTimeoutMs: 60_000 });

let guard;
const routes = {
  async campaign() {
    const { election, token } = await client.election('billing').campaign({ ttlMs: 5_000 });
    // Not leadership.guard, which would refuse locally: the cluster has to refuse.
    guard = { election, token };
    return token;
  },
  write: () => client.put('ledger', node.id, { guard }).then(() => 'written'),
  /** Blocks the event loop for 5 s, and then until the test creates a file. */
  block() {
    const sleep = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
    sleep(5_000);
    console.error(JSON.stringify({ level: 30, event: 'blocked_for_5s' }));
    while (!existsSync(`${options.dataDir}.unblock`)) sleep(20);
    return 'unblocked';
  },
};
const server = createServer(async (request, response) => {
  try {
    response.end(String(await routes[request.url.slice(1)]()));
  } catch (error) {
    response.end(error.code);
  }
});
await once(server.listen(0, '127.0.0.1'), 'listening');
process.once('SIGTERM', async () => {
  server.close();
  await client.close();
  await node.close();
});
const { port } = server.address();
console.error(JSON.stringify({ level: 30, event: 'service_ready', port, nodePid: node.pid }));
console.log('ready');
