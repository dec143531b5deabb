// node exiting.mjs ENDPOINTS LOCK. Exits in a lock's body, after it has started a child process
// with the runtime's own call.
import { spawn } from 'node:child_process';
import process from 'node:process';
import { connect } from '@raftd/client';

const [endpoints, lock] = process.argv.slice(2);
const client = await connect(endpoints, { timeoutMs: 60_000 });
await client.lock(lock).run({ ttlMs: 600_000 }, () => {
  const { Bun, Deno } = globalThis;
  if (Bun) Bun.spawn(['sleep', '1']);
  else if (Deno) new Deno.Command('sleep', { args: ['1'] }).spawn();
  else spawn('sleep', ['1']);
  process.exit();
});
