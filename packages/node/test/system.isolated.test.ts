import { afterEach, expect, test, vi } from 'vitest';
import { systemRandom } from '../src/host/system.js';

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

test('R-011: nodes do not share a random sequence', () => {
  vi.useFakeTimers({ now: 0 });
  vi.spyOn(Math, 'random').mockReturnValue(0.5);
  const drawn = Array.from({ length: 1000 }, systemRandom);
  expect(new Set(drawn).size).toBe(drawn.length);
  expect(drawn.every((one) => one >= 0 && one < 1)).toBe(true);
});
