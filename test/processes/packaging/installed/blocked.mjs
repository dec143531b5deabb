// Blocks its main thread for longer than its TTL: only the keep-alive thread can keep the grant.
import { connect } from 'raftd';

connect(process.argv[2], { keepAlive: 'worker', blockedMaxMs: 60_000 }).then(async (client) => {
  const leadership = await client
    .election(process.argv[3])
    .campaign({ candidate: 'a', ttlMs: 4_000 });
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 6_000);
  const { election, token } = leadership;
  await client.put('blocked', 'written', { guard: { election, token } });
  console.log('still held');
  await client.close();
});
