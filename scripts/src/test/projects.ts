import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { withSlashes } from '../platform.js';

/** A vitest project. */
export interface TestProject {
  readonly name: string;
  readonly include: readonly string[];
  readonly exclude?: readonly string[];
  readonly timeoutMs: number;
  /** Runs many files in one process, which saves loading and compiling the sources for each. */
  readonly sharesProcess?: boolean;
  /** Never runs the build, because vitest mocks and reloads only the modules that it compiles. */
  readonly needsSources?: boolean;
}

/** One run of vitest. */
export interface TestRun {
  readonly projects: readonly string[];
  /** The number of files at a time. Default: one per core. */
  readonly workers?: number;
  readonly branches?: Percentages;
  /** Prints only its progress and its failures. */
  readonly isQuiet?: boolean;
  /** If set, it runs at the same time as the suite's other runs, with this niceness. */
  readonly backgroundNice?: number;
}

/** By package, the percentage of branches that a set of tests alone must cover. */
export type Percentages = Readonly<Record<string, number>>;

/** The variable that passes a run's `branches` to vitest.config.ts, as JSON. */
export const BRANCHES_VARIABLE = 'RAFTD_TEST_BRANCHES';

/** With `verbose`, vitest.config.ts prints each test and its output at once. Also: `quiet`. */
export const OUTPUT_VARIABLE = 'RAFTD_TEST_OUTPUT';

/** If this variable is set, the build is current, and tests run it instead of the sources. */
export const BUILT_VARIABLE = 'RAFTD_TEST_BUILT';

/** Coverage slows the simulator too much for CI, so only `npm run soak` requires this. */
export const SIM_BRANCHES: Percentages = { raft: 98, coordinator: 95 };

/**
 * Package tests that take more than about five CPU seconds, except in packages with required
 * coverage.
 */
const SLOW = [
  'packages/client/test/calls/overloaded-leader.slow.test.ts',
  'packages/client/test/elections/fail-closed.slow.test.ts',
  'packages/client/test/calls/lease-throttle.slow.test.ts',
  'packages/client/test/calls/write-queue.slow.test.ts',
  'packages/gateway/test/parsers.slow.test.ts',
  'packages/node/test/neighbor-search.slow.test.ts',
  'packages/node/test/recovery-search.slow.test.ts',
  'packages/protocol/test/fuzz.slow.test.ts',
  'packages/server/test/catching-up.slow.test.ts',
  'packages/server/test/state-checks.slow.test.ts',
  'packages/storage/test/random-damage.slow.test.ts',
  'packages/testing/test/grace-faults.slow.test.ts',
  'packages/testing/test/jobs/control.slow.test.ts',
  'packages/testing/test/jobs/dates.slow.test.ts',
  'packages/testing/test/jobs/limits.slow.test.ts',
  'packages/testing/test/jobs/model.slow.test.ts',
  'packages/testing/test/jobs/outcomes.slow.test.ts',
  'packages/testing/test/jobs/sharing.slow.test.ts',
  'packages/testing/test/leases.slow.test.ts',
  'packages/testing/test/lost-replies.slow.test.ts',
  'packages/testing/test/reclaim.slow.test.ts',
  'packages/testing/test/settlement.slow.test.ts',
  'packages/testing/test/several-locks.slow.test.ts',
  'packages/testing/test/shards.slow.test.ts',
  'packages/testing/test/stale-knowledge.slow.test.ts',
];

const SLOW_MOCKS = [
  'packages/cli/test/raftctl/commands.slow.mocks.test.ts',
  'test/suites/fencing/files.slow.mocks.test.ts',
];

/** Real three-node clusters. These must need no program other than Node.js. */
const SMOKE_PROCESSES = [
  'test/processes/cluster/leader-kill.test.ts',
  'test/processes/raftctl/range.test.ts',
];

/** The files that start first in their runs. Each run prints its slowest files. */
export const LONGEST: readonly string[] = [
  'sim/test/safety.property.test.ts',
  'test/processes/cluster/leader-kill.test.ts',
  ...[
    ...['releases/compatibility', 'recovery/recovery', 'fencing/mysql', 'fencing/postgres'],
    ...['manual/how-tos', 'packaging/install', 'workers/exit', 'workers/endings', 'storage/kills'],
    ...['manual/guide-programs', 'monitoring/dashboard', 'recovery/backup', 'cluster/membership'],
    ...['recovery/rejoin', 'recovery/neighbors', 'network/port', 'cluster/sick-nodes'],
    ...['manual/demo', 'monitoring/prometheus', 'security/tls-migration', 'fencing/bank'],
  ].map((name) => `test/processes/${name}.test.ts`),
];

/** At most one leader per term, among other invariants. */
const SAFETY = 'sim/test/safety.property.test.ts';

/** Searches and replays that a change of timing affects. `npm run soak -- checkers` runs them. */
const CHECKERS = [
  'sim/test/mutants/recorded.checkers.test.ts',
  'sim/test/mutants/sample.checkers.test.ts',
];

/**
 * Random samples that only `npm run soak -- coverage` runs. CI relies on its storms and
 * regression tests instead.
 */
