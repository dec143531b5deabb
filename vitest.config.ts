import { defineConfig } from 'vitest/config';
import { BUILT, builtModules } from './scripts/src/test/built-modules.js';

/** The property test of Raft's safety, and real clusters that need no program but Node.js. */
const SMOKE = [
  'sim/test/safety.property.test.ts',
  'test/processes/cluster/leader-kill.test.ts',
  'test/processes/raftctl/range.test.ts',
];
const CORE = ['packages/{raft,coordinator}/test/**/*.test.ts', 'test/suites/raft-traces.test.ts'];
const SUFFIXED = '**/*.{isolated,mocks,slow,soak,checkers}.test.ts';

const quick = { testTimeout: 120_000, hookTimeout: 120_000 };
const slow = { testTimeout: 900_000, hookTimeout: 900_000 };
const real = {
  testTimeout: 300_000,
  hookTimeout: 300_000,
  setupFiles: ['test/suites/node-crashes.ts'],
};

/** The path and name of a file decide its project. scripts/src/test.ts makes suites of these. */
const PROJECTS = {
  unit: {
    include: ['{packages,bench,test,scripts}/**/*.test.ts'],
    exclude: [...CORE, SUFFIXED, 'test/processes/**'],
    isolate: false,
    ...quick,
  },
  core: { include: CORE, isolate: false, ...quick },
  isolated: { include: ['**/*.isolated.test.ts'], ...quick },
  mocks: { include: ['**/*.mocks.test.ts'], exclude: ['**/*.slow.*'], ...quick },
  smoke: { include: SMOKE, ...real },
  slow: { include: ['**/*.slow.test.ts'], ...slow },
  'slow-mocks': { include: ['**/*.slow.mocks.test.ts'], ...slow },
  sim: { include: ['sim/**/*.test.ts'], exclude: [...SMOKE, SUFFIXED], isolate: false, ...slow },
  soak: { include: ['**/*.soak.test.ts'], ...slow },
  checkers: { include: ['**/*.checkers.test.ts'], ...slow },
  // Each file starts a cluster, so by default two run at once, after the other projects.
  processes: {
    include: ['test/processes/**/*.test.ts'],
    exclude: SMOKE,
    maxWorkers: 2,
    sequence: { groupOrder: 1 },
    ...real,
  },
};

const source = { conditions: ['@raftd/source', 'node'] };

/** By mode, the percentage of branches that the selected tests alone must cover. */
const BRANCHES: Record<string, Record<string, number>> = {
  'core-coverage': { raft: 95, coordinator: 95 },
  'sim-coverage': { raft: 98, coordinator: 95 },
};

// `npm test` builds first, and passes `--mode build`. Vitest by itself runs the sources.
export default defineConfig(({ mode }) => ({
  test: {
    pool: 'forks',
    // In another zone, a job without the option `timezone` prints a warning.
    env: { TZ: 'UTC' },
    // By itself it leaves a core idle, which on two of them doubles the time.
    maxWorkers: '100%',
    exclude: ['**/node_modules/**'],
    // Tests wait for a condition with `expect.poll`. The limit only ends a wait that would hang.
    expect: { poll: { timeout: 60_000, interval: 50 } },
    // The soak jobs of these names run the tests that have them.
    tags: [{ name: 'programs' }, { name: 'stores' }, { name: 'libraries' }],
    setupFiles: ['test/suites/property-seed.ts', 'test/suites/expected-outages.ts'],
    server: { deps: { external: [BUILT] } },
    projects: Object.entries(PROJECTS).map(([name, test]) => ({
      extends: true,
      // Vitest mocks and reloads only the modules that it compiles.
      ...(mode === 'build' && !name.endsWith('mocks')
        ? { plugins: [builtModules()] }
        : { ssr: { resolve: source }, resolve: source }),
      test: { name, ...test },
    })),
    coverage: {
      provider: 'v8',
      enabled: mode in BRANCHES,
      include: ['packages/raft/src/**', 'packages/coordinator/src/**'],
      reporter: ['text-summary'],
      thresholds: Object.fromEntries(
        Object.entries(BRANCHES[mode] ?? {}).map(([name, branches]) => [
          `packages/${name}/src/**`,
          { branches },
        ]),
      ),
    },
  },
}));
