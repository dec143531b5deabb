import { defineConfig } from 'vitest/config';
import { COUNTS_VARIABLE, CountingReporter } from './scripts/src/test/counts.js';
import {
  BRANCHES_VARIABLE,
  PROJECTS,
  SOAK_TAGS,
  VERBOSE_VARIABLE,
} from './scripts/src/test/projects.js';

// Sources, not dist: one truth while developing. Real processes (test/) run dist.
const source = { conditions: ['@raftd/source', 'node'] };

// Set by npm test, which ends with the counts.
const countsFile = process.env[COUNTS_VARIABLE];
const isVerbose = process.env[VERBOSE_VARIABLE] !== undefined;
const branches = Object.entries<number>(JSON.parse(process.env[BRANCHES_VARIABLE] ?? '{}'));

export default defineConfig({
  ssr: { resolve: source },
  resolve: source,
  test: {
    pool: 'forks',
    // By itself it leaves a core idle, which on two of them doubles the time.
    maxWorkers: '100%',
    disableConsoleIntercept: isVerbose,
    reporters: [
      isVerbose ? 'verbose' : 'default',
      ...(countsFile === undefined ? [] : [new CountingReporter(countsFile)]),
    ],
    // Tests wait for a condition with `expect.poll`. The limit only ends a wait that would hang.
    expect: { poll: { timeout: 60_000, interval: 20 } },
    tags: Object.entries(SOAK_TAGS).map(([name, description]) => ({ name, description })),
    setupFiles: ['test/suites/property-seed.ts'],
    projects: PROJECTS.map(({ name, include, exclude = [], timeoutMs, sharesProcess = false }) => ({
      extends: true,
      test: {
        name,
        include: [...include],
        exclude: ['**/node_modules/**', ...exclude],
        testTimeout: timeoutMs,
        hookTimeout: timeoutMs,
        isolate: !sharesProcess,
        setupFiles: ['processes', 'long', 'smoke'].includes(name)
          ? ['test/suites/node-crashes.ts']
          : [],
        // Each file starts a cluster, so by default two run at once, after the other projects.
        ...(['processes', 'long'].includes(name) && { maxWorkers: 2, sequence: { groupOrder: 1 } }),
      },
    })),
    coverage: {
      provider: 'v8',
      enabled: branches.length > 0,
      include: ['packages/raft/src/**', 'packages/coordinator/src/**'],
      reporter: ['text-summary'],
      thresholds: Object.fromEntries(
        branches.map(([name, percentage]) => [`packages/${name}/src/**`, { branches: percentage }]),
      ),
    },
  },
});
