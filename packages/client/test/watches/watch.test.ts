import type { ByteString, ChangeEvent, Revision } from '@raftd/protocol';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { RESUMING_MAX } from '../../src/watches/resume-queue.js';
import type { Subscription } from '../../src/watches/subscription.js';
import type { WatchEvent } from '../../src/watches/watch.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

captureWarnings('RAFTD_UNHANDLED_ERROR');

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
});

async function put(key: string): Promise<void> {
  const putting = watchOutcome(client.put(key, 'v'));
  await world.advance(1_000);
  valueOf(putting);
}

async function read(watch: Subscription<WatchEvent>, count: number): Promise<string[]> {
  const seen: string[] = [];
  for (let number = 0; number < count; number += 1) {
    const next = watchOutcome(watch.next());
    await world.advance(50);
    const event = valueOf(next).value;
    if (event === undefined) break;
    const key = event.type === 'put' ? event.record.keyText : event.keyText;
    seen.push(`${event.revision} ${event.type} ${key}`);
  }
  return seen;
}

/** Rejects new watches, as a node at its watch limit does. */
function refuseWatches(): { count: number } {
  const refused = { count: 0 };
  for (const node of cluster.nodes) {
    node.script = (request, usual) => {
      if (request.type !== 'watch') return usual();
      refused.count += 1;
      const error = { code: 'TOO_MANY_WATCHES', message: 'full', details: {} } as const;
      return { type: 'error', error };
    };
  }
  return refused;
}

const putEvent = (key: string, revision: number): ChangeEvent => ({
  type: 'put',
  record: {
    key: key as ByteString,
    value: new Uint8Array(),
    createRevision: revision as Revision,
    modRevision: revision as Revision,
    version: 1,
    lease: undefined,
  },
});

