import type { Exploration } from '../harnesses/explore/scope.js';
import type { Detector } from './bug.js';
import { detectBySchedule } from './detect-schedule.js';
import { detectByScope } from './detect-scope.js';
import { detectByStorm } from './detect-storm.js';
import { loadedModules } from './loaded.js';
import { searchOf, STORMS } from './detectors.js';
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

async function* resultsOf(by: Detector, orders: DetectionRequest): AsyncGenerator<DetectionResult> {
  if (by.startsWith('explore:')) {
    const search = (): Exploration => searchOf(by.slice('explore:'.length));
    yield detectByScope(by, search, orders.caughtBy);
    return;
  }
  const onSeed = (): void => {
    tell({ type: 'progress' });
  };
  for (const range of orders.ranges) {
    if (by !== 'storm') yield detectBySchedule({ ...orders, by: [by] }, range, onSeed);
    else yield await detectByStorm(STORMS, orders, range, onSeed);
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
