import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../src/client.js';
import { FakeCluster } from './harness/cluster.js';
import { lead, TTL } from './harness/lead.js';
import { World } from './harness/world.js';

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
});

describe('rule 8: an event loop that stood still', () => {
  it('for a quarter of the TTL leaves the grant in doubt, until a renewal is acknowledged', async () => {
    const leadership = await lead(world, client);
    const seen: string[] = [];
    leadership.on('state', (state) => seen.push(state));
    await world.advance(TTL / 20);
    world.block(TTL * 0.35);
    // The getter detects the stall before any timer runs.
    expect(leadership.state).toBe('suspect');
    expect(() => leadership.assertHeld()).toThrow(
      expect.objectContaining({ code: 'LEADERSHIP_SUSPECT' }),
    );
    await world.advance(100);
    expect(leadership.state).toBe('leading');
    expect(seen).toEqual(['suspect', 'leading']);
  });

  it('is told of without anybody asking', async () => {
    const leadership = await lead(world, client);
    const seen: string[] = [];
    leadership.on('state', (state) => seen.push(state));
    world.block(TTL * 0.35);
    await world.advance(0);
    expect(seen).toEqual(['suspect']);
  });

  it('for less than that is none of its business', async () => {
    const leadership = await lead(world, client);
    world.block(TTL * 0.2);
    expect(leadership.state).toBe('leading');
  });

  it('for 5.8 s costs no grant of 10 s, whenever it comes', async () => {
    const leadership = await lead(world, client);
    for (let round = 0; round < 60; round += 1) {
      await world.advance(5_000 + round * 47);
      world.block(5_800);
      expect(leadership.held).toBe(true);
    }
  });

  it('under onSuspect abort has lost its grant', async () => {
    const leadership = await lead(world, client, { onSuspect: 'abort' });
    world.block(TTL * 0.35);
    expect(leadership.signal.reason).toMatchObject({ reason: 'suspect' });
  });

  it('is watched only while something is held', async () => {
    const before = world.liveTimers.all;
    const leadership = await lead(world, client);
    void leadership.resign();
    await world.advance(3_000);
    expect(world.liveTimers.all).toBeLessThanOrEqual(before);
  });
});
