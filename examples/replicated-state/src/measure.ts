// Measures commands and plain puts on the cluster that `npm start` runs.

import { type Client, connect } from 'raftd';
import { Replica } from './replica.js';

const ENDPOINTS = '127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403';
const clients = await Promise.all([connect(ENDPOINTS), connect(ENDPOINTS), connect(ENDPOINTS)]);

/** Calls per second for 3 s, with the callers spread evenly over the clients. */
async function rate(callers: number, callOf: (client: Client) => () => unknown): Promise<number> {
  const calls = clients.map(callOf);
  const startMs = performance.now();
  let count = 0;
  const loops = Array.from({ length: callers }, async (_, at) => {
    for (; performance.now() - startMs < 3_000; count++) await calls[at % calls.length]?.();
  });
  await Promise.all(loops);
  return Math.round((count * 1_000) / (performance.now() - startMs));
}

for (const callers of [1, 300]) {
  for (const kilobytes of [10, 1_000]) {
    const puts = await rate(callers, (client) => () => client.put('measure/key', 'ada'));
    const commands = await rate(callers, (client) => {
      const replica = new Replica(client, 'measure', {
        // Each string takes 25 bytes of JSON.
        initial: Array.from({ length: kilobytes * 40 }, (_, at) => String(at).padStart(22)),
        apply: (state: string[], name: string) => (state[0] = name),
        save: (state) => state,
        restore: (saved: string[]) => saved,
      });
      return () => replica.submit('ada');
    });
    console.log({ callers, kilobytes, commands, puts });
    await clients[0].deleteRange({ prefix: 'measure/' });
  }
}
await Promise.all(clients.map((client) => client.shutdown()));
