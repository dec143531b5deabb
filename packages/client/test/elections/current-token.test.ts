import { beforeEach, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { currentLeadership, currentToken } from '../../src/elections/leadership.js';
import { FakeCluster } from '../harness/cluster.js';
import { TTL } from '../harness/lead.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world: World;
let client: Client;

beforeEach(async () => {
  world = new World();
  client = await new FakeCluster(world).connect({ to: [1] });
});

/** Gets the fencing token from the async context, without receiving it as an argument. */
async function adapter(): Promise<bigint | undefined> {
  await new Promise<void>((resolve) => world.after(50, resolve));
  return currentToken();
}

it("code called from a body sees that body's token", async () => {
  const found: (readonly [bigint, bigint | undefined])[] = [];
  const running = ['a', 'b'].map((name) =>
    watchOutcome(
      client.election(name).run({ candidate: name, ttlMs: TTL }, async ({ token }) => {
        found.push([token, await adapter()]);
      }),
    ),
  );
  const locked = watchOutcome(
    client.lock('c').run({ ttlMs: TTL }, async (lock) => {
      expect(currentLeadership()?.holder).toBe(lock.holder);
      return lock.token === (await adapter());
    }),
  );
  await world.advance(200);
  for (const run of running) valueOf(run);
  expect(valueOf(locked)).toBe(true);
  expect(found).toHaveLength(2);
  expect(new Set(found.map(([token]) => token)).size).toBe(2);
  for (const [token, seen] of found) expect(seen).toBe(token);
});

it('there is no token outside a body', () => {
  expect(currentLeadership()).toBeUndefined();
  expect(currentToken()).toBeUndefined();
});
