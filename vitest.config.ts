import { defineConfig } from 'vitest/config';
import { BUILT, builtModules } from './scripts/src/test/built-modules.js';
import { COUNTS_VARIABLE, CountingReporter } from './scripts/src/test/counts.js';
import { ProgressReporter } from './scripts/src/test/progress.js';
import {
  BRANCHES_VARIABLE,
  BUILT_VARIABLE,
  OUTPUT_VARIABLE,
  PROJECTS,
  SOAK_TAGS,
} from './scripts/src/test/projects.js';
import { LongestFirst } from './scripts/src/test/sequencer.js';

// `npm test` builds first, and runs the build. Vitest by itself runs the sources.
const isBuilt = process.env[BUILT_VARIABLE] !== undefined;
const source = { conditions: ['@raftd/source', 'node'] };

// Set by npm test, which ends with the counts.
const countsFile = process.env[COUNTS_VARIABLE];
const output = process.env[OUTPUT_VARIABLE];
const isVerbose = output === 'verbose';
const branches = Object.entries<number>(JSON.parse(process.env[BRANCHES_VARIABLE] ?? '{}'));

export default defineConfig({
  test: {
    pool: 'forks',
    // In another zone, a job without the option `timezone` prints a warning.
    env: { TZ: 'UTC' },
    // By itself it leaves a core idle, which on two of them doubles the time.
    maxWorkers: '100%',
    disableConsoleIntercept: isVerbose,
    reporters: [
      ...(output === 'quiet' ? ['minimal', new ProgressReporter()] : [output ?? 'default']),
      ...(countsFile === undefined ? [] : [new CountingReporter(countsFile)]),
    ],
    // Tests wait for a condition with `expect.poll`. The limit only ends a wait that would hang.
    expect: { poll: { timeout: 60_000, interval: 50 } },
    tags: Object.entries(SOAK_TAGS).map(([name, description]) => ({ name, description })),
    setupFiles: ['test/suites/property-seed.ts'],
    sequence: { sequencer: LongestFirst },
    server: { deps: { external: [BUILT] } },
    projects: PROJECTS.map(
      ({ name, include, exclude = [], timeoutMs, sharesProcess, needsSources }) => ({
        extends: true,
        ...(isBuilt && !needsSources
          ? { plugins: [builtModules()] }
          : { ssr: { resolve: source }, resolve: source }),
        test: {
          name,
          include: [...include],
          exclude: ['**/node_modules/**', ...exclude],
          testTimeout: timeoutMs,
          hookTimeout: timeoutMs,
          isolate: !sharesProcess,
          setupFiles: ['processes', 'smoke'].includes(name) ? ['test/suites/node-crashes.ts'] : [],
          // Each file starts a cluster, so by default two run at once, after the other projects.
          ...(name === 'processes' && { maxWorkers: 2, sequence: { groupOrder: 1 } }),
        },
      }),
    ),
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
