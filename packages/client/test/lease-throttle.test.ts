import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Client } from '../src/client.js';
import { HeldLease } from '../src/leases/held-lease.js';
import { RESUMING_BUSY_MAX } from '../src/watches/resume-queue.js';
import { FakeCluster } from './harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from './harness/outcome.js';
import { World } from './harness/world.js';

const TTL = 10_000;

let world: World;
let cluster: FakeCluster;
let client: Client;
let names: number;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world, 1);
  client = await cluster.connect({ silenceMs: 60_000 });
  names = 0;
});

function campaigns(count: number, ttlMs = TTL) {
  return Array.from({ length: count }, () =>
    watchOutcome(client.election(`e${names++}`).campaign({ ttlMs })),
  );
}

/** Makes the node answer commands one after another, and take `leaseMs` for each lease. */
function limitCapacity(leaseMs: number): void {
  let busyUntilMs = 0;
  cluster.node(1).script = (request, usual, connection) => {
    if (request.type === 'watch') return { type: 'watching', revision: request.fromRevision };
    if (request.type !== 'command') return usual();
    const leases = request.logged.command.renewals?.length ?? 1;
    busyUntilMs = Math.max(busyUntilMs, world.nowMs) + leases * leaseMs;
    world.scheduler.after(busyUntilMs - world.nowMs, () =>
      connection.reply(request.requestId, usual()),
    );
    return undefined;
  };
}

/** Makes the client take `ms` to handle the renewal of each lease. */
function slowRenewals(ms: number): void {
  const { renewed } = HeldLease.prototype;
  const slow = vi.spyOn(HeldLease.prototype, 'renewed').mockImplementation(function (...given) {
    world.block(ms);
    return renewed.apply(this, given);
  });
  onTestFinished(() => slow.mockRestore());
}

const countWon = (all) => all.filter(({ now }) => now.state === 'resolved').length;

test('with more campaigns than the cluster can renew, the newcomers fail and no grant is lost', async () => {
  // The node can renew 250 leases in a quarter of the TTL.
  limitCapacity(10);
  const all = [];
  for (let second = 0; second < 20; second += 1) {
    all.push(...campaigns(50));
    await world.advance(1_000);
  }
  await world.advance(2 * TTL);
  const won = all.filter(({ now }) => now.state === 'resolved').map(valueOf);
  expect(won.filter(({ held }) => !held)).toHaveLength(0);
  expect(won.length).toBeGreaterThan(90);
  const errors = all.filter(({ now }) => now.state !== 'resolved').map(errorOf);
  expect(new Set(errors.map((error) => `${error.code} ${error.class} ${error.retryable}`))).toEqual(
    new Set(['OVERLOADED rejected true']),
  );
});

test.each([
  [100, 'pending'],
  [10, 'resolved'],
])('after its own event loop delayed %i renewals, a new campaign is %s', async (count, state) => {
  campaigns(count);
  await world.advance(2_000);
  world.block(2_000);
  await world.advance(100);
  const [newcomer] = campaigns(1);
  await world.advance(1_000);
  expect(newcomer.now.state).toBe(state);
  await world.advance(TTL / 3);
  expect(valueOf(newcomer).held).toBe(true);
});

test('delayed campaigns do not use up the room of other calls', async () => {
  client = await cluster.connect({ silenceMs: 60_000, waitingMax: 100 });
  campaigns(100);
  await world.advance(2_000);
  world.block(2_000);
  await world.advance(100);
  const refused = campaigns(101).at(-1);
  const put = watchOutcome(client.put('a', '1'));
  await world.advance(100);
  expect([errorOf(refused).code, put.now.state]).toEqual(['TOO_MANY_REQUESTS', 'resolved']);
});

test('a late lease that has ended does not delay campaigns until the others are renewed', async () => {
  for (let count = 0; count < 100; count += 1) void client.lease({ ttlMs: 3_600_000 });
  const [short] = campaigns(1);
  await world.advance(2_000);
  world.block(2_000);
  await world.advance(100);
  void valueOf(short).resign();
  const [newcomer] = campaigns(1);
  await world.advance(TTL / 3);
  expect(valueOf(newcomer).held).toBe(true);
});

test('a busy leader is not asked again for every campaign that waits', async () => {
  campaigns(100);
  await world.advance(200);
  cluster.forget();
  const error = { code: 'OVERLOADED', message: 'busy', details: {} } as const;
  cluster.node(1).script = (request, usual) =>
    request.logged?.command.type === 'acquire' ? { type: 'error', error } : usual();
  const waiting = campaigns(500);
  await world.advance(2_000);
  expect(cluster.commands('acquire').length).toBeLessThan(500);
  cluster.node(1).script = undefined;
  await world.advance(1_000);
  expect(waiting.filter(({ now }) => now.state !== 'resolved')).toHaveLength(0);
});

