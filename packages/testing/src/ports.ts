import type { Logger, Ports } from '@raftd/server';
import type { AutoClock } from './auto-clock.js';

const ignore = (): void => undefined;

/** A logger that discards everything. Tests detect failures through rejected calls, not logs. */
export const SILENT: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };

/** Hash functions that match no API token or password. Test clients have neither. */
export const NO_SECRETS: Ports['hashes'] = {
  digest: () => 'none',
  fingerprint: (text) => text,
  derive: (_password, _salt, done) => done(undefined),
};

/**
 * Returns a monotonic clock and a wall clock that both follow virtual time. `originMs` returns the
 * wall time at virtual time 0.
 */
export function clockOf(
  time: AutoClock,
  originMs: () => number,
): { monotonicMs(): number; wallMs(): number } {
  return { monotonicMs: () => time.nowMs, wallMs: () => originMs() + time.nowMs };
}
