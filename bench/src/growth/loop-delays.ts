import { renameSync, writeFileSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';

/** How late timers fired because the event loop was busy. */
export interface LoopDelays {
  readonly p999Ms: number;
  readonly maxMs: number;
}

/** The sampling interval. The histogram records the time between two samples in nanoseconds. */
const RESOLUTION_MS = 1;

/** Starts monitoring this process. The returned function reports the delays since its last call. */
export function watchLoop(): () => LoopDelays {
  const histogram = monitorEventLoopDelay({ resolution: RESOLUTION_MS });
  histogram.enable();
  const delayMs = (nanoseconds: number): number => {
    return Math.max(0, Math.round(nanoseconds / 1e5) / 10 - RESOLUTION_MS);
  };
  return () => {
    const p999Ms = delayMs(histogram.percentile(99.9));
    const delays: LoopDelays = { p999Ms, maxMs: delayMs(histogram.max) };
    histogram.reset();
    return delays;
  };
}

/**
 * This module is preloaded into a node, so that the measured program is the one that ships. On
 * SIGUSR2, it writes the delays to a file and resets them.
 */
function record(file: string): void {
  const delays = watchLoop();
  process.on('SIGUSR2', () => {
    writeFileSync(`${file}.part`, JSON.stringify(delays()));
    renameSync(`${file}.part`, file);
  });
}

const file = process.env['BENCH_LOOP_DELAYS'];
if (file !== undefined) record(file);
