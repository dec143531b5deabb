import { expect, it } from 'vitest';
import { FakeCluster } from '../harness/cluster.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

const NAMES = Number(process.env['RAFTD_NAMES'] ?? 200);
const AT_ONCE = 50;
const DAY_MS = 86_400_000;

/** What a worker does with a name. Only a checkpoint and a shard count are documented to stay. */
const KINDS = {
  semaphore: (client, name) => client.semaphore(name, { permits: 2 }).run(() => undefined),
  lease: async (client, id) => (await client.lease({ id })).revoke(),
  barrier: async (client, name) => (await client.barrier(name, { parties: 1 }).enter()).leave(),
  group: async (client, name) => (await client.group(name).join()).leave(),
  shards: (client, name) => {
    const stop = new AbortController();
    return client.shards(name, { count: 1, signal: stop.signal }, () => stop.abort());
  },
  checkpoint: (client, name) =>
    client.lock(name).run(async (lock) => (await lock.resume()).checkpoint(1)),
};

it.each(Object.keys(KINDS))(
  `${NAMES} new names of a %s leave the state at its starting size`,
  { timeout: 120_000 + 10 * NAMES },
  async (kind) => {
    const world = new World();
    const cluster = new FakeCluster(world, 1);
    const { state } = cluster;
    const startBytes = state.machine.sizeBytes;
    const client = await cluster.connect({ to: [1] });
    const finish = async (call: Promise<unknown>) => {
      const outcome = watchOutcome(call);
      while (outcome.now.state === 'pending') await world.advance(20);
      return valueOf(outcome);
    };
    for (let done = 0; done < NAMES; done += AT_ONCE) {
      const names = Array.from({ length: AT_ONCE }, (_, at) => `name-${done + at}`);
      await finish(Promise.all(names.map((name) => KINDS[kind](client, name))));
      state.expire();
      cluster.forget();
    }
    expect(state.machine.state.keys.size).toBe(['checkpoint', 'shards'].includes(kind) ? NAMES : 0);
    while (state.machine.state.keys.size > 0)
      await finish(client.deleteRange({ prefix: `${kind}/` }));
    await finish(client.close());
    state.clockRate += (2 * DAY_MS) / world.nowMs;
    for (let round = 0; round < 200; round += 1) state.expire();
    expect(state.machine.sizeBytes).toBe(startBytes);
  },
);