const SOAK = [
  'sim/test/broken.property.soak.test.ts',
  'sim/test/disks-and-clocks.property.soak.test.ts',
  'sim/test/liveness.property.soak.test.ts',
  'sim/test/membership.property.soak.test.ts',
  'sim/test/linearizability/fuzz.soak.test.ts',
  'sim/test/machines/etcd.property.soak.test.ts',
  'sim/test/machines/fuzz-commands.soak.test.ts',
  'sim/test/machines/permissions.property.soak.test.ts',
  'sim/test/storm/storms.soak.test.ts',
];

/** Tests with one of these tags run in the soak job of that name, and not in the suites. */
export const SOAK_TAGS: Readonly<Record<'releases' | 'programs', string>> = {
  releases: 'clients, nodes and workers of older releases beside the current ones',
  programs:
    'the slowest runs of other programs: etcd, Patroni, Jest, tsc, Helm, Prisma 8 and Chromium',
};

const SIM = 'sim/test/**/*.test.ts';
const PROCESSES = 'test/processes/**/*.test.ts';

const ROOT = new URL('../../../', import.meta.url);

/** The files that have a test with this tag. Vitest would import every file to find them. */
export function filesTagged(tag: keyof typeof SOAK_TAGS): readonly string[] {
  const tagged = new RegExp(`\\btags: .*'${tag}'`);
  return readdirSync(new URL('test/processes/', ROOT), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.test.ts'))
    .map((file) => `test/processes/${file}`)
    .filter((path) => tagged.test(readFileSync(new URL(path, ROOT), 'utf8')));
}

/** The test files in these folders, except those that `SLOW` lists, whose text passes `check`. */
function filesIn(folders: readonly string[], check: (text: string) => boolean): readonly string[] {
  return folders
    .flatMap((folder) => {
      const files = readdirSync(new URL(folder, ROOT), { recursive: true, encoding: 'utf8' });
      return files.map((file) => `${folder}/${withSlashes(file)}`);
    })
    .filter((path) => path.endsWith('.test.ts') && !SLOW.includes(path))
    .filter((path) => check(readFileSync(new URL(path, ROOT), 'utf8')));
}

/** Matches a test that changes or measures its whole process: mocks, fake timers, the heap. */
const NEEDS_OWN_PROCESS =
  /\bvi\.(?!fn|wait)|\bgc\b|globalThis|\bprocess\.(?!env\['RAFTD_SEED|platform|execPath)/;

/** These alone must reach the required coverage. */
const CORE = [
  ...filesIn(['packages/raft/test', 'packages/coordinator/test'], () => true),
  'test/suites/raft-traces.test.ts',
];

const PACKAGE_TESTS = readdirSync(new URL('packages', ROOT))
  .map((name) => `packages/${name}/test`)
  .filter((folder) => existsSync(new URL(folder, ROOT)));
const otherFiles = (check: (text: string) => boolean): readonly string[] =>
  filesIn([...PACKAGE_TESTS, 'scripts/test', 'test/suites'], check).filter(
    (path) => ![...CORE, ...SLOW_MOCKS].includes(path),
  );
const SHARED = otherFiles((text) => !NEEDS_OWN_PROCESS.test(text));
const MOCKS = otherFiles((text) => /\bvi\.(mock|doMock|resetModules)\(/.test(text));

/** `unit` takes every test file that no other project takes, so none can be left out. */
export const PROJECTS: readonly TestProject[] = [
  {
    name: 'unit',
    include: ['{packages,sim,bench,test,scripts}/**/*.test.ts'],
    exclude: [...CORE, ...SHARED, ...MOCKS, ...SLOW, ...SLOW_MOCKS, SIM, PROCESSES],
    timeoutMs: 120_000,
  },
  { name: 'core', include: CORE, timeoutMs: 120_000, sharesProcess: true },
  { name: 'shared', include: SHARED, timeoutMs: 120_000, sharesProcess: true },
  { name: 'mocks', include: MOCKS, timeoutMs: 120_000, needsSources: true },
  { name: 'smoke', include: [SAFETY, ...SMOKE_PROCESSES], timeoutMs: 300_000 },
  { name: 'slow', include: SLOW, timeoutMs: 900_000 },
  { name: 'slow-mocks', include: SLOW_MOCKS, timeoutMs: 900_000, needsSources: true },
  {
    name: 'sim',
    include: [SIM],
    exclude: [SAFETY, ...SOAK, ...CHECKERS],
    timeoutMs: 900_000,
    sharesProcess: true,
  },
  { name: 'soak', include: SOAK, timeoutMs: 900_000 },
  { name: 'checkers', include: CHECKERS, timeoutMs: 900_000 },
  { name: 'processes', include: [PROCESSES], exclude: SMOKE_PROCESSES, timeoutMs: 300_000 },
];

const QUICK = ['smoke', 'shared', 'mocks', 'unit'];

/** `quick` is `npm test`, and `full` is `npm run test:full`. `gated` is `quick` with coverage. */
export const SUITES: Readonly<Record<'quick' | 'gated' | 'full', readonly TestRun[]>> = {
  quick: [{ projects: [...QUICK, 'core'], isQuiet: true }],
  gated: [
    { projects: QUICK, isQuiet: true },
    { projects: ['core'], workers: 1, branches: { raft: 95, coordinator: 95 }, backgroundNice: 0 },
  ],
  full: [
    // Tests of real processes often wait, and the others use the time that they leave.
    { projects: ['processes'], workers: 3 },
    { projects: ['slow', 'slow-mocks', 'sim'], workers: 1, backgroundNice: 5 },
  ],
};
