import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

const ELECTIONS = 40;
const PREFIXES = 30;
const PREFIX_BYTES = 4_000;
const OBSERVERS = 1_100;

test('all leaders are listed, even if their records span several replies', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const names = Array.from({ length: ELECTIONS }, (_, number) => `shard/${number + 10}`);
    await Promise.all(
      names.map((name) => client.election(name).campaign({ candidate: 'a', ttlMs: 3_600_000 })),
    );
    const prefixes = Array.from({ length: PREFIXES }, (_, number) => `${number}/`);
    await Promise.all(
      names.flatMap((name) =>
        prefixes.map((prefix) =>
          client.election(name).bind(`${name}/${prefix}`.padEnd(PREFIX_BYTES, 'x')),
        ),
      ),
    );
    const led = new Set<string>();
    for await (const { election, leader } of client.observeElections({ prefix: 'shard/' })) {
      if (leader !== undefined) led.add(election);
      if (led.size === ELECTIONS) break;
    }
    expect([...led].sort()).toEqual(names);
  }));

test('thousands of observers fit on one node, also after their previous node has died', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const joined = new Set<number>();
    const failures: unknown[] = [];
    const follow = async (number: number): Promise<void> => {
      for await (const members of client.group('workers').observe()) {
        if (members.length > 0) joined.add(number);
      }
    };
    const drain = async (views: AsyncIterable<unknown>): Promise<void> => {
      for await (const view of views) void view;
    };
    for (let number = 0; number < OBSERVERS; number += 1) {
      const observing = [
        follow(number),
        drain(client.group(`shard-${number}`).observe()),
        drain(client.observeElections({ prefix: `tenant-${number}/` })),
      ];
      for (const one of observing) one.catch((error: unknown) => failures.push(error));
    }
    await cluster.advance(1_000);
    cluster.stop(await cluster.leader());
    await cluster.advance(5_000);
    await client.group('workers').join();
    await cluster.advance(1_000);
    expect(failures).toEqual([]);
    expect(joined.size).toBe(OBSERVERS);
  }));
