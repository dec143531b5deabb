import assert from 'node:assert';

import { parallel } from '../parallel.js';
import type { Driver } from './driver.js';
import type { Job } from './job.js';

/** Runs one operation. If it resolves to a number, that is its latency in milliseconds. */
export type Step = (turn: number) => Promise<unknown>;

/** Creates the keys and watches of a job, and returns one step per worker. */
export async function prepare(job: Job, drivers: readonly Driver[]): Promise<Step[]> {
  const value = new Uint8Array(job.valueBytes);
  const keyAt = (turn: number): string => `/${job.operation}-${turn % job.keys}`;
  const driverAt = (index: number): Driver => drivers[index % drivers.length] as Driver;
  await parallel(job.keys, 1_000, async (index) => {
    await driverAt(0).put(keyAt(index), value);
  });
  const watched = job.operation === 'watch' ? job.keys : 0;
  const seenByAll = await watchKeys(
    drivers,
    Array.from({ length: watched }, (_, at) => keyAt(at)),
  );
  let releasedAt = performance.now();
  const unique = Date.now();
  return parallel(job.inFlight, 32, async (worker): Promise<Step> => {
    const driver = driverAt(worker);
    switch (job.operation) {
      case 'put':
        return (turn) => driver.put(keyAt(turn), value);
      case 'get':
        return (turn) => driver.get(keyAt(turn));
      case 'get-local': {
        assert(driver.getLocal !== undefined);
        const get = driver.getLocal.bind(driver);
        return (turn) => get(keyAt(turn));
      }
      case 'renew':
        assert(driver.lease !== undefined);
        return driver.lease();
      case 'watch':
        return (turn) => Promise.all([seenByAll(keyAt(turn)), driver.put(keyAt(turn), value)]);
      case 'lock':
      case 'lock-new-names': {
        assert(driver.locker !== undefined);
        const acquire = driver.locker(false);
        return async (turn) => {
          const name = job.operation === 'lock' ? `own-${worker}` : `new-${unique}-${turn}`;
          await (await acquire(name))();
        };
      }
      case 'lock-run': {
        assert(driver.runLocked !== undefined);
        const run = driver.runLocked.bind(driver);
        return () => run(`own-${worker}`);
      }
      case 'handover':
      case 'handover-on-lease': {
        assert(driver.locker !== undefined);
        const acquire = driver.locker(job.operation === 'handover-on-lease');
        return async () => {
          const release = await acquire('contended');
          const handoverMs = performance.now() - releasedAt;
          releasedAt += handoverMs;
          await release();
          return handoverMs;
        };
      }
    }
  });
}

/** Watches each key on each connection. Returns a function that waits until all see a change. */
async function watchKeys(
  drivers: readonly Driver[],
  keys: readonly string[],
): Promise<(key: string) => Promise<void>> {
  const listeners = new Map<string, () => void>();
  await parallel(drivers.length * keys.length, 1_000, (index) => {
    const driver = drivers[Math.floor(index / keys.length)];
    const key = keys[index % keys.length] as string;
    assert(driver?.watch !== undefined);
    return driver.watch(key, () => listeners.get(key)?.());
  });
  return (key) =>
    new Promise((resolve) => {
      let seen = 0;
      listeners.set(key, () => {
        seen += 1;
        if (seen === drivers.length) resolve();
      });
    });
}
