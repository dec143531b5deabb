import { getEventListeners } from 'node:events';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { whenAborted } from '../../src/time/waiting.js';
import { FakeCluster } from '../harness/cluster.js';
import { watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

/**
 * The number of calls that share one signal. It exceeds the 10 listeners above which Node.js prints
 * a warning.
 */
const COUNT = 20;

let world: World;
let client: Client;
let stop: AbortController;

beforeEach(async () => {
  world = new World();
  client = await new FakeCluster(world).connect({ to: [1] });
  stop = new AbortController();
});

const listeners = (): number => getEventListeners(stop.signal, 'abort').length;

const USES: Readonly<Record<string, (name: string, signal: AbortSignal) => Promise<unknown>>> = {
  get: (name, signal) => client.get(name, { signal }),
  campaign: (name, signal) => client.election(name).campaign({ candidate: 'a', signal }),
  'campaign in one line': (_, signal) => client.election('e').campaign({ candidate: 'a', signal }),
  run: (name, signal) => {
    return client.election(name).run({ candidate: 'a', signal }, async (leadership) => {
      await leadership.guard.put(name, 'v', { signal });
      await new Promise((resolve) => leadership.signal.addEventListener('abort', resolve));
    });
  },
  lock: (name, signal) => client.lock(name).acquire({ signal }),
  watch: (name, signal) => client.watch({ key: name }, { signal }).next(),
  observe: async (name, signal) => {
    const views = client.election(name).observe({ signal });
    while ((await views.next()).done !== true);
  },
  lease: (_, signal) => client.lease({ signal }),
  group: (name, signal) => client.group(name).join({ signal }),
  barrier: (name, signal) => client.barrier(name, { parties: 2 }).enter({ signal }),
  status: (_, signal) => client.status({ signal }),
};

describe('a shared abort signal', () => {
  it.each(Object.entries(USES))(
    '%s adds at most one listener and removes it afterwards',
    async (_, use) => {
      const outcomes = Array.from({ length: COUNT }, (_, index) => {
        return watchOutcome(use(`name-${index}`, stop.signal));
      });
      expect(listeners()).toBeLessThanOrEqual(1);
      for (let turn = 0; turn < 10; turn += 1) {
        await world.advance(10);
        expect(listeners()).toBeLessThanOrEqual(1);
      }
      stop.abort();
      await world.advance(1_000);
      expect(outcomes.filter(({ now }) => now.state === 'pending')).toEqual([]);
      expect(listeners()).toBe(0);
    },
  );

  it('leaves no listener behind on a signal that never aborts', async () => {
    const reads = Array.from({ length: COUNT }, (_, index) => {
      return watchOutcome(client.get(`${index}`, { signal: stop.signal }));
    });
    expect(listeners()).toBe(1);
    await world.advance(50);
    expect(reads.filter(({ now }) => now.state !== 'resolved')).toEqual([]);
    expect(listeners()).toBe(0);
  });

  it('keeps one listener when an earlier callback is removed a second time', () => {
    const told: string[] = [];
    const takeBack = whenAborted(stop.signal, () => told.push('taken back'));
    takeBack();
    whenAborted(stop.signal, () => told.push('first'));
    takeBack();
    whenAborted(stop.signal, () => told.push('second'));
    expect(listeners()).toBe(1);
    stop.abort();
    expect(told).toEqual(['first', 'second']);
  });

  it('calls every remaining listener, even if one throws', () => {
    const told: string[] = [];
    let abort: () => void = () => undefined;
    const addEventListener = (_: string, listener: () => void): void => void (abort = listener);
    const signal = { aborted: false, addEventListener } as unknown as AbortSignal;
    whenAborted(signal, () => {
      takeBack();
      throw new Error('a bug');
    });
    const takeBack = whenAborted(signal, () => told.push('taken back'));
    whenAborted(signal, () => told.push('last'));
    expect(abort).toThrow('a bug');
    expect(told).toEqual(['last']);
  });
});
