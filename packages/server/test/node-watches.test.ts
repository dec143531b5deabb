import { type Revision, utf8ByteString, type WatchTarget } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { describe, expect, test } from 'vitest';
import { stamp } from './test-client.js';
import { TestCluster } from './test-cluster.js';

const EVERYTHING: WatchTarget = { type: 'range', start: utf8ByteString(''), end: undefined };

describe('a watch of a node', () => {
  test('sees writes made through any node, and can be resumed after a restart', () => {
    const time = new Scheduler(1_000);
    const cluster = new TestCluster(time, 3);
    const leader = cluster.start();
    const [follower] = cluster.others(leader);
    if (follower === undefined) throw new Error('no follower');
    const client = cluster.client(follower);
    const request = { type: 'watch', watchId: 7, target: EVERYTHING } as const;
    client.send({ ...request, fromRevision: undefined });
    for (let sequence = 1; sequence <= 3; sequence += 1) {
      cluster.client(leader).put('a', stamp(sequence));
    }
    time.advance(100);
    expect(client.revisions(7)).toEqual([1, 2, 3]);
    follower.server.stop(() => undefined);
    const restarted = cluster.startNode(follower.id, {}, follower.disk);
    time.advance(100);
    const resumed = cluster.client(restarted);
    resumed.send({ ...request, fromRevision: 2 as Revision });
    time.advance(10);
    expect(resumed.revisions(7)).toEqual([2, 3]);
  });

  test('ends and can be resumed once the node has had no leader for two election timeouts', () => {
    const time = new Scheduler(1_000);
    const cluster = new TestCluster(time, 3);
    const leader = cluster.start();
    const client = cluster.client(leader);
    const request = { type: 'watch', target: EVERYTHING, fromRevision: undefined } as const;
    client.send({ ...request, watchId: 7 });
    cluster.isolate(leader.id);
    time.advance(2_000);
    expect(client.watchEnd(7)?.code).toBe('WATCH_INTERRUPTED');
    const [refused] = client.send({ ...request, watchId: 8 });
    time.settle();
    expect(client.errorTo(refused ?? 0)?.code).toBe('WATCH_INTERRUPTED');
  });

  test('ends and can be resumed on a node whose messages do not reach the leader', () => {
    const time = new Scheduler(1_000);
    const cluster = new TestCluster(time, 3);
    const leader = cluster.start();
    const [mute] = cluster.others(leader);
    if (mute === undefined) throw new Error('no follower');
    const client = cluster.client(mute);
    const request = { type: 'watch', target: EVERYTHING, fromRevision: undefined } as const;
    client.send({ ...request, watchId: 7 });
    time.settle();
    cluster.mute(mute.id);
    // Write more entries than the leader may send without an acknowledgement, so that the muted
    // follower falls behind.
    for (let sequence = 1; sequence <= 300; sequence += 1) {
      cluster.client(leader).put('a', stamp(sequence));
      time.advance(10);
    }
    time.advance(2_000);
    expect(mute.server.status().leader?.id).toBe(leader.id);
    expect(client.watchEnd(7)?.code).toBe('WATCH_INTERRUPTED');
    const seen = client.revisions(7).length;
    const [refused] = client.send({ ...request, watchId: 8, fromRevision: (seen + 1) as Revision });
    time.settle();
    expect(client.errorTo(refused ?? 0)?.code).toBe('WATCH_INTERRUPTED');
  });
});
