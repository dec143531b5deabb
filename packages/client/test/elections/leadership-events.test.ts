import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { FakeCluster } from '../harness/cluster.js';
import { lead, TTL } from '../harness/lead.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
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

function freeze(frozen: boolean): void {
  for (const node of cluster.nodes) {
    if (frozen) node.freeze();
    else node.thaw();
  }
}

describe('the events of a leadership', () => {
  it('report each state change once: suspect, recovered, lost', async () => {
    const leadership = await lead(world, client);
    const seen: string[] = [];
    leadership.on('state', (state) => seen.push(`${state}, is ${leadership.state}`));
    leadership.on('lost', (loss) => seen.push(`${loss.reason}, held ${leadership.held}`));
    await world.advance(2 * TTL);
    expect(seen).toEqual([]);
    freeze(true);
    await world.advance(TTL * 0.7);
    expect(seen).toEqual(['suspect, is suspect']);
    freeze(false);
    await world.advance(TTL);
    expect(seen).toEqual(['suspect, is suspect', 'leading, is leading']);
    freeze(true);
    await world.advance(2 * TTL);
    expect(seen.slice(2)).toEqual(['suspect, is suspect', 'lost, is lost', 'expired, held false']);
  });

  it('K-047: end with the loss, however quickly the client gets another lease', async () => {
    const leadership = await lead(world, client);
    const seen: string[] = [];
    leadership.on('state', (state) => seen.push(state));
    leadership.on('lost', ({ reason }) => seen.push(`lost, ${reason}`));
    freeze(true);
    await world.advance(TTL * 0.6);
    cluster.state.endLease(leadership.lease, 'lease-expired');
    // The client reconnects, gets its renewal replies and wins again in quick succession.
    freeze(false);
    const campaigning = watchOutcome(client.election('e').campaign({ candidate: 'a', ttlMs: TTL }));
    await world.advance(2 * TTL);
    const again = valueOf(campaigning);
    expect(seen).toEqual(['suspect', 'lost', 'lost, expired']);
    expect([leadership.state, again.state]).toEqual(['lost', 'leading']);
  });

  it('report no loss after a resignation', async () => {
    const leadership = await lead(world, client);
    const seen: string[] = [];
    leadership.on('state', (state) => seen.push(state));
    leadership.on('lost', () => seen.push('a loss'));
    void leadership.resign();
    await world.advance(20);
    expect(seen).toEqual(['resigning', 'resigned']);
  });

  it('do not reach removed listeners', async () => {
    const leadership = await lead(world, client);
    const seen: string[] = [];
    const stop = leadership.on('state', (state) => seen.push(state));
    stop();
    void leadership.resign();
    await world.advance(20);
    expect(leadership.state).toBe('resigned');
    expect(seen).toEqual([]);
  });

  it('reach the next listener if one throws or rejects, and the error is logged', async () => {
    const leadership = await lead(world, client);
    const seen: string[] = [];
    leadership.on('lost', () => {
      throw new Error('of the first listener');
    });
    leadership.on('lost', () => Promise.reject(new Error('of the second')) as never);
    leadership.on('lost', () => seen.push('lost'));
    world.block(TTL);
    expect(leadership.held).toBe(false);
    expect(seen).toEqual(['lost']);
    await world.settle();
    const errors = world.logged.filter(({ level }) => level === 'error');
    expect(errors.map(({ event }) => event)).toEqual(['listener_failed', 'listener_failed']);
  });
});
