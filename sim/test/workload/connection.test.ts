import type { DialHandlers, Wire } from '@raftd/client';
import type { ClientRequest, ErrorBody, Reply } from '@raftd/protocol';
import type { ClientConnection } from '@raftd/server';
import { describe, expect, it } from 'vitest';
import type { NodeListener } from '../../src/harnesses/storm/net/connection-ends.js';
import { planStorm } from '../../src/harnesses/storm/planner/plan-storm.js';
import { ClientLink } from '../../src/harnesses/storm/net/client-link.js';
import { EventQueue } from '../../src/kernel/event-queue.js';
import { ProcessClock } from '../../src/kernel/clock.js';
import { SimProcess } from '../../src/kernel/process.js';

const ADDRESS = 'n1:7400';

/** One client, one node that answers every request with `unwatched`, and the cable between. */
class Pair {
  readonly eventQueue = new EventQueue();
  readonly client = this.#process('c1');
  readonly node = this.#process('n1');
  readonly cable: ClientLink;
  readonly replied: number[] = [];
  readonly requested: number[] = [];
  hello: object | undefined;
  closed: ErrorBody | undefined;
  serverClosed = 0;
  welcomes = 0;
  server: ClientConnection | undefined;
  #listens = true;
  #onDown: (() => void) | undefined;

  constructor(seed = 1, encoded = false) {
    const { eventQueue } = this;
    const drawn = planStorm(seed, { faults: [], clientCount: 1 });
    const profile = { ...drawn.profile, latencyMs: [1, 20] as const, encoded };
    this.cable = new ClientLink({
      client: 'c1',
      address: ADDRESS,
      plan: { ...drawn, profile },
      eventQueue,
      listeners: { listenerAt: () => (this.#listens ? this.#listener : undefined) },
    });
    this.client.start(() => undefined);
    this.node.start(() => undefined);
  }

  dial(): Wire {
    const handlers: DialHandlers = {
      onWelcome: () => {
        this.welcomes += 1;
      },
      onReplies: (replies) => {
        for (const { requestId } of replies) this.replied.push(requestId);
      },
      onEvents: () => undefined,
      onWatchEnded: () => undefined,
      onClose: (error) => {
        this.closed = error;
      },
    };
    return this.cable.dial({ address: ADDRESS, hello: HELLO, handlers }, this.client);
  }

  /** Connected, with the welcome read. */
  connect(): Wire {
    const wire = this.dial();
    this.advance(500);
    expect(this.welcomes).toBe(1);
    return wire;
  }

  advance(ms: number): void {
    const endMs = this.eventQueue.nowMs + ms;
    while (this.eventQueue.step(endMs));
    this.eventQueue.clock.moveTo(endMs);
  }

  crashNode(): void {
    this.node.kill();
    this.#listens = false;
    this.#onDown?.();
  }

  readonly #listener: NodeListener = {
    node: 'n1' as NodeListener['node'],
    process: this.node,
    accept: (connection) => {
      this.server = connection;
      return {
        onHello: (hello) => {
          this.hello = hello;
          connection.send(WELCOME);
        },
        onRequests: (requests) => this.#answer(connection, requests),
        onRefused: ([first]) => {
          throw new Error(`request ${first?.requestId} is invalid`);
        },
        onClose: () => {
          this.serverClosed += 1;
        },
      };
    },
    onDown: (callback) => {
      this.#onDown = callback;
      return () => undefined;
    },
  };

  #answer(connection: ClientConnection, requests: readonly ClientRequest[]): void {
    const replies = requests.map(({ requestId }): Reply => {
      this.requested.push(requestId);
      return { requestId, body: { type: 'unwatched' } };
    });
    connection.send({ type: 'replies', replies });
  }

  #process(name: string): SimProcess {
    const options = { rate: 1, bootOffsetMs: 0, wallOffsetMs: 0 };
    return new SimProcess(name, this.eventQueue, new ProcessClock(this.eventQueue.clock, options));
  }
}

const HELLO = { type: 'client-hello', clusterId: undefined } as const;

const WELCOME = {
  type: 'welcome',
  clusterId: 'cluster',
  nodeId: 'n1' as NodeListener['node'],
  leader: undefined,
  members: [],
  clusterTimeMs: 0,
  featureLevel: 1,
} as const;

function unwatch(requestId: number): ClientRequest {
  return { type: 'unwatch', requestId, watchId: requestId };
}

function sendMany(wire: Wire, from: number, to: number): readonly number[] {
  const ids = Array.from({ length: to - from }, (_, at) => from + at);
  for (const id of ids) wire.send([unwatch(id)]);
  return ids;
}

