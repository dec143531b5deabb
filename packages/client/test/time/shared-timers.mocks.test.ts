import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { SharedTimers } from '../../src/time/shared-timers.js';

// The class bypasses the global timers, which are the ones that can be faked.
vi.mock('node:timers', () => ({
  setTimeout: (callback, delayMs) => setTimeout(callback, delayMs),
  clearTimeout: (timer) => clearTimeout(timer),
}));
vi.mock('node:perf_hooks', () => ({ performance: { now: () => performance.now() } }));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('runs equal deadlines on one timer, except those that were cancelled', () => {
  const timers = new SharedTimers();
  const fired: string[] = [];
  timers.after(100, () => cancel());
  const cancel = timers.after(100, () => fired.push('cancelled'));
  vi.advanceTimersByTime(40);
  timers.after(60, () => fired.push('joined'));
  timers.after(61, () => fired.push('later'));
  expect(vi.getTimerCount()).toBe(2);
  vi.advanceTimersByTime(60);
  expect(fired).toEqual(['joined']);
});

it('keeps the process alive only until the last callback is cancelled', () => {
  const timers = new SharedTimers();
  const [first, second] = [timers.after(100, vi.fn()), timers.after(100, vi.fn())];
  first();
  first();
  expect(vi.getTimerCount()).toBe(1);
  second();
  expect(vi.getTimerCount()).toBe(0);
  timers.after(100, vi.fn());
  expect(vi.getTimerCount()).toBe(1);
});
