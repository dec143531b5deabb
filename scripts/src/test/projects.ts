/** A vitest project, and the command that runs it. */
export interface TestProject {
  readonly name: string;
  /** `quick` is `npm test`; `full` is `npm run test:full`. */
  readonly suite: 'quick' | 'full';
  readonly include: readonly string[];
  readonly exclude?: readonly string[];
  readonly timeoutMs: number;
  readonly branches?: Percentages;
}

/** By package, the percentage of branches that a set of tests alone must cover. */
export type Percentages = Readonly<Record<string, number>>;

/** Coverage slows the simulator too much for CI, so only `npm run soak` requires this. */
export const SIM_BRANCHES: Percentages = { raft: 98, coordinator: 95 };

/**
 * Package tests that take more than about five CPU seconds, except in packages with required
 * coverage.
 */
const SLOW = [
  'packages/client/test/crowd.test.ts',
  'packages/client/test/fail-closed.test.ts',
  'packages/protocol/test/fuzz.test.ts',
  'packages/server/test/catching-up.test.ts',
  'packages/server/test/state-checks.test.ts',
  'packages/storage/test/random-damage.test.ts',
  'packages/testing/test/grace-faults.test.ts',
  'packages/testing/test/leases.test.ts',
  'packages/testing/test/lost-replies.test.ts',
  'packages/testing/test/reclaim.test.ts',
  'packages/testing/test/settlement.test.ts',
];

/** Real three-node clusters. These must need no program other than Node.js. */
const SMOKE_PROCESSES = ['test/processes/leader-kill.test.ts', 'test/processes/range.test.ts'];

/** At most one leader per term, among other invariants. */
const SAFETY = 'sim/test/safety.property.test.ts';

const SIM = 'sim/test/**/*.test.ts';
const PROCESSES = 'test/processes/**/*.test.ts';

/** `unit` takes every test file that no other project takes, so none can be left out. */
export const PROJECTS: readonly TestProject[] = [
  {
    name: 'unit',
    suite: 'quick',
    include: ['{packages,sim,bench,test,scripts}/**/*.test.ts'],
    exclude: [...SLOW, SIM, PROCESSES],
    timeoutMs: 120_000,
    branches: { raft: 95, coordinator: 95 },
  },
  { name: 'smoke', suite: 'quick', include: [SAFETY, ...SMOKE_PROCESSES], timeoutMs: 300_000 },
  { name: 'slow', suite: 'full', include: SLOW, timeoutMs: 300_000 },
  {
    name: 'sim',
    suite: 'full',
    include: [SIM],
    exclude: [SAFETY],
    timeoutMs: 900_000,
  },
  {
    name: 'processes',
    suite: 'full',
    include: [PROCESSES],
    exclude: SMOKE_PROCESSES,
    timeoutMs: 300_000,
  },
];
