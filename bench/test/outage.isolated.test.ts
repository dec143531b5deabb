import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { measureOutage } from '../src/outage.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

const DURING_OUTAGE = {
  fail: () => Promise.reject(new Error('down')),
  hang: () => new Promise(() => undefined),
  'back off for 20 s': () => sleep(20_000),
};

async function measure(outageMs: number, during: () => Promise<unknown>, startsAfterMs = 0) {
  let downAtMs = Infinity;
  const isDown = () => performance.now() >= downAtMs && performance.now() < downAtMs + outageMs;
  const measured = measureOutage({
    write: () => (isDown() ? during() : sleep(25)),
    fault: () => (downAtMs = performance.now() + startsAfterMs),
  });
  return (await Promise.all([measured, vi.runAllTimersAsync()]))[0];
}

it.each(Object.entries(DURING_OUTAGE))(
  'measures a known outage while writes %s',
  async (_, how) => {
    for (const outageMs of [0, 80, 7_000]) {
      expect(Math.abs((await measure(outageMs, how)) - outageMs)).toBeLessThanOrEqual(20);
    }
  },
);

it('does not mistake writes that succeed just after the fault for a recovery', async () => {
  expect(await measure(3_000, DURING_OUTAGE.fail, 50)).toBeGreaterThanOrEqual(3_000);
});

it('fails if the system never recovers', async () => {
  await expect(measure(Infinity, DURING_OUTAGE.hang)).rejects.toThrow('did not recover');
});
