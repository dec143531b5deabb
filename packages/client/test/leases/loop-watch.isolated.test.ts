import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { HeldLease } from '../../src/leases/held-lease.js';
import { FakeCluster } from '../harness/cluster.js';
import { lead, TTL } from '../harness/lead.js';
import { World } from '../harness/world.js';

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
});

describe('an event loop stall', () => {
  it('of a quarter of the TTL makes the grant suspect until a renewal is acknowledged', async () => {
    const leadership = await lead(world, client);
    const seen: string[] = [];
    leadership.on('state', (state) => seen.push(state));
    await world.advance(TTL / 20);
    world.block(TTL * 0.35);
    // Reading `leadership.state` detects the event-loop stall, even before any timer has run.
    expect(leadership.state).toBe('suspect');
    expect(() => leadership.assertHeld()).toThrow(
      expect.objectContaining({ code: 'LEADERSHIP_SUSPECT' }),
    );
    await world.advance(100);
    expect(leadership.state).toBe('leading');
    expect(seen).toEqual(['suspect', 'leading']);
  });

  it('costs a constant amount of work per lease', async () => {
    const leaderships = [];
    for (let count = 0; count < 100; count += 1) {
      const campaign = client.election(`e${count}`).campaign({ ttlMs: TTL });
      await world.advance(20);
      leaderships.push(await campaign);
    }
    const stoodStill = vi.spyOn(HeldLease.prototype, 'stoodStill');
    world.block(TTL * 0.35);
    expect(leaderships.filter(({ state }) => state === 'suspect')).toHaveLength(100);
    expect(stoodStill.mock.calls.length).toBeLessThan(1_000);
    stoodStill.mockRestore();
  });

  it('emits a state event', async () => {
    const leadership = await lead(world, client);
    const seen: string[] = [];
    leadership.on('state', (state) => seen.push(state));
    world.block(TTL * 0.35);
    await world.advance(0);
    expect(seen).toEqual(['suspect']);
  });

  it('of less than a quarter of the TTL is ignored', async () => {
    const leadership = await lead(world, client);
    world.block(TTL * 0.2);
    expect(leadership.state).toBe('leading');
  });

  it('of 5.8 s never loses a grant with a 10 s TTL', async () => {
    const leadership = await lead(world, client);
    for (let round = 0; round < 60; round += 1) {
      await world.advance(5_000 + round * 47);
      world.block(5_800);
      expect(leadership.held).toBe(true);
    }
  });

  it('loses the grant under onSuspect abort', async () => {
    const leadership = await lead(world, client, { onSuspect: 'abort' });
    world.block(TTL * 0.35);
    expect(leadership.signal.reason).toMatchObject({ reason: 'suspect' });
  });

  it('is still noticed after another grant has ended', async () => {
    const leadership = await lead(world, client);
    const other = client.lock('other').acquire({ ttlMs: TTL });
    await world.advance(20);
    void (await other).release();
    await world.advance(20);
    world.block(TTL * 0.35);
    expect(leadership.state).toBe('suspect');
  });

  it('is watched only while something is held', async () => {
    const before = world.liveTimers.all;
    const leadership = await lead(world, client);
    void leadership.resign();
    await world.advance(3_000);
    expect(world.liveTimers.all).toBeLessThanOrEqual(before);
  });
});
