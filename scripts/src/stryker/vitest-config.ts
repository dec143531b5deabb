// Vitest's configuration under Stryker, which ends a mutant's run at the first failed test.

import type { ViteUserConfig } from 'vitest/config';
import { BaseSequencer, type TestModule, type TestSpecification } from 'vitest/node';

/** For each test file, how often it has failed lately, and how long it took when it last passed. */
const history = new Map<string, { failures: number; costMs: number }>();
const IMPORT_MS = 30;

function record(file: TestModule): void {
  if (file.state() === 'skipped' || file.children.size === 0) return;
  const { failures = 0, costMs = IMPORT_MS } = history.get(file.moduleId) ?? {};
  history.set(file.moduleId, {
    failures: failures * 0.7 + (file.ok() ? 0.01 : 1),
    costMs: file.ok() ? IMPORT_MS + file.diagnostic().duration : costMs,
  });
}

function failuresPerMs({ moduleId }: TestSpecification): number {
  const { failures = 0.1, costMs = IMPORT_MS } = history.get(moduleId) ?? {};
  return failures / costMs;
}

/** Stryker works through a source file in order, so the same tests tend to fail again. */
class LikelyFailuresFirst extends BaseSequencer {
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return Promise.resolve([...files].sort((a, b) => failuresPerMs(b) - failuresPerMs(a)));
  }
}

/** Runs the test files on the sources. */
export function configFor(files: readonly string[]): ViteUserConfig {
  const resolve = { conditions: ['@raftd/source', 'node'] };
  return {
    resolve,
    ssr: { resolve },
    test: {
      setupFiles: [
        'scripts/src/stryker/stop-at-failure.ts',
        'test/suites/property-seed.ts',
        'test/suites/expected-outages.ts',
      ],
      testTimeout: 120_000,
      hookTimeout: 120_000,
      expect: { poll: { timeout: 60_000, interval: 50 } },
      reporters: [{ onTestModuleEnd: record }],
      sequence: { sequencer: LikelyFailuresFirst, setupFiles: 'list' },
      projects: [false, true].map((isolate) => ({
        extends: true,
        test: {
          name: isolate ? 'isolated' : 'unit',
          include: files.filter((file) => /\.(isolated|mocks)\./.test(file) === isolate),
          isolate,
          sequence: { groupOrder: isolate ? 2 : 1 },
        },
      })),
    },
  };
}
