// A user's worker: node worker.mjs ENDPOINTS NAME [OPTIONS]. Once it leads, it writes for each line
// on stdin.
import { createInterface } from 'node:readline';
import { connect } from 'raftd';

const [endpoints, candidate, options = '{}'] = process.argv.slice(2);
const client = await connect(endpoints, { ...JSON.parse(options), timeoutMs: 60_000 });
const { election, token } = await client.election('billing').campaign({ candidate, ttlMs: 5_000 });
console.log(String(token));
for await (const value of createInterface({ input: process.stdin })) {
  // Not leadership.guard, which would refuse locally: the cluster has to refuse.
  await client.put('ledger', value, { guard: { election, token } }).then(
    () => console.log('written'),
    (error) => console.log(error.code),
  );
}
await client.close();
