import type { Client, Entered, GroupMember } from '../../src/index.js';
import { decodeMetadata } from '../../src/index.js';
import { expect, test } from 'vitest';
import { type TestCluster, withTestCluster } from '@raftd/testing';

const TTL_MS = 5_000;
const idsOf = (members: readonly GroupMember[] = []): string[] => members.map(({ id }) => id);

async function clients(cluster: TestCluster, count: number): Promise<readonly Client[]> {
  return Promise.all(Array.from({ length: count }, () => cluster.connect()));
}

test('a group lists its members in join order with metadata, and drops dead ones', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b, observer] = (await clients(cluster, 3)) as [Client, Client, Client];
    await b.group('workers').join({ id: 'b', ttlMs: TTL_MS, metadata: { port: 1 } });
    const left = await a.group('workers').join({ id: 'a', ttlMs: TTL_MS });
    await a.group('others').join();
    const members = await observer.group('workers').members();
    expect(idsOf(members)).toEqual(['b', 'a']);
    expect(members.map(({ metadata }) => decodeMetadata(metadata))).toEqual([
      { port: 1 },
      undefined,
    ]);
    const states = observer.group('workers').observe();
    expect(idsOf((await states.next()).value)).toEqual(['b', 'a']);
    await left.leave();
    expect(idsOf((await states.next()).value)).toEqual(['b']);
    cluster.stop(b);
    expect(idsOf((await states.next()).value)).toEqual([]);
    await states.return();
  }));

test('a group is separate from one whose name extends it with a slash', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = (await clients(cluster, 2)) as [Client, Client];
    const states = a.group('step').observe();
    expect(idsOf((await states.next()).value)).toEqual([]);
    await b.group('step/1').join({ id: 'x' });
    expect(await a.group('step').members()).toEqual([]);
    expect(idsOf(await a.group('step/1').members())).toEqual(['x']);
    const alone = a.barrier('step', { parties: 2 }).enter({ timeoutMs: 500 });
    await expect(alone).rejects.toMatchObject({ code: 'TIMEOUT' });
    await a.group('step').join({ id: 'y' });
    const seen: (readonly string[])[] = [];
    for await (const members of states) {
      seen.push(idsOf(members));
      if (seen.at(-1)?.includes('y')) break;
    }
    expect(seen.flat()).not.toContain('1/x');
    await expect(a.group('step').join({ id: '1/x' })).rejects.toMatchObject({
      code: 'INVALID_ARGUMENT',
      details: { field: 'id' },
    });
  }));

test('an id stays taken while its member is alive, and a refused join leaves nothing behind', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = (await clients(cluster, 2)) as [Client, Client];
    const first = await a.group('workers').join({ id: 'x' });
    await expect(b.group('workers').join({ id: 'x' })).rejects.toMatchObject({
      code: 'MEMBER_EXISTS',
    });
    await first.leave();
    await b.group('workers').join({ id: 'x' });
    while ((await a.listLeases()).leases.length > 1) await cluster.advance(50);
  }));

test('a barrier waits for all parties to enter, and for all to leave', () =>
  withTestCluster({ seed: 7 }, async (cluster) => {
    const happened: string[] = [];
    const parties = await clients(cluster, 3);
    const take = async (client: Client, at: number): Promise<void> => {
      await cluster.advance(at * 1_000);
      happened.push('comes');
      const inside = await client.barrier('batch', { parties: 3 }).enter();
      happened.push('begins');
      await cluster.advance(at * 700);
      happened.push('ends');
      await inside.leave();
      happened.push('goes');
    };
    await Promise.all(parties.map(take));
    expect(happened).toHaveLength(12);
    expect(happened.lastIndexOf('comes')).toBeLessThan(happened.indexOf('begins'));
    expect(happened.lastIndexOf('ends')).toBeLessThan(happened.indexOf('goes'));
    expect(await parties[0]?.group('batch').members()).toEqual([]);
  }));

test('leaving a barrier can be repeated, also after an abort and after not waiting', () =>
  withTestCluster({}, async (cluster) => {
    const parties = (await clients(cluster, 2)) as [Client, Client];
    const entering = parties.map((client, at) =>
      client.barrier('pair', { parties: 2 }).enter({ id: `party-${at}` }),
    );
    const [first, second] = (await Promise.all(entering)) as [Entered, Entered];
    const stop = new AbortController();
    const aborted = first.leave({ signal: stop.signal });
    while ((await parties[0].group('pair').members()).length > 1) await cluster.advance(10);
    stop.abort(new Error('enough'));
    await expect(aborted).rejects.toThrow('enough');
    let isOut = false;
    const again = first.leave().then(() => {
      isOut = true;
    });
    await cluster.advance(1_000);
    expect(isOut).toBe(false);
    await second[Symbol.asyncDispose]();
    await Promise.all([again, first.leave(), second.leave()]);
    // A new member joins with the id of a party that has left. A repeated `leave()` must not wait
    // for that member.
    await parties[0].group('pair').join({ id: 'party-0' });
    await Promise.all([first.leave(), second.leave()]);
  }));

test('a party never enters a barrier alone when another times out concurrently', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = (await clients(cluster, 2)) as [Client, Client];
    const outcomes = new Set<string>();
    for (let afterMs = 60; afterMs < 130; afterMs += 1) {
      const enter = async (client: Client, timeoutMs: number): Promise<string> => {
        const barrier = client.barrier(`pair-${afterMs}`, { parties: 2 });
        const entering = barrier.enter({ timeoutMs });
        return entering.then(
          async (inside) => {
            await inside.leave();
            return 'in';
          },
          (error: unknown) => {
            expect(error).toMatchObject({ code: 'TIMEOUT', class: 'rejected' });
            return 'out';
          },
        );
      };
      const first = enter(a, 100);
      await cluster.advance(afterMs);
      outcomes.add((await Promise.all([first, enter(b, 400)])).join());
    }
    expect([...outcomes].sort()).toEqual(['in,in', 'out,out']);
  }));

test('a party that times out or dies does not count toward a barrier', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b, c] = (await clients(cluster, 3)) as [Client, Client, Client];
    const pair = { parties: 2 };
    await expect(a.barrier('pair', pair).enter({ timeoutMs: 500 })).rejects.toMatchObject({
      code: 'TIMEOUT',
    });
    await expect(a.barrier('pair', pair).enter({ timeoutMs: 0 })).rejects.toMatchObject({
      code: 'TIMEOUT',
    });
    const dying = b.barrier('pair', pair).enter({ ttlMs: TTL_MS });
    dying.catch(() => undefined);
    const countOf = async (): Promise<number> => (await c.group('pair').members()).length;
    while ((await countOf()) === 0) await cluster.advance(50);
    cluster.stop(b);
    while ((await countOf()) > 0) await cluster.advance(500);
    const entered = [a, c].map((client) => client.barrier('pair', pair).enter());
    const both = await Promise.all(entered);
    await Promise.all(both.map((inside) => inside.leave()));
  }));
