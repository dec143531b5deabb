import type { TrueClock } from './clock.js';

/** A source of timed events, such as the network, a disk or a timer. */
export interface TimedSource {
  /** Returns the true time of this source's next event, or undefined if it has none. */
  nextDueMs(): number | undefined;
  runDue(): void;
}

/** More events than this in one call indicate an endless loop. */
const EVENTS_MAX = 200_000;

/** Runs events in time order until `endMs`. Ties go to the source listed first. */
export function runUntil(clock: TrueClock, sources: readonly TimedSource[], endMs: number): void {
  for (let count = 0; ; count += 1) {
    if (count > EVENTS_MAX) throw new Error(`too many events before ${endMs} ms`);
    let earliest: TimedSource | undefined;
    let earliestMs = endMs;
    for (const source of sources) {
      const dueMs = source.nextDueMs();
      if (dueMs === undefined || dueMs > endMs) continue;
      if (earliest !== undefined && dueMs >= earliestMs) continue;
      earliest = source;
      earliestMs = dueMs;
    }
    if (earliest === undefined) break;
    // Overdue events run now, because time never goes back.
    clock.moveTo(Math.max(clock.nowMs, earliestMs));
    earliest.runDue();
  }
  clock.moveTo(endMs);
}