describe('a watch', () => {
  it('yields every later change in its range', async () => {
    await put('a/0');
    const watch = client.watch({ prefix: 'a/' });
    await world.advance(5);
    await put('a/1');
    await put('b/1');
    await put('a/2');
    expect(await read(watch, 2)).toEqual(['2 put a/1', '4 put a/2']);
  });

  it('reports its start revision once, across reconnects', async () => {
    await put('a');
    const opened: number[] = [];
    const watch = client.watch({ prefix: '' }, { onOpened: (from) => opened.push(from) });
    await world.advance(5);
    expect(opened).toEqual([2]);
    cluster.elect(2);
    cluster.node(1).kill();
    await put('b');
    expect(await read(watch, 1)).toEqual(['2 put b']);
    expect(opened).toEqual([2]);
  });

  it('does not affect other replies if onOpened throws', async () => {
    const opening = client.watch(
      { prefix: '' },
      {
        onOpened: () => {
          throw new Error('the user has a mistake');
        },
      },
    );
    // The watch and this read are sent in one frame, so the read's reply arrives in the same frame
    // as the reply that makes `onOpened` throw.
    const reading = watchOutcome(client.get('a'));
    await world.advance(10);
    expect(valueOf(reading)).toBeUndefined();
    expect(world.logged).toContainEqual({ level: 'error', event: 'listener_failed' });
    await put('a');
    expect(await read(opening, 1)).toEqual(['1 put a']);
  });

  it('starts at the given revision', async () => {
    await put('a');
    await put('b');
    await put('a');
    const watch = client.watch({ key: 'a' }, { fromRevision: 1 });
    expect(await read(watch, 2)).toEqual(['1 put a', '3 put a']);
  });

  it('resumes a limited number at a time, and all of them after a node stays silent', async () => {
    const watches = Array.from({ length: 3 * RESUMING_MAX }, () => client.watch({ key: 'a' }));
    const events = watches.map((watch) => watchOutcome(watch.next()));
    await world.advance(5);
    let unanswered = 0;
    for (const node of cluster.nodes) {
      node.script = (request, usual) => {
        if (request.type !== 'watch') return usual();
        unanswered += 1;
        return undefined;
      };
    }
    cluster.elect(2);
    cluster.node(1).kill();
    await world.advance(500);
    expect(unanswered).toBe(RESUMING_MAX);
    for (const node of cluster.nodes) node.script = undefined;
    await world.advance(3_000);
    await put('a');
    for (const event of events) expect(valueOf(event).value).toMatchObject({ revision: 1 });
  });

  it('resumes at another node without gaps or duplicates', async () => {
    const watch = client.watch({ prefix: '' });
    await world.advance(5);
    await put('a');
    expect(await read(watch, 1)).toEqual(['1 put a']);
    cluster.elect(2);
    cluster.node(1).kill();
    await put('b');
    await put('c');
    expect(await read(watch, 2)).toEqual(['2 put b', '3 put c']);
  });

  it('resumes after the last delivered revision if a node ends it', async () => {
    const watch = client.watch({ prefix: '' });
    await world.advance(5);
    await put('a');
    const [connection] = cluster.node(1).connections;
    connection?.endWatches({ code: 'WATCH_INTERRUPTED', message: 'no leader', details: {} });
    await world.advance(500);
    // The watch moves away from the node that reported having no leader.
    expect(cluster.node(1).connections.every(({ watches }) => watches.size === 0)).toBe(true);
    await put('b');
    expect(await read(watch, 2)).toEqual(['1 put a', '2 put b']);
    const watches = cluster.received.flatMap(({ request }) =>
      request.type === 'watch' ? [request.fromRevision] : [],
    );
    expect(watches).toEqual([undefined, 2]);
  });

  it('backs off while resuming at a full node and misses nothing', async () => {
    const watch = client.watch({ prefix: '' });
    await world.advance(5);
    await put('a');
    expect(await read(watch, 1)).toEqual(['1 put a']);
    const refused = refuseWatches();
    cluster.node(1).dropConnections();
    await put('b');
    await world.advance(600_000);
    expect(refused.count).toBeGreaterThan(60);
    expect(refused.count).toBeLessThan(300);
    for (const node of cluster.nodes) node.script = undefined;
    await world.advance(10_000);
    expect(await read(watch, 1)).toEqual(['2 put b']);
  });

  it('fails within the call timeout if no node has capacity to open it', async () => {
    refuseWatches();
    const next = watchOutcome(client.watch({ prefix: '' }).next());
    await world.advance(5_000);
    expect(next.now.state).toBe('pending');
    await world.advance(20_000);
    expect(errorOf(next).code).toBe('TOO_MANY_WATCHES');
  });

  it('K-036, K-041: fails with COMPACTED instead of skipping revisions', async () => {
    const watch = client.watch({ prefix: '' });
    await world.advance(5);
    await put('a');
    await read(watch, 1);
    cluster.node(1).dropConnections();
    cluster.state.compactedBelow = 10;
    const next = watchOutcome(watch.next());
    await world.advance(1_000);
    expect(errorOf(next)).toMatchObject({ code: 'COMPACTED', details: { revision: 10 } });
    const after = watchOutcome(watch.next());
    await world.settle();
    expect(valueOf(after).done).toBe(true);
  });

  it('reassembles a revision that spans frames, and drops a partial one on disconnect', async () => {
    const watch = client.watch({ prefix: '' }, { fromRevision: 5 });
    await world.advance(5);
    const half = [{ revision: 5, events: [putEvent('a', 5)], more: true }];
    cluster.node(1).connections[0]?.sendEvents(1, half);
    await world.advance(5);
    const next = watchOutcome(watch.next());
    await world.advance(5);
    expect(next.now.state).toBe('pending');
    cluster.node(1).dropConnections();
    await world.advance(1_000);
    const whole = [
      { revision: 5, events: [putEvent('a', 5)], more: true },
      { revision: 5, events: [putEvent('b', 5)], more: false },
    ];
    const connections = cluster.nodes.flatMap((node) => node.connections);
    connections.find(({ watches }) => watches.size > 0)?.sendEvents(2, whole);
    await world.advance(5);
    expect(valueOf(next).value).toMatchObject({ revision: 5, last: false });
    expect(await read(watch, 1)).toEqual(['5 put b']);
  });

  it('K-038, K-043: ignores events below its start revision or from an earlier subscription', async () => {
    const watch = client.watch({ prefix: '' }, { fromRevision: 5 });
    await world.advance(5);
    const [connection] = cluster.node(1).connections;
    connection?.sendEvents(1, [{ revision: 4, events: [putEvent('old', 4)], more: false }]);
    connection?.sendEvents(99, [{ revision: 5, events: [putEvent('other', 5)], more: false }]);
    connection?.sendEvents(1, [{ revision: 6, events: [putEvent('new', 6)], more: false }]);
    expect(await read(watch, 1)).toEqual(['6 put new']);
  });

  it('pauses at the node while its reader is behind, and loses nothing', async () => {
    const watch = client.watch({ prefix: '' });
    await world.advance(5);
    const puts = Array.from({ length: 1_500 }, (_, n) => watchOutcome(client.put(`k${n}`, 'v')));
    await world.advance(100);
    expect(puts.every(({ now }) => now.state === 'resolved')).toBe(true);
    const unwatched = cluster.received.some(({ request }) => request.type === 'unwatch');
    expect(unwatched).toBe(true);
    const seen = await read(watch, 1_500);
    expect(seen.map((line) => Number.parseInt(line, 10))).toEqual(
      Array.from({ length: 1_500 }, (_, n) => n + 1),
    );
  });

  it('detects that an idle connection is dead', async () => {
    const watch = client.watch({ prefix: '' });
    await world.advance(5);
    cluster.node(1).freeze();
    cluster.elect(2);
    cluster.state.put('a');
    const next = watchOutcome(watch.next());
    await world.advance(10_000);
    expect(valueOf(next).value).toMatchObject({ revision: 1 });
  });

  it('moves to another node when a connection that only it uses goes silent', async () => {
    const first = client.watch({ prefix: '' });
    const second = client.watch({ prefix: '' });
    await world.advance(5);
    const [connection] = cluster.node(1).connections;
    const [one] = connection?.watches.keys() ?? [];
    connection?.endWatch(one ?? 0, { code: 'WATCH_INTERRUPTED', message: 'end', details: {} });
    await world.advance(500);
    cluster.node(1).freeze();
    cluster.elect(2);
    cluster.state.put('a');
    const shown = [watchOutcome(first.next()), watchOutcome(second.next())];
    await world.advance(10_000);
    for (const next of shown) expect(valueOf(next).value).toMatchObject({ revision: 1 });
  });

  it('ends when its signal aborts, its client closes or its reader stops iterating', async () => {
    const stop = new AbortController();
    const reason = new Error('enough');
    const aborted = client.watch({ key: 'a' }, { signal: stop.signal });
    const waiting = watchOutcome(aborted.next());
    stop.abort(reason);
    await world.settle();
    expect(waiting.now).toEqual({ state: 'rejected', error: reason });

    const left = client.watch({ key: 'a' });
    const pending = watchOutcome(left.next());
    const returned = watchOutcome(left.return());
    await world.advance(5);
    expect(valueOf(returned).done).toBe(true);
    expect(valueOf(pending).done).toBe(true);

    const open = client.watch({ key: 'a' });
    const last = watchOutcome(open.next());
    const closed = watchOutcome(client.close());
    await world.advance(50);
    valueOf(closed);
    expect(valueOf(last).done).toBe(true);
    expect(() => client.watch({ key: 'a' })).toThrow(/closed/);
  });

  it.each([0, -1, 1.5])('K-040: is refused with a start revision of %s', (fromRevision) => {
    expect(() => client.watch({ key: 'a' }, { fromRevision })).toThrow(/fromRevision/);
  });
});
