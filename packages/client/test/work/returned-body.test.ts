// What the client says about a body that returns, and gives it nothing that stops its work.

import { withTestCluster } from '@raftd/testing';
import { describe, expect, test } from 'vitest';

/** Runs `use`, and returns the warnings about returned bodies that its client logs within 5 s. */
function warningsOf(use): Promise<string[]> {
  return withTestCluster({ nodes: 1 }, async (cluster) => {
    const messages = [];
    const warn = ({ event }, message) => event === 'returned_at_once' && messages.push(message);
    const logger = { debug: Date, info: Date, warn, error: Date };
    await use(await cluster.connect({ logger }), cluster);
    await cluster.advance(5_000);
    return messages;
  });
}

describe.each([
  [
    'an election',
    (client, body) => client.election('x').run(({ signal }) => body(signal)),
    'no longer leads',
    /return a function that stops the service, or use lock\(\)/,
  ],
  [
    'a group',
    (client, body) => client.group('x').run({}, (_, signal) => body(signal)),
    'is no longer a member',
    /until the signal aborts, or use join\(\)/,
  ],
])('the body of %s', (_, start, effect, remedies) => {
  test.each([
    ['at once', () => undefined],
    ['after a call', (client) => client.get('config')],
  ])('that returns %s gets one warning, however often it runs', async (_, step) => {
    const warnings = await warningsOf(async (client) => {
      for (let count = 0; count < 3; count += 1) await start(client, () => step(client));
    });
    expect(warnings).toEqual([expect.stringContaining(effect)]);
    expect(warnings[0]).toMatch(remedies);
  });

  test.each([
    ['close', 900, 0],
    ['shutdown', 900, 0],
    ['close', 1_100, 1],
  ])('that is followed by %s() after %i ms gets %i warnings', async (method, delayMs, count) => {
    const warnings = await warningsOf(async (client, cluster) => {
      await start(client, () => undefined);
      await cluster.advance(delayMs);
      await client[method]();
    });
    expect(warnings).toHaveLength(count);
  });

  test('that only a listener keeps gets a warning', async () => {
    const body = (signal) => signal.addEventListener('abort', Date);
    const warnings = await warningsOf((client) => void start(client, body));
    expect(warnings).toEqual([expect.stringContaining('its signal has a listener')]);
    expect(warnings[0]).toMatch(remedies);
  });

  test('whose listener belongs to a short call gets no warning for that', async () => {
    const warnings = await warningsOf(async (client) => {
      await start(client, (signal) => void client.put('k', 'v', { signal }));
      await client.close();
    });
    expect(warnings).toEqual([]);
  });
});

const listen = (signal) => new Promise((end) => signal.addEventListener('abort', end));

test.each(
  Object.entries({
    'a body that returns what stops it': (client) => void client.election('x').run(() => Date),
    'a body that returns after its signal': (client) => {
      const caller = new AbortController();
      return client.election('x').run({ signal: caller.signal }, () => caller.abort());
    },
    'a body that returns after a loss': async (client, cluster) => {
      void client.election('x').run(({ signal }) => listen(signal));
      await cluster.advance(1_000);
      cluster.freeze(client);
      await cluster.advance(15_000);
      cluster.thaw(client);
    },
    'a member that leaves': (client) => client.group('x').run({}, (it) => it.leave()),
    'a lock': (client) => client.lock('x').run(Date),
    'a shard': (client) => void client.shards('x', { count: 1 }, () => undefined),
    'a shard whose worker joins again': async (client, cluster) => {
      void client.shards('x', { count: 1, id: 'a' }, () => undefined);
      await cluster.advance(1_000);
      await client.delete('shards/x/a');
    },
  }),
)('%s gets no warning', async (_, use) => {
  expect(await warningsOf(use)).toEqual([]);
});
