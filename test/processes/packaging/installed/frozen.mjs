// node frozen.mjs ENDPOINTS ELECTION NAME. Once it leads, it obeys each line on stdin: `block`
// blocks the main thread for longer than the TTL, and anything else is written under its token.
import process from 'node:process';
import { createInterface } from 'node:readline';
import { connect } from '@raftd/client';

const [endpoints, election, candidate] = process.argv.slice(2);
const options = { background: true, keepAlive: 'worker', blockedMaxMs: 60_000 };
const client = await connect(endpoints, { ...options, timeoutMs: 60_000, callTimeoutMs: 60_000 });
const leadership = await client.election(election).campaign({ candidate, ttlMs: 5_000 });
const guard = { election, token: leadership.token };
console.log(String(leadership.token));
for await (const line of createInterface({ input: process.stdin })) {
  if (line === 'block') {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 6_000);
    console.log(leadership.held ? 'held' : 'lost');
    continue;
  }
  // Not leadership.guard, which would refuse locally: the cluster has to refuse.
  await client.put(election, line, { guard }).then(
    () => console.log('written'),
    (error) => console.log(error.code),
  );
}
await client.shutdown();
