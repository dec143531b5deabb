import { Rng } from '../../../kernel/random.js';
import type { ClientOperation } from '../../workload/operation.js';
import type { TimedCommand } from '../command.js';
import type { StormProfile } from '../profile.js';

/**
 * The simulator identifies elections by number. The exclusive elections use 0 to 2, and the shared
 * lock and the semaphore use the next two.
 */
export const SHARED_LOCK = 3;
export const SEMAPHORE = 4;

/** The semaphore's size, which all its users share. */
const PERMITS = 2;

/** The mean time between bursts of lock requests. */
const GAP_MS = 14_000;
const CROWD: readonly [least: number, most: number] = [3, 5];
/** The percentage of requests for the shared lock that are exclusive. */
const ALONE_PERCENT = 30;

/** Sometimes makes several clients compete for a shared lock or semaphore. */
export function drawLocks(seed: number, profile: StormProfile): readonly TimedCommand[] {
  const rng = new Rng(seed, 'locks');
  const commands: TimedCommand[] = [];
  for (let atMs = rng.between(0, GAP_MS); ; atMs += rng.between(0, 2 * GAP_MS)) {
    const isSemaphore = rng.percent(50);
    for (let left = rng.whole(...CROWD); left > 0; left -= 1) {
      if (atMs >= profile.stormMs) return commands;
      const client = rng.whole(0, profile.clientCount - 1);
      const operation = drawAcquire(rng, isSemaphore);
      commands.push({ atMs, command: { type: 'operate', client, operation } });
      atMs += rng.skewed(10, 2_000);
    }
  }
}

function drawAcquire(rng: Rng, isSemaphore: boolean): ClientOperation {
  const isAlone = rng.percent(ALONE_PERCENT) && !isSemaphore;
  return {
    type: 'acquire',
    election: isSemaphore ? SEMAPHORE : SHARED_LOCK,
    ...(!isAlone && { permits: isSemaphore ? PERMITS : 0 }),
    ttlMs: Math.round(rng.skewed(500, 8_000)),
    holdMs: Math.round(rng.skewed(500, 8_000)),
    workEveryMs: Math.round(rng.skewed(500, 3_000)),
    waitMs: rng.percent(20) ? Math.round(rng.skewed(20, 6_000)) : undefined,
    end: rng.percent(75) ? 'release' : 'abandon',
  };
}
