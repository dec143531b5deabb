import { createHash, randomBytes, randomInt } from 'node:crypto';
import type { Clock, Timers } from '@raftd/server';

export const systemClock: Clock = {
  monotonicMs: () => performance.now(),
  wallMs: () => Date.now(),
};

/** `defer` runs in the event loop's check phase, after ready sockets have been read. */
export const systemTimers: Timers = {
  after: (delayMs, callback) => {
    const timer = setTimeout(callback, delayMs);
    return () => clearTimeout(timer);
  },
  defer: (callback) => {
    setImmediate(callback);
  },
};

const DRAWS = 2 ** 47;

/**
 * A cryptographically random number in [0, 1), so that no two nodes draw the same series of numbers
 * (R-011).
 */
export function systemRandom(): number {
  return randomInt(DRAWS) / DRAWS;
}

/** Returns a random id that distinguishes a node's new data from any data that it had before. */
export function drawIncarnation(): string {
  return randomBytes(16).toString('hex');
}

/** The hash from which a cluster id is made: the first 128 bits of SHA-256, in hexadecimal. */
export function clusterHash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 32);
}
