import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { FakeCluster } from '../harness/cluster.js';
import { lead, TTL } from '../harness/lead.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { CLIENT_HOST, World } from '../harness/world.js';

/**
 * Longer than the client waits for a node to answer (`silenceMs`), and well below a quarter of the
 * TTL.
 */
const BLOCK_MS = 1_800;

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1] });
});

/** Sends a call whose reply arrives while the client is blocked. */
async function blockWithCall(ms = BLOCK_MS): Promise<void> {
  watchOutcome(client.put('k', 'v'));
  await world.settle();
  await world.blockClients(ms);
}

describe('after a stall the client reads pending input before it checks timeouts, so', () => {
  it('a responsive connection is kept and nothing becomes suspect', async () => {
    const leadership = await lead(world, client, { onSuspect: 'abort' });
    const { dials } = cluster.node(1);
    await blockWithCall();
    await world.advance(1_000);
    expect(leadership.state).toBe('leading');
    expect(cluster.nodes.map((node) => node.dials)).toEqual([dials, 0, 0]);
  });

  it('repeated stalls do not delay work', async () => {
    const leadership = await lead(world, client);
    for (let block = 0; block < 3; block += 1) {
      await blockWithCall();
      await world.advance(1_000);
    }
    leadership.assertHeld();
  });

  it('the silence timeout of an unsent call starts when it is sent', async () => {
    const dialled = cluster.nodes.map(({ dials }) => dials);
    const put = watchOutcome(client.put('k', 'v'));
    await world.blockClients(BLOCK_MS);
    await world.advance(1_000);
    valueOf(put);
    expect(cluster.nodes.map(({ dials }) => dials)).toEqual(dialled);
  });

  it('a call that was answered in time resolves despite its deadline', async () => {
    const put = watchOutcome(client.put('k', 'v', { timeoutMs: 1_000 }));
    await world.settle();
    await world.blockClients(BLOCK_MS);
    expect(valueOf(put).version).toBe(1);
  });

  it('a lock that was granted in time is acquired, though the wait limit has passed', async () => {
    const acquiring = watchOutcome(client.lock('l').acquire({ ttlMs: TTL, waitMs: 1_000 }));
    await world.advance(1);
    expect(acquiring.now.state).toBe('pending');
    await world.blockClients(BLOCK_MS);
    await world.advance(5);
    expect(valueOf(acquiring).held).toBe(true);
  });

  it('a health check that was answered in time passes', async () => {
    let checks = 0;
    const health = (): Promise<boolean> => {
      checks += 1;
      return new Promise((resolve) =>
        world.network.send('service', CLIENT_HOST, () => resolve(true)),
      );
    };
    const leadership = await lead(world, client, { health, healthTimeoutMs: 1_000 });
    const before = checks;
    while (checks === before) await world.advance(0.5);
    await world.blockClients(BLOCK_MS);
    await world.advance(10);
    expect(leadership.held).toBe(true);
  });

  it('a renewal acknowledged during the stall prevents the suspect state', async () => {
    const leadership = await lead(world, client, { onSuspect: 'abort' });
    const renewals = cluster.commands('lease-renew').length;
    while (cluster.commands('lease-renew').length === renewals) await world.advance(1);
    await world.blockClients(TTL * 0.24);
    await world.advance(10);
    expect(leadership.held).toBe(true);
  });

  it('a node that has sent its welcome is not dialed again', async () => {
    const { dials } = cluster.node(2);
    const connecting = watchOutcome(cluster.connect({ to: [2], connectTimeoutMs: 1_000 }));
    await world.blockClients(BLOCK_MS);
    await world.advance(20);
    valueOf(connecting);
    expect(cluster.node(2).dials).toBe(dials + 1);
  });
});

describe('after a stall the client', () => {
  it('loses leases that expired by its own clocks, despite pending acknowledgements', async () => {
    const leadership = await lead(world, client);
    const renewals = cluster.commands('lease-renew').length;
    while (cluster.commands('lease-renew').length === renewals) await world.advance(1);
    await world.blockClients(TTL * 0.7);
    expect(cluster.state.leases.size).toBe(1);
    expect(leadership.held).toBe(false);
  });

  it('immediately leaves a node that stayed silent', async () => {
    const put = watchOutcome(client.put('k', 'v', { timeoutMs: BLOCK_MS + 500 }));
    await world.settle();
    cluster.node(1).freeze();
    cluster.elect(2);
    await world.blockClients(BLOCK_MS);
    await world.advance(400);
    valueOf(put);
  });

  it('still connects, if the stall has outlasted the timeout', async () => {
    cluster.node(2).freeze();
    const connecting = watchOutcome(cluster.connect({ to: [2], timeoutMs: 5_000 }));
    await world.blockClients(12_000);
    cluster.node(2).thaw();
    await world.advance(1_000);
    valueOf(connecting);
  });

  it('times out an unanswered call', async () => {
    cluster.node(1).freeze();
    const put = watchOutcome(client.put('k', 'v', { timeoutMs: 1_000 }));
    await world.settle();
    await world.blockClients(BLOCK_MS);
    expect(errorOf(put).code).toBe('OUTCOME_UNKNOWN');
  });
});
