import { expect, test } from 'vitest';
import { withTestCluster } from '../src/index.js';

test('observe yields the value of a key or prefix, then each change', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const [key, prefix] = [client.observe('c/b'), client.observe({ prefix: 'c/' })];
    const keys = async () => (await prefix.next()).value.map(({ keyText }) => keyText);
    expect([await key.next(), await keys()]).toEqual([{ done: false, value: undefined }, []]);
    await client.put('c/bb', 'not JSON');
    await client.put('c/b', '{"rate":1}');
    await client.delete('c/b');
    expect((await key.next()).value.json()).toEqual({ rate: 1 });
    expect(await key.next()).toEqual({ done: false, value: undefined });
    expect([await keys(), await keys(), await keys()]).toEqual([
      ['c/bb'],
      ['c/b', 'c/bb'],
      ['c/bb'],
    ]);
    const text = await client.get('c/bb');
    expect(() => text.json()).toThrow('"c/bb" is not JSON');
  }));

test('observe skips to the current value when the changes it missed are compacted', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const [reader, writer] = [await cluster.connect(), await cluster.connect()];
    const values = reader.observe('config');
    await values.next();
    cluster.partition([reader]);
    await writer.put('config', 'missed');
    for (let count = 0; count < 70; count += 1) await writer.put('large', new Uint8Array(2 ** 20));
    await writer.put('config', 'current');
    cluster.heal();
    expect((await values.next()).value.valueText).toBe('current');
    await writer.put('config', 'next');
    expect((await values.next()).value.valueText).toBe('next');
  }));
