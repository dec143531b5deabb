import { detectBySeeds } from './detect-seeds.js';
import type { Detector } from './bug.js';
import { loadedModules } from './hooks.js';
import type { DetectionMessage, DetectionRequest, DetectionResult } from './orders.js';

// A child process that runs the checkers against the mutant that register.js loaded.

process.on('message', (orders: DetectionRequest) => {
  hunt(orders).then(
    () => process.disconnect(),
    (error: unknown) => {
      process.stderr.write(`${error instanceof Error ? (error.stack ?? '') : String(error)}\n`);
      process.exit(1);
    },
  );
});

async function hunt(orders: DetectionRequest): Promise<void> {
  for (const by of orders.by) {
    for await (const result of resultsOf(by, orders)) {
      assertPlanted(orders.urls);
      tell({ type: 'result', result });
    }
  }
}

/** Loads only the harness that it needs, which shortens the start of each process. */
async function* resultsOf(by: Detector, orders: DetectionRequest): AsyncGenerator<DetectionResult> {
  if (by.startsWith('explore:')) {
    const { detectByScope } = await import('./detect-scope.js');
    yield detectByScope(by, orders.caughtBy);
    return;
  }
  const trySeed =
    by === 'storm'
      ? (await import('./detect-storm.js')).tryStorm
      : (await import('./detect-schedule.js')).trySchedule;
  for (const range of orders.ranges) {
    yield await detectBySeeds(by, orders, range, (seed) => {
      tell({ type: 'progress' });
      return trySeed(seed, { ...orders, by: [by] }, range);
    });
  }
}

function assertPlanted(urls: readonly string[]): void {
  const loaded = loadedModules();
  const missing = urls.filter((url) => !loaded.has(url));
  if (missing.length > 0)
    throw new Error(`mutated modules were never loaded: ${missing.join(', ')}`);
}

function tell(message: DetectionMessage): void {
  process.send?.(message);
}
