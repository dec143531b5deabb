import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import type { Leadership } from '../../src/elections/leadership.js';
import { holdMs, stopBudgetMs } from '../../src/leases/deadline.js';
import { FakeCluster } from '../harness/cluster.js';
import { lead, TTL } from '../harness/lead.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

captureWarnings('RAFTD_WORK_PAUSED');

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1] });
});

const statesOf = (leadership: Leadership): string[] => {
  const seen: string[] = [];
  leadership.on('state', (state) => seen.push(state));
  return seen;
};

/** Breaks the connection repeatedly. The client can reconnect immediately. */
async function flap(times: number, everyMs: number): Promise<void> {
  for (let time = 0; time < times; time += 1) {
    cluster.node(1).dropConnections();
    await world.advance(everyMs);
  }
}

describe('a flapping suspect state', () => {
  it('stays suspect from the third time until calmMs passes without a fault', async () => {
    const leadership = await lead(world, client, { calmMs: TTL });
    const seen = statesOf(leadership);
    await flap(20, 2_000);
    expect(seen).toEqual(['suspect', 'leading', 'suspect', 'leading', 'suspect']);
    expect(() => leadership.assertHeld()).toThrow(
      expect.objectContaining({ code: 'LEADERSHIP_SUSPECT' }),
    );
    const calm = watchOutcome(leadership.untilHeld());
    await world.advance(TTL - 2_000 - 100);
    expect([leadership.state, calm.now.state]).toEqual(['suspect', 'pending']);
    // Advance to one TTL plus 300 ms after the last fault. The 300 ms is enough for the client to
    // have reconnected and renewed immediately, but not if it waited for its next scheduled
    // renewal.
    await world.advance(400);
    valueOf(calm);
    leadership.assertHeld();
    expect(seen.slice(5)).toEqual(['leading']);
  });

  it('ends at the same time for checks, waiters and listeners', async () => {
    const leadership = await lead(world, client, { calmMs: 2_000 });
    const seen = statesOf(leadership);
    await flap(3, 500);
    expect(leadership.state).toBe('suspect');
    const waiting = watchOutcome(leadership.untilHeld());
    // Count the renewals, to check below that the state changed without one.
    const renewals = cluster.commands('lease-renew').length;
    for (let waitedMs = 0; leadership.state === 'suspect'; waitedMs += 10) {
      expect([waiting.now.state, seen.at(-1)]).toEqual(['pending', 'suspect']);
      expect(waitedMs).toBeLessThan(2_000);
      await world.advance(10);
    }
    leadership.assertHeld();
    valueOf(waiting);
    expect(seen.at(-1)).toBe('leading');
    expect(cluster.commands('lease-renew')).toHaveLength(renewals);
  });

  it('is not damped if it is rare or calmMs is 0', async () => {
    const rare = statesOf(await lead(world, client, { calmMs: TTL }));
    await flap(4, TTL + 1_000);
    expect(rare).toHaveLength(8);
    const other = await cluster.connect({ to: [1] });
    const campaigning = other.election('f').campaign({ candidate: 'b', ttlMs: TTL, calmMs: 0 });
    const won = watchOutcome(campaigning);
    await world.advance(10);
    const undamped = statesOf(valueOf(won));
    await flap(4, 2_000);
    expect(undamped).toHaveLength(8);
  });

  it('ends with each acknowledged renewal by default', async () => {
    const seen = statesOf(await lead(world, client));
    await flap(10, 500);
    expect(seen).toEqual(Array(10).fill(['suspect', 'leading']).flat());
  });

  it('warns once each time that calmMs holds work back for three periods', async () => {
    const leadership = await lead(world, client, { calmMs: 2_000 });
    const warnings = [];
    for (const further of [5, 20, 5, 20]) {
      await flap(3, 500);
      const waiting = watchOutcome(leadership.untilHeld());
      await flap(further, 500);
      await world.advance(5_000);
      valueOf(waiting);
      warnings.push(world.messages.filter((it) => it.includes('calmMs of 2000')).length);
    }
    expect(warnings).toEqual([0, 1, 1, 2]);
  });

  it('does not extend the lease beyond the deadline of the last renewal', async () => {
    const leadership = await lead(world, client, { calmMs: TTL });
    await flap(5, 2_000);
    for (const node of cluster.nodes) node.freeze();
    const { remainingMs } = leadership;
    expect(remainingMs).toBeLessThanOrEqual(holdMs(TTL) - stopBudgetMs(TTL));
    await world.advance(remainingMs - 1);
    expect([leadership.state, leadership.held]).toEqual(['suspect', true]);
    await world.advance(2);
    expect([leadership.state, leadership.held]).toEqual(['lost', false]);
  });
});
