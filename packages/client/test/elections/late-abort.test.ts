import { expect, it } from 'vitest';
import { connectWith } from '../../src/api/connect-with.js';
import { FakeCluster } from '../harness/cluster.js';
import { TTL } from '../harness/lead.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

/**
 * Calls `run()` with a signal that aborts `ticks` microtasks after the reply that grants the lock
 * or leadership arrives. Returns whether the lock or leadership was held when the callback started,
 * or undefined if the callback never ran.
 */
async function heldAtBegin(kind: 'lock' | 'election', ticks: number): Promise<boolean | undefined> {
  const world = new World();
  const cluster = new FakeCluster(world);
  const stop = new AbortController();
  const abortLater = async (): Promise<void> => {
    for (let tick = 0; tick < ticks; tick += 1) await undefined;
    stop.abort();
  };
  const ports = world.ports((options) => {
    const onReplies: typeof options.handlers.onReplies = (replies) => {
      options.handlers.onReplies(replies);
      const isGrant = replies.some(
        ({ body }) => body.type === 'command' && body.result.type === 'campaign',
      );
      if (isGrant) void abortLater();
    };
    return cluster.dial({ ...options, handlers: { ...options.handlers, onReplies } });
  });
  const connecting = watchOutcome(connectWith(ports, cluster.node(1).address));
  await world.advance(20);
  const client = valueOf(connecting);
  let held: boolean | undefined;
  const body = (grant: { readonly held: boolean }): void => {
    held = grant.held;
  };
  const options = { candidate: 'a', ttlMs: TTL, signal: stop.signal };
  const running = kind === 'lock' ? client.lock('e') : client.election('e');
  watchOutcome<unknown>(running.run(options, body));
  await world.advance(50);
  return held;
}

it.each(['lock', 'election'] as const)(
  '%s.run() never starts a body after its grant has ended, whenever it is aborted',
  async (kind) => {
    const begun: (boolean | undefined)[] = [];
    for (let ticks = 0; ticks < 40; ticks += 1) begun.push(await heldAtBegin(kind, ticks));
    // Both outcomes must occur: the body never started (undefined), or it started while the lock or
    // leadership was held (true).
    expect(new Set(begun)).toEqual(new Set([undefined, true]));
  },
);
