/**
 * Estimates how long a write usually takes, from the previous estimate and the latest write. The
 * estimate at most halves, so that it covers a disk whose speed varies. It rises by at most
 * `riseMaxMs`, so that one outage does not make a disk count as slow for long.
 */
export function nextWriteMs(usualMs: number, tookMs: number, riseMaxMs: number): number {
  return Math.min(Math.max(tookMs, usualMs / 2), usualMs + riseMaxMs);
}
