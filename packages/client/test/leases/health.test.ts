import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import type { HealthCheck } from '../../src/leases/health.js';
import { FakeCluster } from '../harness/cluster.js';
import { lead, TTL } from '../harness/lead.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

captureWarnings('RAFTD_UNHANDLED_ERROR');

let world: World;
let cluster: FakeCluster;
let client: Client;
let health: HealthCheck;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
  health = () => true;
});

const asked: HealthCheck = (options) => health(options);
const leader = () => cluster.state.election('e')?.leader;
const renewals = () => cluster.commands('lease-renew').length;

describe('a health check', () => {
  it.each([true, undefined])('has no effect if it returns %s in time', async (result) => {
    health = () => result;
    const leadership = await lead(world, client, { health: asked });
    await world.advance(5 * TTL);
    expect(leadership.state).toBe('leading');
  });

  it.each([
    ['says no', () => false],
    ['throws', () => Promise.reject(new Error('the disk is gone'))],
    ['hangs', () => new Promise<void>(() => undefined)],
  ] satisfies [string, HealthCheck][])(
    'that %s stops renewals, and the signal says why',
    async (_how, trouble) => {
      const leadership = await lead(world, client, { health: asked });
      await world.advance(TTL);
      const before = renewals();
      health = trouble;
      // Wait a quarter of the TTL for the next health check, and another quarter for it to time
      // out.
      await world.advance(TTL / 2 + 10);
      expect(leadership.held).toBe(false);
      expect(leadership.signal.reason).toMatchObject({
        reason: 'unhealthy',
        cause: expect.any(Error) as Error,
      });
      expect(renewals() - before).toBeLessThanOrEqual(3);
      const after = renewals();
      await world.advance(TTL);
      expect(renewals()).toBe(after);
    },
  );

  it('is aborted if it hangs', async () => {
    const leadership = await lead(world, client, { health: asked, healthTimeoutMs: 100 });
    const seen: string[] = [];
    health = ({ signal }) =>
      new Promise((resolve) => {
        signal.addEventListener('abort', () => {
          seen.push((signal.reason as Error).message);
          resolve(true);
        });
      });
    await world.advance(TTL / 4 + 110);
    expect(seen).toEqual(['the health check timed out after 100 ms']);
    expect(leadership.held).toBe(false);
  });

  it('that fails aborts, waits for the body, releases, and campaigns again once healthy', async () => {
    const log: string[] = [];
    const options = { candidate: 'a', ttlMs: TTL, health: asked };
    const running = client.election('e').run(options, async ({ signal, token }) => {
      log.push(`start ${token}`);
      await new Promise((resolve) => signal.addEventListener('abort', resolve));
      await new Promise<void>((resolve) => world.after(500, resolve));
      log.push(`stop ${token}, released ${leader() === undefined}`);
    });
    watchOutcome(running);
    await world.advance(20);
    health = () => false;
    await world.advance(TTL / 4 + 600);
    expect(log).toEqual(['start 101', 'stop 101, released false']);
    expect(leader()).toBeUndefined();
    await world.advance(5 * TTL);
    expect(cluster.commands('campaign')).toHaveLength(1);
    health = () => true;
    await world.advance(TTL / 4);
    expect(log.at(-1)).toBe('start 102');
  });

  it('also applies to locks, permits, leases and memberships', async () => {
    const options = { ttlMs: TTL, health: asked };
    const lock = watchOutcome(client.lock('l').acquire(options));
    const permit = watchOutcome(client.semaphore('s', { permits: 1 }).acquire(options));
    const lease = watchOutcome(client.lease(options));
    await world.advance(20);
    const held = [valueOf(lock), valueOf(permit), valueOf(lease)];
    await world.advance(5 * TTL);
    expect(held.map((one) => one.held)).toEqual([true, true, true]);
    const before = renewals();
    health = () => Promise.reject(new Error('the disk is gone'));
    await world.advance(TTL / 4 + 10);
    for (const { signal } of held) {
      expect(signal.reason).toMatchObject({
        reason: 'unhealthy',
        cause: { message: 'the disk is gone' },
      });
    }
    await world.advance(TTL);
    expect(renewals() - before).toBeLessThanOrEqual(2);
    const joining = watchOutcome(client.group('g').join({ ...options, timeoutMs: 1_000 }));
    const leases = cluster.commands('lease-grant').length;
    await world.advance(1_000);
    expect(errorOf(joining)).toMatchObject({ code: 'TIMEOUT' });
    expect(cluster.commands('lease-grant')).toHaveLength(leases);
  });

  it('keeps an unhealthy candidate out of the queue, and fails one that does not wait', async () => {
    health = () => false;
    const options = { candidate: 'a', ttlMs: TTL, health: asked };
    const patient = watchOutcome(client.election('e').campaign({ ...options, timeoutMs: 4_000 }));
    const hasty = watchOutcome(client.election('e').campaign({ ...options, timeoutMs: 0 }));
    await world.advance(20);
    expect(errorOf(hasty)).toMatchObject({ code: 'TIMEOUT', class: 'rejected' });
    await world.advance(1_000);
    expect(patient.now.state).toBe('pending');
    health = () => true;
    await world.advance(TTL / 4);
    expect(valueOf(patient).held).toBe(true);
  });
});
