import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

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

/** Each step is one revision: it writes or deletes a run of keys, with or without a lease. */
const STEP = fc.record({
  first: fc.nat(150),
  count: fc.constantFrom(1, 1, 2, 120),
  action: fc.constantFrom('put', 'lease', 'delete'),
  reads: fc.boolean(),
});

test('each list is what a read returned at its revision, however late it is taken', async () =>
  await fc.assert(
    fc.property(fc.array(STEP, { maxLength: 25, size: 'max' }), (steps) =>
      withTestCluster({ nodes: 1 }, async (cluster) => {
        const client = await cluster.connect();
        const [lease, group] = [await client.lease(), client.group('g')];
        const views = [
          {
            values: client.observe({ prefix: 'g/' }),
            read: async () => (await client.rangeAll({ prefix: 'g/' })).records,
          },
          { values: group.observe(), read: () => group.members() },
        ].map((view) => ({ ...view, expected: [] as string[], yielded: [] as unknown[] }));
        async function note(reads: boolean) {
          for (const { values, read, expected, yielded } of views) {
            const now = JSON.stringify(await read());
            if (now !== expected.at(-1)) expected.push(now);
            while (reads && yielded.length < expected.length)
              yielded.push((await values.next()).value);
          }
        }
        await note(true);
        for (const [step, { first, count, action, reads }] of steps.entries()) {
          const then = Array.from({ length: count }, (_, at) => {
            const key = `g/${(first + at) % 2 ? 'é' : 'z'}${first + at}`;
            if (action === 'delete') return { type: 'delete', key };
            return { type: 'put', key, value: `${step}`, ...(action === 'lease' && { lease }) };
          });
          await client.txn({ then });
          await note(reads);
        }
        await note(true);
        for (const { expected, yielded } of views)
          expect(yielded.map((it) => JSON.stringify(it))).toEqual(expected);
      }),
    ),
    { numRuns: 15 },
  ));

test('a reader may reorder or empty the list that it got', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    await client.put('c/a', '');
    const lists = client.observe({ prefix: 'c/' });
    (await lists.next()).value.pop();
    await client.put('c/b', '');
    expect((await lists.next()).value.map(({ keyText }) => keyText)).toEqual(['c/a', 'c/b']);
  }));
