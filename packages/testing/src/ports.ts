import type { Logger } from '@raftd/server';
import type { AutoClock } from './auto-clock.js';

/**
 * The start time of the virtual wall clock. Fencing tokens are derived from the wall clock, so a
 * fixed start gives the same tokens in every run.
 */
const START_WALL_MS = Date.UTC(2026, 0, 1);

const ignore = (): void => undefined;

/** A logger that discards everything. Tests detect failures through rejected calls, not logs. */
export const SILENT: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };

/**
 * Returns a monotonic clock and a wall clock. Both follow virtual time, so they are the same for
 * all virtual processes.
 */
export function clockOf(time: AutoClock): { monotonicMs(): number; wallMs(): number } {
  return { monotonicMs: () => time.nowMs, wallMs: () => START_WALL_MS + time.nowMs };
}
