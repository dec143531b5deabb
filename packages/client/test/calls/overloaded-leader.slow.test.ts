import type { ClientRequest } from '@raftd/protocol';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { FakeCluster } from '../harness/cluster.js';
import { does } from '../harness/coordinator.js';
import { lead } from '../harness/lead.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

/** More than the session window, which limits a session to 1,024 unanswered commands. */
const CROWD = 1_100;
const OVERLOADED = { code: 'OVERLOADED', message: 'the log is full', details: {} } as const;

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
});

const isGrant = (request: ClientRequest): boolean =>
  request.type === 'command' && does(request.logged.command, 'lease-grant');

/** Like an overloaded server, rejects new work but still serves existing leases. */
function overload(): void {
  for (const node of cluster.nodes) {
    node.script = (request, usual) =>
      isGrant(request) ? { type: 'error', error: OVERLOADED } : usual();
  }
}

function crowd(): void {
  for (let n = 0; n < CROWD; n += 1) {
    watchOutcome(client.lock(`job-${n}`).acquire({ ttlMs: 10_000 }));
  }
}

describe('while an overloaded leader rejects many lock requests', () => {
  it('a leadership is renewed', async () => {
    const leadership = await lead(world, client, { ttlMs: 2_000 });
    overload();
    crowd();
    await world.advance(2_000);
    expect(leadership.held).toBe(true);
  });

  it('a leadership is released', async () => {
    const leadership = await lead(world, client);
    overload();
    crowd();
    await world.advance(300);
    const resigning = watchOutcome(leadership.resign());
    await world.advance(20);
    valueOf(resigning);
  });

  it('a leadership is renewed and released even if their outcomes are unknown', async () => {
    const leadership = await lead(world, client);
    const other = watchOutcome(client.election('other').campaign({ candidate: 'a', ttlMs: 3_000 }));
    await world.advance(10);
    cluster.node(1).script = (request, usual) => (isGrant(request) ? undefined : usual());
    crowd();
    await world.advance(10);
    overload();
    cluster.node(1).dropConnections();
    await world.advance(1_000);
    const resigning = watchOutcome(leadership.resign());
    await world.advance(20);
    valueOf(resigning);
    await world.advance(2_000);
    expect(valueOf(other).held).toBe(true);
  });

  it('every request is eventually sent', async () => {
    overload();
    crowd();
    await world.advance(1_000);
    const asked = new Set<string>();
    for (const { request } of cluster.received) {
      if (request.type !== 'command') continue;
      const { command } = request.logged;
      if (does(command, 'lease-grant')) asked.add(command.lease);
    }
    expect(asked.size).toBe(CROWD);
  });
});

it('a lease from a busy leader counts from the successful attempt', async () => {
  overload();
  const granting = watchOutcome(client.lease({ ttlMs: 3_000 }));
  await world.advance(5_000);
  for (const node of cluster.nodes) node.script = undefined;
  await world.advance(2_000);
  expect(valueOf(granting).held).toBe(true);
  expect(cluster.commands('lease-revoke')).toHaveLength(0);
});
