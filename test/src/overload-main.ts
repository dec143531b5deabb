import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

import type { ByteString, ClientHello } from '@raftd/protocol';

import { dialerOf, RawClient } from './raw-client.js';

// Overloads a test cluster. Sends its counts to the parent, and keeps its connections until killed.

interface Task {
  readonly kind: keyof typeof LOADS;
  readonly leader: string;
  readonly follower: string;
  readonly ca: string;
  readonly token: string;
  readonly seconds: number;
  readonly connections: number;
}

type Counts = Record<string, number>;

const LOADS = { writes, idle, watchers, logins };
const task = JSON.parse(process.argv[2] ?? '') as Task;
const tls = dialerOf({ ca: task.ca });
const counts: Counts = {};
const KEY = 'noisy/key' as ByteString;
const BATCH = 100;

function count(name: string, more = 1): void {
  counts[name] = (counts[name] ?? 0) + more;
}

async function inParallel(
  loops: number,
  isOpen: () => boolean,
  step: (loop: number) => Promise<unknown>,
): Promise<void> {
  await Promise.all(
    Array.from({ length: loops }, async (_, loop) => {
      while (isOpen()) await step(loop);
    }),
  );
}

function during(seconds: number): () => boolean {
  const endMs = performance.now() + seconds * 1_000;
  return () => performance.now() < endMs;
}

/** Connects to the leader, and to a follower once the leader's limit for one user is reached. */
async function open(total: number): Promise<RawClient[]> {
  const clients: RawClient[] = [];
  let [address, missing] = [task.leader, total];
  await inParallel(
    32,
    () => missing > 0,
    async () => {
      missing -= 1;
      const client = new RawClient(address, tls, { credentials: { token: task.token } });
      const refusal = await client.refusal;
      if (refusal?.details['field'] === 'connectionsPerUser') address = task.follower;
      if (refusal === undefined) clients.push(client);
      else missing += 1;
    },
  );
  return clients;
}

async function put(client: RawClient, puts: number, bytes: number): Promise<void> {
  const command = {
    type: 'put',
    key: KEY,
    value: new Uint8Array(bytes),
    lease: undefined,
    guards: [],
  } as const;
  for (const body of await client.send(
    ...Array.from({ length: puts }, () => client.command(command)),
  )) {
    count(body.type === 'error' ? body.error.code : 'answered');
  }
}

/** Measures the capacity, then offers three times as much, whether or not it is answered. */
async function writes(): Promise<void> {
  const clients = await open(8);
  const pick = (turn: number): RawClient => clients[turn % clients.length] as RawClient;
  await inParallel(16, during(2), (loop) => put(pick(loop), BATCH, 256));
  counts['answered'] = 0;
  await inParallel(16, during(2), (loop) => put(pick(loop), BATCH, 256));
  const capacity = counts['answered'] / 2;
  Object.assign(counts, { capacityPerSecond: capacity, answered: 0 });
  const [startMs, isOpen] = [performance.now(), during(task.seconds)];
  for (let batch = 0; isOpen(); batch += 1) {
    const waitMs = startMs + (1_000 * batch * BATCH) / (3 * capacity) - performance.now();
    if (waitMs > 1 || batch % 50 === 0) await sleep(Math.max(0, waitMs));
    count('offered', BATCH);
    if (pick(batch).wire.bufferedBytes() > 2 ** 20) count('blockedByTcp', BATCH);
    else void put(pick(batch), BATCH, 256);
  }
}

async function idle(): Promise<void> {
  const clients = await open(task.connections);
  await sleep(task.seconds * 1_000);
  count('open', clients.filter(({ closedBy }) => closedBy === undefined).length);
}

/** Each watcher stops reading but keeps sending, so that only the buffer limits can end it. */
async function watchers(): Promise<void> {
  const [writer, ...stalled] = await open(task.connections / 10 + 1);
  const target = { type: 'range', start: KEY, end: `${KEY}z` as ByteString } as const;
  for (const client of stalled) {
    const [reply] = await client.send({
      type: 'watch',
      watchId: 1,
      target,
      fromRevision: undefined,
    });
    count(reply?.type ?? 'nothing');
    client.wire.setPaused(true);
    setInterval(() => client.wire.send([]), 5_000);
  }
  await inParallel(1, during(task.seconds), () => put(writer as RawClient, 1, 16_384));
}

async function logins(): Promise<void> {
  await inParallel(64, during(task.seconds), async (loop) => {
    const user = loop % 2 === 0 ? 'quiet' : randomUUID();
    const hello: Partial<ClientHello> = { credentials: { user, password: randomUUID() } };
    using client = new RawClient(task.leader, tls, hello);
    count((await client.refusal)?.code ?? 'accepted');
  });
}

process.on('disconnect', () => process.exit());
await LOADS[task.kind]();
process.send?.(counts);
