import { expect, test } from 'vitest';
import { withTestCluster } from '../src/index.js';

const scenario = (name: string, body) =>
  test(name, () =>
    withTestCluster({ nodes: 1 }, async (cluster) => body(await cluster.connect(), cluster)),
  );

scenario('a body before the options is told that the options come first', async (client) => {
  const handles = [
    client.lock('x'),
    client.locks(['x']),
    client.semaphore('x'),
    client.election('x'),
    client.group('x'),
  ];
  for (const handle of handles)
    await expect(handle.run(() => 1, {})).rejects.toThrow('the options come first');
  await expect(client.schedule('x', () => 1, {})).rejects.toThrow('the options come first');
});

scenario('a number in place of the options is shown with its name', (client) => {
  expect(() => client.semaphore('s', 2)).toThrow('such as { permits: 2 }');
  expect(() => client.barrier('b', 3)).toThrow('such as { parties: 3 }');
});

scenario('a fault for a client that was not awaited says to await it', async (_, cluster) => {
  const connecting = cluster.connect();
  expect(() => cluster.freeze(connecting)).toThrow('await cluster.connect()');
  await connecting;
});

test('a test that runs out of virtual time is told about real timers', async () => {
  const stuck = withTestCluster({ nodes: 1, limitMs: 5_000 }, () => new Promise(() => undefined));
  await expect(stuck).rejects.toThrow('real timers');
});