test.each([
  [0.1, 'resolved'],
  [0.7, 'pending'],
])(
  'if each of 100 renewals takes %f ms and is on time, a new campaign is %s',
  async (ms, state) => {
    const held = campaigns(100, 1_000);
    await world.advance(200);
    slowRenewals(ms);
    await world.advance(2 * TTL);
    const [newcomer] = campaigns(1);
    await world.advance(1_000);
    expect(newcomer.now.state).toBe(state);
    expect(held.filter((one) => !valueOf(one).held)).toHaveLength(0);
  },
);

test('the clients of one process share the time for renewals, until they close', async () => {
  world.process = {};
  const first = (client = await cluster.connect({ silenceMs: 60_000 }));
  campaigns(100, 1_000);
  client = await cluster.connect({ silenceMs: 60_000 });
  campaigns(100, 1_000);
  await world.advance(200);
  // Each client takes 8% of the time.
  slowRenewals(0.2);
  await world.advance(TTL);
  const [newcomer] = campaigns(1);
  await world.advance(1_000);
  expect(newcomer.now.state).toBe('pending');
  void first.close();
  await world.advance(1_000);
  expect(valueOf(newcomer).held).toBe(true);
});

test('a burst of campaigns stops near the limit, and so do those that wait for room', async () => {
  const held = campaigns(100, 1_000);
  await world.advance(200);
  // The limit is 150 leases.
  slowRenewals(0.2);
  await world.advance(TTL);
  const burst = [];
  while (burst.length < 250) {
    burst.push(...campaigns(10, 1_000));
    await world.advance(10);
  }
  expect(countWon(burst)).toBeGreaterThan(40);
  expect(countWon(burst)).toBeLessThan(75);
  for (const one of held.slice(0, 40)) void valueOf(one).resign();
  await world.advance(500);
  expect(countWon(burst)).toBeGreaterThan(80);
  expect(countWon(burst)).toBeLessThan(140);
});

test('after a failover, few watches reopen at a time until the leases are renewed', async () => {
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 60_000 });
  const held = campaigns(200);
  await world.advance(1_000);
  const unanswered = { watch: [], command: [] };
  for (const node of cluster.nodes) {
    node.script = (request, usual, connection) => {
      if (!(request.type in unanswered)) return usual();
      unanswered[request.type].push(() => connection.reply(request.requestId, usual()));
      return undefined;
    };
  }
  cluster.elect(2);
  cluster.node(1).kill();
  await world.advance(200);
  expect(unanswered.watch).toHaveLength(RESUMING_BUSY_MAX);
  for (const node of cluster.nodes) node.script = undefined;
  for (const answer of [...unanswered.command, ...unanswered.watch]) answer();
  await world.advance(TTL);
  const watches = cluster.received.filter(({ request }) => request.type === 'watch');
  expect(watches.filter(({ node }) => node !== cluster.node(1))).toHaveLength(200);
  expect(held.filter((one) => !valueOf(one).held)).toHaveLength(0);
});

const LOG_FULL = {
  type: 'error',
  error: { code: 'OVERLOADED', message: 'the log is full', details: {} },
};

test.each([
  ['slow', 500, () => limitCapacity(100), 'too busy to renew more leases'],
  ['silent', 500, () => (cluster.node(1).script = () => undefined), 'no Raft leader answered'],
  ['refusing', 1, () => (cluster.node(1).script = () => LOG_FULL), 'the log is full'],
])(
  'with a %s leader, %i campaigns that time out name the cause',
  async (_, count, fault, cause) => {
    fault();
    const all = Array.from({ length: count }, (_, at) =>
      watchOutcome(client.election(`e${at}`).campaign({ ttlMs: 60_000, timeoutMs: 7_000 })),
    );
    await world.advance(2 * TTL);
    const errors = all.filter(({ now }) => now.state !== 'resolved').map(errorOf);
    expect(
      new Set(errors.map(({ code, message }) => `${code} ${message.includes(cause)}`)),
    ).toEqual(new Set(['UNAVAILABLE true']));
  },
);

test.each([
  ['campaigns', (at) => client.election(`e${at}`).campaign({ ttlMs: 2_000 })],
  ['leases', () => client.lease({ ttlMs: 2_000 })],
])('%s that expire while their process starts many more fail with OVERLOADED', async (_, start) => {
  const all = Array.from({ length: 200 }, (_, at) => watchOutcome(start(at)));
  await world.settle();
  await world.blockClients(2_500);
  await world.advance(TTL);
  const errors = all.filter(({ now }) => now.state !== 'resolved').map(errorOf);
  expect(new Set(errors.map(({ code }) => code))).toEqual(new Set(['OVERLOADED']));
});
