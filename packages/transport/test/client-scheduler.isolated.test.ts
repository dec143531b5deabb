import { beforeEach, describe, expect, test } from 'vitest';
import { ClientInbox } from '../src/clients/client-inbox.js';
import { ClientScheduler } from '../src/clients/client-scheduler.js';
import { UnfinishedFrames } from '../src/sockets/unfinished-frames.js';
import { dialNode, n1, startNode } from './support.js';

const TURN_MS = 10;

describe('clients whose frames are slow to process', () => {
  let nowMs: number;
  let deferred: (() => void)[];
  let taken: string[];
  let scheduler: ClientScheduler;
  let unfinished: UnfinishedFrames;

  beforeEach(() => {
    nowMs = 0;
    deferred = [];
    taken = [];
    const timers = {
      after: () => () => undefined,
      defer: (callback: () => void) => void deferred.push(callback),
    };
    scheduler = new ClientScheduler(TURN_MS, { monotonicMs: () => nowMs }, timers);
    unfinished = new UnfinishedFrames(100);
  });

  /** A client whose frames each take `costMs` to process. */
  function client(name: string, costMs: number) {
    const source = {
      isEnding: false,
      isPaused: false,
      pause: () => {
        source.isPaused = true;
      },
      resume: () => {
        source.isPaused = false;
      },
      refuse: () => {
        source.isEnding = true;
      },
    };
    const take = ([frame]: Uint8Array): undefined => {
      nowMs += costMs;
      taken.push(`${name}${frame}`);
    };
    const inbox = new ClientInbox({ source, scheduler, unfinished, take });
    const send = (...frames: readonly number[]): void => {
      for (const frame of frames) inbox.add(Uint8Array.of(frame));
    };
    return { source, inbox, send };
  }

  function turn(): readonly string[] {
    taken = [];
    for (const callback of deferred.splice(0)) callback();
    return taken;
  }

  test('are served round-robin, each in order', () => {
    client('a', 20).send(1, 2, 3);
    client('b', 20).send(1, 2);
    client('c', 1).send(1);
    expect(taken).toEqual(['a1']);
    expect([turn(), turn(), turn(), turn(), turn()]).toEqual([
      ['a2'],
      ['b1'],
      ['c1', 'a3'],
      ['b2'],
      [],
    ]);
  });

  test('are paused until their queue is empty', () => {
    const { source, send } = client('a', 20);
    send(1);
    expect(source.isPaused).toBe(false);
    send(2, 3);
    expect(source.isPaused).toBe(true);
    turn();
    expect(source.isPaused).toBe(true);
    turn();
    expect(source.isPaused).toBe(false);
  });

  test('have their remaining input discarded once they are rejected', () => {
    const { source, send } = client('a', 20);
    send(1, 2, 3);
    source.refuse();
    expect(turn()).toEqual([]);
    expect(source.isPaused).toBe(false);
  });

  test('use bounded memory for queued frames', () => {
    const { source, inbox } = client('a', 20);
    inbox.add(new Uint8Array(90));
    inbox.add(new Uint8Array(90));
    expect(source.isEnding).toBe(false);
    inbox.add(new Uint8Array(90));
    expect(source.isEnding).toBe(true);
    turn();
    const other = client('b', 20);
    other.inbox.add(new Uint8Array(90));
    other.inbox.add(new Uint8Array(90));
    expect(other.source.isEnding).toBe(false);
  });
});

test('a frame of many requests is processed in parts and in order', async () => {
  const node = await startNode(n1);
  const client = dialNode(node.address);
  await client.welcomes.next();
  const requests = Array.from({ length: 1_000 }, (_, requestId) => {
    return { type: 'status', requestId } as const;
  });
  client.dial.send(requests);
  const came: number[] = [];
  while (came.length < requests.length) {
    const part = await node.client.requests.next();
    expect(part.length).toBeLessThanOrEqual(100);
    came.push(...part.map(({ requestId }) => requestId));
  }
  expect(came).toEqual(requests.map(({ requestId }) => requestId));
});

test('the frames of a client stay in order, however few are processed per turn', async () => {
  let nowMs = 0;
  const clock = {
    monotonicMs: () => {
      nowMs += 2 * TURN_MS;
      return nowMs;
    },
  };
  const node = await startNode(n1, { clock });
  const client = dialNode(node.address);
  await client.welcomes.next();
  const sent = Array.from({ length: 500 }, (_, at) => at + 1);
  for (const requestId of sent) client.dial.send([{ type: 'status', requestId }]);
  const came: number[] = [];
  while (came.length < sent.length) {
    const requests = await node.client.requests.next();
    came.push(...requests.map(({ requestId }) => requestId));
  }
  expect(came).toEqual(sent);
  client.dial.send([{ type: 'status', requestId: 501 }]);
  expect(await node.client.requests.next()).toMatchObject([{ requestId: 501 }]);
});
