import { encodePeerFrame, type LogPosition, type PeerFrame } from '@raftd/protocol';
import { expect, test } from 'vitest';
import type { PeerNetwork, SnapshotResult, SnapshotStream } from '../src/index.js';
import { heartbeat } from './messages.js';
import {
  Arrivals,
  closed,
  connected,
  n1,
  n2,
  type Node,
  PeerSide,
  rawSocket,
  startNetwork,
  startNode,
} from './support.js';

const PART_BYTES = 64 * 1024;
const WINDOW_PARTS = 16;
const position = { index: 9, term: 3 } as LogPosition;

interface Part {
  readonly part: number;
  readonly bytes: Uint8Array;
  readonly taken: () => void;
}

interface Fetched {
  readonly parts: Arrivals<Part>;
  readonly ends: Arrivals<SnapshotResult>;
  readonly cancel: () => void;
}

async function dialled(): Promise<{ node: Node; self: PeerSide; network: PeerNetwork }> {
  const node = await startNode(n2);
  const self = new PeerSide(n1);
  const network = startNetwork(self, n2, node.address);
  await connected(network, self);
  return { node, self, network };
}

function fetch(network: PeerNetwork, address: string, fromPart = 0): Fetched {
  const parts = new Arrivals<Part>();
  const ends = new Arrivals<SnapshotResult>();
  const { cancel } = network.fetchSnapshot({
    from: { id: n2, address },
    position,
    fromPart,
    onPart: (part, bytes, taken) => parts.push({ part, bytes, taken }),
    onEnd: ends.push,
  });
  return { parts, ends, cancel };
}

/** A snapshot part filled with its own part number. */
function bytesOf(part: number, bytes = PART_BYTES): Uint8Array {
  return new Uint8Array(bytes).fill(part);
}

/**
 * Streams snapshot parts. Returns a function that reports how many have been passed to `stream`.
 */
function serve(stream: SnapshotStream, fromPart: number, count: number): () => number {
  let read = 0;
  const next = (part: number): void => {
    if (part === count) return stream.end(count, 77);
    read += 1;
    stream.send(part, bytesOf(part), () => next(part + 1));
  };
  next(fromPart);
  return () => read;
}

test('a snapshot arrives part by part, and is complete once all parts are taken', async () => {
  const { node, network } = await dialled();
  const fetched = fetch(network, node.address);
  const { from, request, stream } = await node.peer.requests.next();
  expect({ from, request }).toEqual({
    from: n1,
    request: { type: 'snapshot-request', position, fromPart: 0 },
  });
  const ended = new Promise<void>((resolve) => stream.onClosed(resolve));
  serve(stream, 0, 40);
  for (let part = 0; part < 40; part += 1) {
    const arrived = await fetched.parts.next();
    expect(arrived.part).toBe(part);
    expect(Buffer.compare(arrived.bytes, bytesOf(part))).toBe(0);
    if (part < 39) arrived.taken();
  }
  // The sender has finished and closed the file, but the download must not end until the receiver
  // has written the last part.
  await ended;
  expect(fetched.ends.all).toEqual([]);
  fetched.parts.all.at(-1)?.taken();
  expect(await fetched.ends.next()).toEqual({ type: 'complete', parts: 40, checksum: 77 });
});

test('at most a window of parts is read ahead, and heartbeats are not blocked', async () => {
  const { node, network } = await dialled();
  const fetched = fetch(network, node.address);
  const read = serve((await node.peer.requests.next()).stream, 0, 100);
  const arrived: Part[] = [];
  while (arrived.length < WINDOW_PARTS) arrived.push(await fetched.parts.next());
  for (let round = 1; round <= 10; round += 1) {
    network.send(heartbeat(round));
    await node.peer.messages.next();
  }
  expect(read()).toBe(WINDOW_PARTS);
  arrived[0]?.taken();
  expect((await fetched.parts.next()).part).toBe(WINDOW_PARTS);
  expect(read()).toBe(WINDOW_PARTS + 1);
});

test('a part larger than the window is sent alone', async () => {
  const { node, network } = await dialled();
  const fetched = fetch(network, node.address);
  const { stream } = await node.peer.requests.next();
  stream.send(0, bytesOf(0, 3_000_000), () => stream.end(1, 5));
  const part = await fetched.parts.next();
  expect(part.bytes).toHaveLength(3_000_000);
  part.taken();
  expect(await fetched.ends.next()).toEqual({ type: 'complete', parts: 1, checksum: 5 });
});

test('after a broken connection the fetch resumes at the next missing part', async () => {
  const { node, network } = await dialled();
  const broken = fetch(network, node.address);
  serve((await node.peer.requests.next()).stream, 0, 100);
  (await broken.parts.next()).taken();
  await closed(node.listener);
  expect(await broken.ends.next()).toMatchObject({
    type: 'failed',
    error: { code: 'SHUTTING_DOWN' },
  });

  const again = await startNode(n2, { port: node.port });
  const fetched = fetch(network, again.address, 1);
  const { request, stream } = await again.peer.requests.next();
  expect(request.fromPart).toBe(1);
  serve(stream, 1, 2);
  const part = await fetched.parts.next();
  expect(part.part).toBe(1);
  part.taken();
  expect(await fetched.ends.next()).toEqual({ type: 'complete', parts: 2, checksum: 77 });
});

