import type { Breakage } from './converge.js';
import type { Schedule } from './schedule.js';

const WAYS: readonly Breakage[] = ['down', 'frozen', 'isolated', 'mute', 'deaf'];

/**
 * Uses the seed to choose a minority of the initial members that stay faulty, and a fault for each.
 */
export function drawBreakage({ profile: { seed, nodeCount } }: Schedule): Map<number, Breakage> {
  const count = seed % (Math.floor((nodeCount - 1) / 2) + 1);
  const broken = new Map<number, Breakage>();
  for (let at = 0; at < count; at += 1) {
    const way = WAYS[Math.floor(seed / 7 + at) % WAYS.length];
    if (way !== undefined) broken.set((Math.floor(seed / 3) + at) % nodeCount, way);
  }
  return broken;
}
