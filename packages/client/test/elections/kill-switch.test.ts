import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { connectWith } from '../../src/api/connect-with.js';
import { holdMs } from '../../src/leases/deadline.js';
import type { RunOptions } from '../../src/elections/run-election.js';
import { FakeCluster } from '../harness/cluster.js';
import { TTL } from '../harness/lead.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world: World;
let cluster: FakeCluster;
let client: Client;
let stop: AbortController;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
  stop = new AbortController();
});

/** Runs `body` in election `e`, with `onStuck: 'exit'` unless `options` overrides it. */
function run(body: () => Promise<void>, options: Partial<RunOptions> = {}) {
  const { signal } = stop;
  const all: RunOptions = { candidate: 'a', ttlMs: TTL, signal, onStuck: 'exit', ...options };
  return watchOutcome(client.election('e').run(all, body));
}

const forever = (): Promise<void> => new Promise(() => undefined);

function isolate(): void {
  for (const node of cluster.nodes) node.freeze();
}

describe('onStuck exit', () => {
  it('exits if the body still runs when the lease may have expired', async () => {
    run(forever);
    await world.advance(20);
    isolate();
    await world.advance(holdMs(TTL) - 20);
    expect(world.exits).toEqual([]);
    await world.advance(20);
    expect(world.exits).toHaveLength(1);
    // The process must exit before a successor can lead. That is at about `20 + TTL`, because the
    // lease was granted in the first 20 ms.
    expect(world.exits[0]).toBeLessThan(20 + TTL);
  });

  it('leaves a body that stops in time alone', async () => {
    run(() => new Promise((resolve) => world.after(holdMs(TTL) - 50, resolve)));
    await world.advance(20);
    isolate();
    await world.advance(10 * TTL);
    expect(world.exits).toEqual([]);
  });

  it("does not exit while a stopping body's lease is still renewed", async () => {
    const running = run(() => new Promise((resolve) => world.after(2 * TTL, resolve)));
    await world.advance(20);
    stop.abort();
    await world.advance(2 * TTL + 20);
    valueOf(running);
    await world.advance(2 * TTL);
    expect(world.exits).toEqual([]);
  });

  it('exits at lease expiry even after the body was reported as stuck', async () => {
    const running = run(forever, { stuckAfterMs: 15_000 });
    await world.advance(20);
    stop.abort();
    await world.advance(15_010);
    expect(errorOf(running)).toMatchObject({ code: 'LEADERSHIP_LOST', reason: 'stuck' });
    expect(world.exits).toEqual([]);
    await world.advance(TTL);
    expect(world.exits).toHaveLength(1);
  });

  it('exits in time if a renewal reports the eviction before the watch does', async () => {
    run(forever);
    await world.advance(20);
    const passesAtMs = world.nowMs + [...cluster.state.leases.values()][0].remainingMs;
    await world.advance(2_000);
    // Drop the watches, so that no event reports the eviction, as if the node lagged behind the
    // leader.
    for (const node of cluster.nodes) for (const one of node.connections) one.watches.clear();
    cluster.state.evict('e');
    await world.advance(3 * TTL);
    expect(world.exits).toHaveLength(1);
    expect(world.exits[0]).toBeLessThanOrEqual(passesAtMs);
  });

  it('exits soon after a suspend that only the wall clock shows', async () => {
    run(forever);
    await world.advance(20);
    world.wallOffsetMs += 3_600_000;
    await world.advance(TTL / 20);
    expect(world.exits).toHaveLength(1);
  });

  it('delays the exit by exitAfterMs', async () => {
    run(forever, { exitAfterMs: 5_000 });
    await world.advance(20);
    isolate();
    await world.advance(holdMs(TTL) + 4_900);
    expect(world.exits).toEqual([]);
    await world.advance(200);
    expect(world.exits).toHaveLength(1);
  });

  it('is off by default, so the lease is left to expire', async () => {
    run(forever, { onStuck: undefined });
    await world.advance(20);
    isolate();
    await world.advance(10 * TTL);
    expect(world.exits).toEqual([]);
  });

  it('is rejected before campaigning if the process cannot be ended', async () => {
    const ports = { ...world.ports((options) => cluster.dial(options)), endProcess: undefined };
    const connecting = watchOutcome(connectWith(ports, cluster.node(1).address));
    await world.advance(20);
    client = valueOf(connecting);
    const lock = watchOutcome(client.lock('nightly').run({ onStuck: 'exit' }, forever));
    const election = run(forever);
    await world.advance(20);
    expect(errorOf(lock)).toMatchObject({ code: 'INVALID_ARGUMENT', class: 'invalid' });
    expect(errorOf(election)).toMatchObject({ code: 'INVALID_ARGUMENT', class: 'invalid' });
    expect(cluster.commands('campaign')).toEqual([]);
  });
});
