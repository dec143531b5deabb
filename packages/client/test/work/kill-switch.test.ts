import type { Client, Leadership } from '../../src/index.js';
import { expect, test } from 'vitest';
import { type TestCluster, withTestCluster } from '@raftd/testing';

interface Parties {
  /** The client that holds the leadership and runs the `run()` callback. */
  readonly own: Client;
  readonly other: Client;
  readonly leadership: Leadership;
}

/** The ways in which a leadership can end while its `run()` callback is running. */
const ENDS: Readonly<Record<string, (parties: Parties) => Promise<unknown>>> = {
  'evicted by an operator': ({ other, leadership }) =>
    other.election('billing').evict({ expectToken: leadership.token }),
  'transferred to the next candidate': ({ other }) =>
    other.election('billing').transfer({ to: 'b' }),
  'ended by a pause that is lifted at once': async ({ other }) => {
    await other.election('billing').pause();
    await other.election('billing').resume();
  },
  'ended by another client that revokes its lease': ({ other, leadership }) =>
    other.revokeLease(leadership.lease),
  'withdrawn by another client': ({ other, leadership }) =>
    other.election('billing').withdraw(leadership.lease, leadership.holder),
  'ended by its own client, which revokes its lease by name': ({ own, leadership }) =>
    own.revokeLease(leadership.lease),
  'withdrawn by its own client by name': ({ own, leadership }) =>
    own.election('billing').withdraw(leadership.lease, leadership.holder),
  'resigned by a body that keeps running': ({ leadership }) => leadership.resign(),
};

/**
 * Connects a client. `endedAtMs` returns the virtual time at which `onStuck: 'exit'` ended the
 * client's process, or Infinity if that has not happened.
 */
async function connectWithKillSwitch(
  cluster: TestCluster,
): Promise<{ client: Client; endedAtMs: () => number }> {
  let endedAtMs = Number.POSITIVE_INFINITY;
  const ignore = (): void => undefined;
  const error = ({ event }): void => {
    if (event === 'kill_switch') endedAtMs = Math.min(endedAtMs, cluster.nowMs);
  };
  const logger = { debug: ignore, info: ignore, warn: ignore, error };
  return { client: await cluster.connect({ logger }), endedAtMs: () => endedAtMs };
}

const CASES = Object.entries(ENDS).flatMap(([how, end]) =>
  ['keeps working', 'cleans up after an abort'].map((work) => [work, how, end] as const),
);

test.each(CASES)(
  'a process that %s is gone before its successor leads, with the grant %s',
  (work, _how, end) =>
    withTestCluster({}, async (cluster) => {
      const { client: own, endedAtMs } = await connectWithKillSwitch(cluster);
      const other = await cluster.connect();
      const stop = new AbortController();
      let leadership: Leadership | undefined;
      const options = { candidate: 'a', ttlMs: 5_000, onStuck: 'exit' } as const;
      const running = own.election('billing').run({ ...options, signal: stop.signal }, (won) => {
        leadership = won;
        return new Promise(() => undefined); // ignores the abort
      });
      running.catch(() => undefined);
      await cluster.until(() => leadership !== undefined);
      const next = other.election('billing').campaign({ candidate: 'b', ttlMs: 5_000 });
      if (work !== 'keeps working') stop.abort();
      await cluster.advance(2_000);
      if (leadership === undefined) throw new Error('nobody leads');
      await end({ own, other, leadership });
      const successor = await next;
      expect(successor.held).toBe(true);
      expect(endedAtMs()).toBeLessThanOrEqual(cluster.nowMs);
    }),
);
