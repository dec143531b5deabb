// Tests for Jest. They need both packages, and a running node in ENDPOINTS.
const { setTimeout: sleep } = require('node:timers/promises');

describe.each(['raftd', '@raftd/client'])('%s', (name) => {
  test.each(['postgres', 'mysql', 'sqlite', 'redis', 'level'])('the %s guard loads', (store) => {
    const { FenceError } = require(`${name}/fencing/${store}`);
    expect(new FenceError('FENCED', 'refused')).toBeInstanceOf(
      require(`${name}/fencing/memory`).FenceError,
    );
  });

  test("shutdown() stops work that throws Node's AbortError", async () => {
    const options = { keepAlive: 'worker', timeoutMs: 60_000 };
    const client = await require(name).connect(process.env.ENDPOINTS, options);
    let stopping;
    await client.election(name).run(async ({ guard, signal }) => {
      await guard.put('key', Buffer.from(name));
      expect((await client.get('key')).valueText).toBe(name);
      stopping = client.shutdown();
      await sleep(60_000, undefined, { signal });
    });
    await stopping;
  }, 120_000);
});

test('with the mapping, both names are one package', () => {
  const isOne = require('raftd').Client === require('@raftd/client').Client;
  expect(isOne).toBe(process.env.MAPPED === 'yes');
});