describe('a connection of a client', () => {
  it.each([false, true])('keeps the order of both ways, encoded: %s', (encoded) => {
    const pair = new Pair(1, encoded);
    const ids = sendMany(pair.connect(), 1, 200);
    pair.advance(1_000);
    expect(pair.requested).toEqual(ids);
    expect(pair.replied).toEqual(ids);
    expect(pair.hello === HELLO).toBe(!encoded);
  });

  it('is refused where nobody listens', () => {
    const pair = new Pair();
    pair.crashNode();
    pair.dial();
    pair.advance(500);
    expect(pair.closed).toMatchObject({
      code: 'UNAVAILABLE',
      details: { reason: 'ECONNREFUSED' },
    });
  });

  it('stays up while it is cut, and holds what was sent', () => {
    const pair = new Pair();
    const wire = pair.connect();
    pair.cable.cut();
    sendMany(wire, 1, 20);
    pair.advance(15_000);
    expect(pair.requested).toEqual([]);
    expect(pair.closed).toBeUndefined();
    expect(pair.serverClosed).toBe(0);
  });

  it('delivers all that was held, in order, or breaks for both sides, once it is mended', () => {
    const ends = new Set<string>();
    for (let seed = 1; seed <= 20; seed += 1) {
      const pair = new Pair(seed);
      const wire = pair.connect();
      const ids = sendMany(wire, 1, 10);
      pair.advance(8);
      pair.cable.cut();
      const later = sendMany(wire, 10, 20);
      pair.advance(3_000);
      pair.cable.repair();
      const last = sendMany(wire, 20, 30);
      pair.advance(3_000);
      const all = [...ids, ...later, ...last];
      const isWhole = pair.closed === undefined;
      ends.add(isWhole ? 'delivered' : 'reset');
      expect(pair.serverClosed).toBe(isWhole ? 0 : 1);
      expect(pair.requested).toEqual(isWhole ? all : all.slice(0, pair.requested.length));
      expect(pair.replied).toEqual(all.slice(0, pair.replied.length));
    }
    expect([...ends].toSorted((one, other) => (one < other ? -1 : 1))).toEqual([
      'delivered',
      'reset',
    ]);
  });

  it('always delivers after faults have ended', () => {
    for (let seed = 1; seed <= 10; seed += 1) {
      const pair = new Pair(seed);
      const wire = pair.connect();
      pair.cable.stopFaults();
      pair.cable.cut();
      const ids = sendMany(wire, 1, 10);
      pair.advance(3_000);
      pair.cable.repair();
      pair.advance(3_000);
      expect(pair.replied).toEqual(ids);
    }
  });

  it('ends by missed pings when the cut lasts', () => {
    const pair = new Pair();
    pair.connect();
    pair.cable.cut();
    pair.advance(31_000);
    expect(pair.closed?.details).toMatchObject({ reason: 'ETIMEDOUT' });
    expect(pair.serverClosed).toBe(1);
  });

  it('delivers what a node sent before it crashed, then closes', () => {
    const pair = new Pair();
    const wire = pair.connect();
    const ids = sendMany(wire, 1, 50);
    pair.advance(25);
    const { length } = pair.requested;
    expect(length).toBeGreaterThan(0);
    pair.crashNode();
    pair.advance(6_000);
    expect(pair.replied).toEqual(ids.slice(0, length));
    expect(pair.closed?.code).toBe('UNAVAILABLE');
    expect(pair.serverClosed).toBe(0);
  });

  it('loses the replies on their way when it is reset', () => {
    const pair = new Pair();
    const wire = pair.connect();
    sendMany(wire, 1, 50);
    pair.advance(25);
    const { length } = pair.replied;
    pair.cable.reset();
    pair.advance(1_000);
    expect(pair.replied).toHaveLength(length);
    expect(pair.closed?.details).toMatchObject({ reason: 'ECONNRESET' });
    expect(pair.serverClosed).toBe(1);
  });

  it('keeps everything for a frozen client, and counts what waits for it', () => {
    const pair = new Pair();
    pair.connect();
    pair.client.freeze();
    const reply: Reply = { requestId: 7, body: { type: 'unwatched' } };
    for (let frame = 0; frame < 5_000; frame += 1) {
      pair.server?.send({ type: 'replies', replies: [reply] });
    }
    pair.advance(1_000);
    expect(pair.replied).toEqual([]);
    expect(pair.server?.bufferedBytes()).toBeGreaterThan(100_000);
    pair.client.thaw({ timersFirst: true });
    expect(pair.replied).toHaveLength(5_000);
    expect(pair.server?.bufferedBytes()).toBe(0);
  });

  it('tells the node of a client that died, sooner or later', () => {
    for (let seed = 1; seed <= 10; seed += 1) {
      const pair = new Pair(seed);
      const wire = pair.connect();
      pair.client.kill();
      pair.cable.onClientKilled();
      wire.send([unwatch(1)]);
      pair.advance(31_000);
      expect(pair.serverClosed).toBe(1);
      expect(pair.requested).toEqual([]);
      expect(pair.closed).toBeUndefined();
    }
  });

  it('says goodbye before it is closed by the node', () => {
    const pair = new Pair();
    pair.connect();
    const error = { code: 'SHUTTING_DOWN', message: 'bye', details: {} } as const;
    pair.server?.close(error);
    pair.advance(1_500);
    expect(pair.closed).toEqual(error);
    expect(pair.serverClosed).toBe(1);
  });

  it('ends on both sides when the client closes it', () => {
    const pair = new Pair();
    const wire = pair.connect();
    wire.send([unwatch(1)]);
    wire.close();
    pair.advance(500);
    expect(pair.requested).toEqual([1]);
    expect(pair.replied).toEqual([]);
    expect(pair.closed?.code).toBe('CLIENT_CLOSED');
    expect(pair.serverClosed).toBe(1);
  });
});