test('a fetch that already has all parts completes', async () => {
  const { node, network } = await dialled();
  const fetched = fetch(network, node.address, 3);
  serve((await node.peer.requests.next()).stream, 3, 3);
  expect(await fetched.ends.next()).toEqual({ type: 'complete', parts: 3, checksum: 77 });
});

test("the sender's error reaches the fetching node", async () => {
  const { node, self, network } = await dialled();
  const fetched = fetch(network, node.address);
  const { stream } = await node.peer.requests.next();
  stream.fail({ code: 'SNAPSHOT_GONE', message: 'there is a later one', details: { index: 12 } });
  expect(await fetched.ends.next()).toMatchObject({
    type: 'failed',
    error: { code: 'SNAPSHOT_GONE', details: { index: 12 } },
  });
  // The peer accepted the handshake, so the error is not reported as a refused connection.
  expect(self.refusals.all).toEqual([]);
});

test('a fetch that is cancelled ends at the other side, and reports nothing more', async () => {
  const { node, network } = await dialled();
  const fetched = fetch(network, node.address);
  const { stream } = await node.peer.requests.next();
  const read = serve(stream, 0, 100);
  await fetched.parts.next();
  fetched.cancel();
  await new Promise<void>((resolve) => stream.onClosed(resolve));
  const before = read();
  stream.send(before, bytesOf(before), () => expect.unreachable('nobody is there'));
  await closed(network);
  expect(read()).toBe(before);
  expect(fetched.ends.all).toEqual([]);
});

test('closing the network cancels its fetches', async () => {
  const { node, network } = await dialled();
  const fetched = fetch(network, node.address);
  const { stream } = await node.peer.requests.next();
  const ended = new Promise<void>((resolve) => stream.onClosed(resolve));
  await closed(network);
  await ended;
  expect(fetched.ends.all).toEqual([]);
});

test('a part out of order, and an end before the last part, fail the fetch', async () => {
  const { node, network } = await dialled();
  const faults: ((stream: SnapshotStream) => void)[] = [
    (stream) => stream.send(1, bytesOf(1), () => undefined),
    (stream) => stream.end(4, 77),
  ];
  for (const fault of faults) {
    const fetched = fetch(network, node.address);
    fault((await node.peer.requests.next()).stream);
    expect(await fetched.ends.next()).toMatchObject({
      type: 'failed',
      error: { code: 'MALFORMED_FRAME', message: expect.stringMatching(/waiting for part 0/) },
    });
  }
});

test('a part above the frame limit is reported as the cause of the failed fetch', async () => {
  const { node, network } = await dialled();
  const fetched = fetch(network, node.address);
  const { stream } = await node.peer.requests.next();
  stream.send(0, bytesOf(0, 5_000_000), () => undefined);
  expect(await fetched.ends.next()).toMatchObject({ error: { code: 'FRAME_TOO_LARGE' } });
});

test('an invalid address fails the fetch', async () => {
  const { network } = await dialled();
  const fetched = fetch(network, 'no address');
  expect(fetched.ends.all).toEqual([]);
  expect(await fetched.ends.next()).toMatchObject({ error: { code: 'INVALID_ARGUMENT' } });
});

const taken = { type: 'snapshot-taken', parts: 1 } as const;
const request = { type: 'snapshot-request', position, fromPart: 0 } as const;
const FAULTS: readonly (readonly [string, 'control' | 'snapshot', readonly PeerFrame[]])[] = [
  ['a snapshot request beside other traffic', 'control', [request]],
  ['a second request', 'snapshot', [request, request]],
  ['an acknowledgement of unsent parts', 'snapshot', [request, taken]],
  ['an acknowledgement without a request', 'snapshot', [taken]],
  ['a part from the fetching side', 'snapshot', [{ type: 'snapshot-end', parts: 0, checksum: 0 }]],
];

for (const [what, lane, frames] of FAULTS) {
  test(`${what} closes the connection`, async () => {
    const node = await startNode(n2);
    const raw = await rawSocket(node.address, '/peer');
    raw.socket.send(encodePeerFrame(new PeerSide(n1).hello(n2, lane)));
    for (const frame of frames) raw.socket.send(encodePeerFrame(frame));
    expect(await raw.end).toMatchObject({
      code: 1002,
      reason: expect.stringMatching(/^MALFORMED_FRAME/),
    });
  });
}

test('a sender that ignores the window is disconnected', async () => {
  const { node, network } = await dialled();
  const fetched = fetch(network, node.address);
  const { stream } = await node.peer.requests.next();
  const parts = 40 * WINDOW_PARTS;
  for (let part = 0; part < parts; part += 1) stream.send(part, bytesOf(part), () => undefined);
  const failed = { type: 'failed', error: { code: 'MALFORMED_FRAME' } };
  expect(await fetched.ends.next()).toMatchObject(failed);
  expect(fetched.parts.all.length).toBeLessThanOrEqual(16 * WINDOW_PARTS);
});
