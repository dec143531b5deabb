import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { Grant } from '../../src/elections/grant.js';
import { FakeCluster } from '../harness/cluster.js';
import { lead, TTL } from '../harness/lead.js';
import { MainThread } from '../harness/main-thread.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
});

it('metrics show the held grants, the time to acquire them and renewal statistics', async () => {
  const other = await cluster.connect({ to: [1] });
  const first = await lead(world, other, { candidate: 'other' });
  const campaigning = client.election('e').campaign({ candidate: 'a', ttlMs: TTL });
  watchOutcome(campaigning);
  await world.advance(5_000);
  expect(client.metrics()).toMatchObject({ leaderships: [], acquired: 0, acquireMs: undefined });
  void first.resign();
  await world.advance(10);
  const leadership = await campaigning;
  const { leaderships, acquired, acquireMs, renewals } = client.metrics();
  const { token, remainingMs } = leadership;
  expect(leaderships).toEqual([
    { election: 'e', candidate: 'a', token, state: 'leading', remainingMs },
  ]);
  expect(acquired).toBe(1);
  expect(acquireMs).toBeGreaterThanOrEqual(5_000);
  expect(acquireMs).toBeLessThan(5_020);
  // A round trip takes 2 ms in the harness.
  expect(renewals).toMatchObject({ missed: 0, roundTripMs: 2, roundTripMaxMs: 2 });
  expect(renewals.acknowledged).toBeGreaterThan(0);
});

it("show each campaign's wait time, queue position and queue length", async () => {
  const other = await cluster.connect({ to: [1] });
  const first = await lead(world, other, { candidate: 'other' });
  const ahead = watchOutcome(other.election('e').campaign({ candidate: 'b' }));
  await world.advance(10);
  watchOutcome(client.election('e').campaign({ candidate: 'a' }));
  await world.advance(10);
  watchOutcome(other.election('e').campaign({ candidate: 'c' }));
  await world.advance(1_000);
  const campaign = { election: 'e', candidate: 'a' };
  expect(client.metrics().campaigns).toMatchObject([{ ...campaign, position: 2 }]);
  await world.advance(10);
  expect(client.metrics().campaigns).toMatchObject([{ ...campaign, position: 2, queueLength: 3 }]);
  void first.resign();
  await world.advance(5_000);
  client.metrics();
  await world.advance(10);
  const { campaigns } = client.metrics();
  expect(campaigns).toMatchObject([{ ...campaign, position: 1, queueLength: 2 }]);
  expect(campaigns[0]?.waitingMs).toBeGreaterThan(6_000);
  void valueOf(ahead).resign();
  await world.advance(10);
  expect(client.metrics()).toMatchObject({ campaigns: [], leaderships: [campaign] });
});

it('count suspect periods, missed acknowledgements and losses by reason', async () => {
  const leadership = await lead(world, client);
  cluster.node(1).script = (request, usual) => (request.type === 'command' ? undefined : usual());
  await world.advance(TTL * 0.6);
  cluster.node(1).script = undefined;
  await world.advance(TTL);
  const { suspects, suspectMs, renewals, ended } = client.metrics();
  expect(suspects).toBe(1);
  expect(suspectMs).toBeGreaterThan(0);
  expect(suspectMs).toBeLessThan(TTL / 2);
  expect(renewals.missed).toBeGreaterThan(0);
  expect(ended).toEqual({});
  cluster.state.silently(() => cluster.state.evict('e', { now: true }));
  watchOutcome(leadership.guard.put('cursor', '1'));
  await world.advance(10);
  expect(client.metrics()).toMatchObject({
    leaderships: [],
    ended: { fenced: 1 },
    fencedWrites: 1,
  });
});

it('show the longest event loop stall and the resulting loss', async () => {
  await lead(world, client);
  world.block(2 * TTL);
  expect(client.metrics().leaderships).toEqual([]);
  await world.advance(0);
  const { ended, loopLagMaxMs } = client.metrics();
  expect(ended).toEqual({ expired: 1 });
  expect(loopLagMaxMs).toBeGreaterThan(1.9 * TTL);
});

it('include renewals sent by the keep-alive worker', async () => {
  client = await new MainThread(cluster).connect();
  await lead(world, client);
  await world.advance(TTL);
  const { renewals } = client.metrics();
  expect(renewals.acknowledged).toBeGreaterThan(2);
  expect(renewals.roundTripMs).toBe(2);
});

it('a release is counted without creating its error, whose stack trace is expensive', async () => {
  const loss = vi.spyOn(Grant.prototype, 'loss', 'get');
  onTestFinished(() => loss.mockRestore());
  void (await lead(world, client)).resign();
  await world.advance(10);
  expect(client.metrics().ended).toEqual({ resigned: 1 });
  expect(loss).not.toHaveBeenCalled();
});
