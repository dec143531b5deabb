import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

const withClient = (use, nodes = 1) =>
  withTestCluster({ nodes }, async (cluster) => use(await cluster.connect(), cluster));

const TTL = { ttlMs: 60_000 };
const ABSENT = { ...TTL, ifAbsent: true };
const RANGE = { prefix: 'k' };

const LATER = [
  ['put', (client) => client.put('k', 'later'), 'later'],
  ['delete', (client) => client.delete('k'), undefined],
  ['deleteRange', (client) => client.deleteRange(RANGE), undefined],
  ['txn', (client) => client.txn({ then: [{ type: 'delete', key: 'k' }] }), undefined],
  ['put with ifAbsent', (client) => client.put('k', 'later', { ifAbsent: true }), 'first'],
];

for (const options of [TTL, ABSENT]) {
  const kind = JSON.stringify(options);

  test.each(LATER)(`a put with ${kind} is applied before a later %s`, (_, later, expected) =>
    withClient(async (client) => {
      await Promise.all([client.put('k', 'first', options), later(client)]);
      expect((await client.get('k'))?.valueText).toBe(expected);
    }),
  );

  test(`puts with ${kind} keep their place through lost replies and a failover`, () =>
    withClient(async (client, cluster) => {
      cluster.loseReplies(client, 0.02);
      const puts = Array.from({ length: 60 }, (_, at) =>
        client.put(`k${at}`, '', at % 2 === 0 ? options : {}),
      );
      await cluster.advance(3);
      cluster.stop(await cluster.leader());
      const revisions = (await Promise.all(puts)).map(({ revision }) => revision);
      expect(revisions).toEqual(revisions.toSorted((one, other) => one - other));
    }, 3));

  test(`a put with ${kind} counts once toward waitingMax`, () =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const client = await cluster.connect({ waitingMax: 2_000 });
      await Promise.all(
        Array.from({ length: 1_990 }, (_, at) => client.put(`k${at}`, '', options)),
      );
      expect((await client.rangeAll(RANGE)).records).toHaveLength(1_990);
    }));
}

async function fill(client, count = 21_000) {
  const part = (from) =>
    Array.from({ length: 100 }, (_, at) => ({ type: 'put', key: `k${from + at}`, value: '' }));
  for (let from = 0; from < count; from += 100) await client.txn({ then: part(from) });
}

const keysOf = async (client) => (await client.rangeAll(RANGE)).records.map((it) => it.keyText);

test('deleteRange deletes the whole range, and no key that a later call writes', () =>
  withClient(async (client) => {
    await fill(client);
    const deleting = client.deleteRange(RANGE);
    const later = Promise.all([
      client.put('k9999', 'new', { ifAbsent: true }),
      client.put('other', ''),
      client.put('kz', '', TTL),
      client.txn({ then: [{ type: 'put', key: 'k0', value: '' }] }),
    ]);
    const { revision, ...result } = await deleting;
    expect(result).toEqual({ deleted: 21_000, more: false });
    expect((await later).filter((it) => it.revision <= revision)).toEqual([]);
    expect(await keysOf(client)).toEqual(['k0', 'k9999', 'kz']);
  }));

test('an error after a part says that keys were deleted, and later writes go on', () =>
  withClient(async (client) => {
    await fill(client, 10_100);
    const lock = await client.lock('l').acquire();
    const deleting = lock.guard.deleteRange(RANGE).catch((error) => error);
    await Promise.all([lock.release(), client.put('kz', '')]);
    const details = { deleted: 10_000 };
    expect(await deleting).toMatchObject({ code: 'FENCED', class: 'indeterminate', details });
    expect(await keysOf(client)).toHaveLength(101);
    const refused = client.deleteRange(RANGE, { guard: lock });
    await expect(refused).rejects.toMatchObject({ code: 'FENCED', class: 'rejected' });
  }));

test('range deletes delay no write of another key', () =>
  withClient(async (client, cluster) => {
    const startedAtMs = cluster.nowMs;
    const both = (_, at) => [client.deleteRange({ prefix: `a${at}/` }), client.put(`b${at}`, '')];
    await Promise.all(Array.from({ length: 400 }, both).flat());
    expect(cluster.nowMs - startedAtMs).toBeLessThan(100);
  }));

test('close() sends the writes that wait for a range delete or for the next turn', () =>
  withClient(async (client, cluster) => {
    await client.put('k0', '');
    const calls = [client.deleteRange(RANGE), client.put('k1', '', ABSENT), client.put('k2', '')];
    await Promise.allSettled([...calls, client.close()]);
    expect(await keysOf(await cluster.connect())).toEqual(['k1', 'k2']);
  }));
