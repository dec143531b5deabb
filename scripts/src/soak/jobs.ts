/** One job of `npm run soak`. It passes if it exits with code 0. */
export interface SoakJob {
  readonly description: string;
  /** Arguments for `node`, which runs in the repository root. `$NAME` is a variable's value. */
  readonly args: readonly string[];
  /** Defaults, which the caller's environment overrides. */
  readonly environment?: Readonly<Record<string, string>>;
}

const SIM = [
  '--single-threaded',
  '--disable-warning=RAFTD_LEASES_EXPIRING',
  '--disable-warning=RAFTD_RETURNED_AT_ONCE',
  'sim/dist/cli/main.js',
];
const IS_LARGE = process.env['RAFTD_LARGE_SCOPES'] === '1';
const TEST = 'scripts/dist/test.js';

/**
 * The jobs by name. Each should take about ten minutes on two cores, or thirty for storms, the
 * model checker and mutants.
 */
export const JOBS: Readonly<Record<string, SoakJob>> = {
  storm: {
    description: 'simulated clusters, in which every expected situation must occur',
    args: [...SIM, 'storm', '--seeds', '$RAFTD_STORMS', '--keep-going'],
    environment: { RAFTD_STORMS: '2000' },
  },
  explore: {
    description:
      'every reachable state of all model checker scopes; RAFTD_LARGE_SCOPES=1 takes hours',
    args: [...SIM, 'explore', '--scope', 'all', ...(IS_LARGE ? ['--large'] : [])],
  },
  coverage: {
    description: "all of the simulator's tests and their branch coverage, on their fixed seeds",
    args: [TEST, 'sim/test/', '--project=!checkers', '--mode=sim-coverage'],
  },
  planted: {
    description: 'the planted bugs, from one that the seed chooses, until the time is up',
    args: [...SIM, 'planted', '--minutes', '$RAFTD_MUTANT_MINUTES'],
    environment: { RAFTD_MUTANT_MINUTES: '20' },
  },
  stryker: {
    description: "StrykerJS's mutants of raft, or of the paths in RAFTD_MUTATE",
    args: ['scripts/dist/stryker/main.js'],
  },
  checkers: {
    description: 'each checker alone detects a planted bug, and so does each recorded storm',
    args: [TEST, '--project=checkers'],
  },
  releases: {
    description: 'repeated upgrades from the last release and back, and the data of every release',
    args: [TEST, 'test/processes/releases/'],
  },
  programs: {
    description: 'the slowest runs of other programs: etcd, Patroni, Jest, tsc, Helm and Chromium',
    args: [TEST, '--project=processes', '--tags-filter=programs'],
  },
  libraries: {
    description:
      "the SQL guards with each library on MySQL, and with the libraries' older versions",
    args: [TEST, 'fencing/postgres.test', 'fencing/mysql.test', '--tags-filter=libraries'],
  },
  browsers: {
    description: 'the dashboard in Chromium, in Chromium behind nginx, and in Firefox',
    args: [TEST, 'test/processes/monitoring/dashboard-'],
  },
  versions: {
    description: 'the newest Node.js, Bun and Deno, and the oldest and newest drivers',
    args: ['scripts/dist/versions/main.js'],
  },
  determinism: {
    description: 'storms, each run twice',
    args: [...SIM, 'determinism', '--seeds', '$RAFTD_STORMS'],
    environment: { RAFTD_STORMS: '100' },
  },
  properties: {
    description: 'the property and fault tests',
    args: [TEST, 'packages/', '.property.', 'shard-count'],
  },
  samples: {
    description: 'lost replies, grace periods and damaged storage files',
    args: [
      TEST,
      'lost-replies.slow.test.ts',
      'grace-faults.slow.test.ts',
      'random-damage.slow.test.ts',
    ],
    environment: { RAFTD_SEEDS: '10', RAFTD_HARMS: '100' },
  },
  disturbances: {
    description: 'workers make progress under blocks, outages and slow replies that never end',
    args: [TEST, 'packages/client/test/work/disturbances.isolated.test.ts'],
    environment: { RAFTD_DISTURBANCES: '2000' },
  },
  names: {
    description: 'new names of each kind leave the state at its starting size',
    args: [TEST, 'packages/client/test/locks/unused-names.isolated.test.ts'],
    environment: { RAFTD_NAMES: '100000' },
  },
  kills: {
    description: 'kills of real nodes during snapshots and membership changes',
    args: [TEST, 'test/processes/storage/kills.test.ts'],
    environment: { RAFTD_KILLS: '60' },
  },
  power: {
    description: 'four power cuts in each round, of one node under QEMU; see .ci/install-qemu',
    args: ['scripts/dist/soak/power.js'],
    environment: { RAFTD_POWER_ROUNDS: '5' },
  },
  'sick-nodes': {
    description:
      'low, full and hung disks and faulty links, on one and two nodes with default settings',
    args: [TEST, 'test/processes/cluster/sick-nodes.test.ts', 'sim/test/storm/sick-nodes.test.ts'],
    environment: { RAFTD_SICK: 'all' },
  },
  'lost-volumes': {
    description:
      'two, three and all of five nodes lose their data, with a partition; a restore in pods',
    args: [
      TEST,
      'test/processes/recovery/auto-rejoin.test.ts',
      'test/processes/kubernetes/how-tos.test.ts',
    ],
    environment: { RAFTD_LOST_VOLUMES: '1' },
  },
  'recovery-search': {
    description: 'every state that some steps reach in models of three nodes and their neighbors',
    args: [
      TEST,
      'packages/node/test/recovery-search.slow.test.ts',
      'packages/node/test/neighbor-search.slow.test.ts',
    ],
    environment: { RAFTD_RECOVERY_STEPS: '4' },
  },
  'recovery-sequences': {
    description: 'sequences of operator steps and of events around a cluster, on real nodes',
    args: [TEST, 'test/processes/recovery/sequences.test.ts'],
    environment: { RAFTD_RECOVERIES: '20' },
  },
  'damaged-files': {
    description: 'corrupted or truncated data files',
    args: [TEST, 'test/processes/storage/damaged-files.test.ts'],
    environment: { RAFTD_HARMS: '24' },
  },
  etcd: {
    description: 'seeds of 1,000 random calls, compared with etcd',
    args: [TEST, 'test/processes/etcd/differential.test.ts'],
    environment: { RAFTD_ETCD_SEEDS: '30' },
  },
  'etcd-restarts': {
    description: "rolling restarts under watches and elections of etcd's Go client",
    args: [TEST, 'test/processes/etcd/restarts.test.ts'],
    environment: { RAFTD_ROLLING_RESTARTS: '3' },
  },
  billing: {
    description: 'faults while a scheduled job bills on PostgreSQL; needs root',
    args: [TEST, 'test/processes/jobs/billing.test.ts'],
    environment: { RAFTD_BILLING_MINUTES: '6' },
  },
  tenants: {
    description: 'freezes and deployments of the workers of 1,000 tenants on PostgreSQL',
    args: [TEST, 'test/processes/manual/tenants.test.ts'],
    environment: { RAFTD_TENANT_FREEZES: '20' },
  },
  bank: {
    description: 'faults during transfers under two locks, for each SQL database; needs root',
    args: [TEST, 'test/processes/fencing/bank.test.ts'],
    environment: { RAFTD_BANK_MINUTES: '2' },
  },
  'job-outcomes': {
    description: "sequences of operators' requests, outages and deployments of a scheduled job",
    args: [TEST, 'test/processes/jobs/outcomes.test.ts', 'test/processes/jobs/dates.test.ts'],
    environment: { RAFTD_JOB_RUNS: '40' },
  },
  guards: {
    description: 'careless SQL transactions, proxy faults per store, and files beside plain writes',
    args: [TEST, 'test/processes/fencing/', '-t', 'careless|faulty proxy|a plain write'],
    environment: { RAFTD_CARELESS_RUNS: '100' },
  },
  stores: {
    description: 'the guards on other servers and on clusters; see .ci/install-stores',
    args: ['scripts/dist/soak/stores.js'],
  },
  'database-lives': {
    description: 'generated lives of each SQL database',
    args: [TEST, 'test/processes/fencing/', '-t', 'generated lives'],
    environment: { RAFTD_LIVES: '25' },
  },
  port: {
    description: 'valid, mutated and interrupted connections to real nodes',
    args: [TEST, 'test/processes/network/port.test.ts'],
    environment: { RAFTD_PORT_CONNECTIONS: '25000' },
  },
  install: {
    description: 'installs from the git URL of HEAD, and from a registry on loopback',
    args: [TEST, 'packaging/install.test', 'packaging/publish.test', '-t', 'git URL|registry'],
    environment: { RAFTD_SLOW_INSTALLS: '1' },
  },
  packagers: {
    description: 'embedded nodes under Yarn, pnpm, Next.js, Nuxt, Nitro and @vercel/nft',
    args: [TEST, 'test/processes/packaging/packagers.test.ts'],
    environment: { RAFTD_PACKAGERS: '1' },
  },
  windows: {
    description:
      'the packed package on the Windows build of Node.js, under Wine; see .ci/install-wine',
    args: [TEST, 'test/processes/packaging/windows.test.ts'],
    environment: { RAFTD_WINE: '1' },
  },
  guides: {
    description:
      'the application how-tos, with NestJS and Next.js; RAFTD_RUNTIMES lists other runtimes',
    args: [TEST, 'test/processes/manual/guides.test.ts'],
    environment: { RAFTD_ALL_GUIDES: '1' },
  },
  kubernetes: {
    description:
      'the Helm chart on a real API server; needs helm, kubectl, kube-apiserver and etcd',
    args: [TEST, 'test/processes/kubernetes/api-server.test.ts'],
    environment: { RAFTD_KUBE_APISERVER: '1' },
  },
  fuzz: {
    description: 'mutated frames, each given to every decoder',
    args: [TEST, 'packages/protocol/test/fuzz.slow.test.ts'],
    environment: { RAFTD_FUZZED_FRAMES: '300000' },
  },
  overload: {
    description: 'excess writes, idle connections, stalled watchers and failed logins',
    args: [TEST, 'test/processes/cluster/overload.test.ts'],
    environment: { RAFTD_OVERLOAD_SECONDS: '60' },
  },
  locks: {
    description: 'locks on new names at full speed: no error or election, flat memory',
    args: ['bench/dist/main.js', '--only', 'lock-soak', '--peers', 'none'],
    environment: { RAFTD_LOCK_MINUTES: '8' },
  },
  exits: {
    description: 'each way in which a worker can crash or exit, with each kind of work',
    args: [TEST, 'workers/crashes.test', 'workers/exit.test'],
  },
  overlap: {
    description: 'failovers of real workers for each kind of fault',
    args: [TEST, 'test/processes/workers/overlap.test.ts'],
    environment: { RAFTD_OVERLAPS: '50' },
  },
};
