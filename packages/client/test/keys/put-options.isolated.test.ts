import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

test('a key with ttlMs outlives its client and then expires, unless it is overwritten', () =>
  withTestCluster({}, async (cluster) => {
    const [writer, reader] = [await cluster.connect(), await cluster.connect()];
    for (const key of ['a', 'b', 'c']) await writer.put(key, 'v', { ttlMs: 2_000 });
    await writer.put('b', 'v');
    await writer.put('c', 'v', { ttlMs: 60_000 });
    await writer.close();
    const keys = async () =>
      (await reader.rangeAll({ prefix: '' })).records.map((it) => it.keyText);
    await cluster.advance(1_000);
    expect(await keys()).toEqual(['a', 'b', 'c']);
    await cluster.advance(2_000);
    expect(await keys()).toEqual(['b', 'c']);
  }));

test('one of several puts with ifAbsent wins, and the others leave no lease', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const options = { ifAbsent: true, ttlMs: 60_000 };
    const results = await Promise.all(['a', 'b', 'c'].map((it) => client.put('k', it, options)));
    expect(results.map(({ succeeded }) => succeeded)).toEqual([true, false, false]);
    const fenced = client.put('j', 'v', { ...options, guard: { election: 'e', token: 1n } });
    await expect(fenced).rejects.toMatchObject({ code: 'FENCED' });
    await cluster.advance(500);
    expect((await client.listLeases()).leases).toHaveLength(1);
    expect((await client.get('k'))?.valueText).toBe('a');
    await client.put('k', 'again', { ifAbsent: false });
    expect(await client.put('k', 'v', options)).toMatchObject({ succeeded: false, version: 2 });
  }));

test('ifAbsent reports success when its first reply is lost', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    await client.put('other', 'v');
    cluster.loseNextReply(client);
    expect((await client.put('k', 'v', { ifAbsent: true })).succeeded).toBe(true);
  }));

test.each([0, 10, 1.5, '500', null])('a put with ttlMs %j writes nothing', (ttlMs) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    await expect(client.put('k', 'v', { ttlMs } as never)).rejects.toThrow('ttlMs');
    expect(await client.get('k')).toBeUndefined();
  }),
);

test('a record is printed and serialized with its key and text', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    await client.put('ké', 'v2');
    await client.put(Uint8Array.of(0xff), Uint8Array.of(0xfe));
    const { records } = await client.rangeAll({ prefix: '' });
    expect(inspect(records[0])).toMatch(/^KeyValue {\s+keyText: 'ké',\s+valueText: 'v2',/);
    expect(JSON.parse(JSON.stringify(records))).toMatchObject([
      { key: 'ké', value: 'v2', version: 1 },
      { key: '/w==', keyEncoding: 'base64', value: '/g==', valueEncoding: 'base64' },
    ]);
  }));

test('a key that is put without a lease is not a member of a group or a barrier', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const group = client.group('workers');
    await client.put('workers/count', '3');
    const alone = client.barrier('workers', { parties: 2 }).enter({ timeoutMs: 500 });
    await expect(alone).rejects.toMatchObject({ code: 'TIMEOUT' });
    await cluster.advance(500);
    const states = group.observe();
    expect((await states.next()).value).toEqual([]);
    await client.put('workers/count', '4');
    const member = await group.join({ id: 'a' });
    expect((await states.next()).value).toMatchObject([{ id: 'a' }]);
    expect(await group.members()).toMatchObject([{ id: 'a' }]);
    await client.put('workers/a', 'no lease');
    expect((await states.next()).value).toEqual([]);
    await member.leave();
    expect(member.signal.reason.message).toBe('a left the group workers');
  }));
