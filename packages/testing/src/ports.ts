import type { Logger } from '@raftd/server';
import type { AutoClock } from './auto-clock.js';

/** The virtual wall clock's start. It is fixed so that fencing tokens are the same in every run. */
const START_WALL_MS = Date.UTC(2026, 0, 1);

const ignore = (): void => undefined;

/** A logger that discards everything. Tests see failures as rejected calls instead. */
export const SILENT: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };

/** All virtual processes share these clocks. */
export function clockOf(time: AutoClock): { monotonicMs(): number; wallMs(): number } {
  return { monotonicMs: () => time.nowMs, wallMs: () => START_WALL_MS + time.nowMs };
}
