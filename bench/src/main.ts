import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';
import { resolve } from 'node:path';
import { inspect, parseArgs } from 'node:util';

import { findDatabaseProgram } from '@raftd/scripts';

import type { Context } from './context.js';
import { measureDelay } from './delay.js';
import { measureElections } from './elections.js';
import { measureEtcdApi } from './etcd-api.js';
import { FAULTS, measureFailover, TUNED_ETCD } from './failover.js';
import { measureFencing } from './fencing.js';
import { measureFlatness } from './flat.js';
import { measureGrowth } from './growth/growth.js';
import { measureHandOvers } from './handover/handover.js';
import { type Condition, CONDITIONS, measureHarmless } from './harmless/harmless.js';
import { measureJobs } from './jobs/jobs.js';
import { OPEN } from './limits/apis.js';
import { CASES } from './limits/cases.js';
import { measureLimits } from './limits/limits.js';
import { soakLocks } from './lock-soak.js';
import { measureLockStep } from './lock-step/lock-step.js';
import { measureMonitoringJobs } from './monitoring-jobs.js';
import { measureMonitoringCost, measureMonitoringScale } from './monitoring.js';
import { measureOneNode } from './one-node.js';
import { tablesOf, writeDocument } from './report/document.js';
import { type Figure, Figures } from './report/figures.js';
import { Published } from './report/published.js';
import { measureIdle, measureLargeState, measureLoaded } from './resources.js';
import { measureRestart } from './restart.js';
import { measureSecurity } from './security.js';
import { measureShards } from './shards/shards.js';
import { measureSimulator } from './simulator.js';
import { measureImports, measureStartup } from './startup.js';
import { countSyncs } from './syncs.js';
import { startEtcd } from './systems/etcd.js';
import { arePeersInstalled, INSTALL_PEERS, PEERS } from './systems/peers.js';
import { BASELINE, startRaftd } from './systems/raftd.js';
import type { StartCluster, System } from './systems/system.js';
import { LOCK_WORKLOADS, measureThroughput, WORKLOADS } from './throughput.js';
import { measureTransfers } from './transfers.js';
import { measureWorkerFailover } from './worker-failover/worker-failover.js';

const DEFAULT_PARTS =
  'one-node,transfers,idle,throughput,locks,delay,failover,worker-failover,large-state,restart,' +
  'elections';

/** The options that `--targets` stands for. */
const TARGETS = {
  only: 'one-node,idle,throughput,delay,worker-failover,cpu',
  workloads: 'memory,put-1000,connections-256,put-1,get-1,lock,handover,lock-new-names',
};

/**
 * The workloads by name. `memory` runs sustained writes, which also warm up the servers for the
 * other workloads.
 */
const LOADS = { memory: 'memory' as const, ...WORKLOADS };

/**
 * The parts of the benchmark, by name. Each adds to `context.figures`, or returns its own result
 * for `--json`.
 */
const PARTS: Readonly<Record<string, () => Promise<unknown>>> = {
  'one-node': () => oneNode(),
  idle,
  throughput,
  locks,
  delay: () => eachSystem(measureDelay),
  failover,
  'worker-failover': () => measureWorkerFailover(context, starts, positive('failover')),
  transfers: async () => {
    if (findDatabaseProgram('postgres') === undefined) say('skipped transfers: no PostgreSQL');
    else await measureTransfers(context, baseline);
  },
  restart,
  'large-state': async () => {
    for (const start of ownStarts) await measureLargeState(context, start, positive('keys'));
  },
  elections: () => measureElections(context, positive('elections'), positive('ttl')),
  flat: async () => {
    for (const load of loads.filter((one) => one !== 'memory')) {
      for (const start of ownStarts) await measureFlatness(context, start, load);
    }
  },
  cpu,
  limits,
  harmless,
  jobs: () => measureJobs(context),
  shards: () => measureShards(context),
  'lock-soak': () => soakLocks(context, lockMinutes()),
  'etcd-api': () => measureEtcdApi(context),
  syncs: () => eachSystem(countSyncs),
  'monitoring-cost': () => measureMonitoringCost(context),
  'monitoring-jobs': () => measureMonitoringJobs(context),
  'monitoring-scale': () => measureMonitoringScale(context, positive('elections')),
  growth: () =>
    measureGrowth({ puts: positive('puts'), keys: positive('keys'), printProgress: say }),
  queue: () => measureHandOvers(flags.waiting.split(',').map(Number), 50, say),
  startup,
  security: () => measureSecurity(context),
  fencing: () => measureFencing(positive('seconds'), say),
  simulator: measureSimulator,
};

const HELP = `npm run bench -- [options]
  --only LIST       ${Object.keys(PARTS).join(', ')}
                    (default: ${DEFAULT_PARTS})
  --targets         only the rows that have a target
  --workloads LIST  only these rows of throughput, flat and cpu:
                    ${Object.keys(LOADS).join(', ')}
  --faults LIST     only these rows of failover: ${Object.keys(FAULTS).join(', ')}
  --cases LIST      only these rows of limits: ${Object.keys(CASES).join(', ')}
  --apis LIST       only these columns of limits: ${Object.keys(OPEN).join(', ')}
  --conditions LIST only these conditions of harmless, and their pairs:
                    ${Object.keys(CONDITIONS).join(', ')}
  --peers LIST      ${Object.keys(PEERS).join(', ')} or none (default: all, if installed)
  --baseline REF    also measure a commit, or the bin/raftd.js of a checkout, with its own client;
                    cpu compares with it in lock step (default: the last release)
  --seconds N       measured time of one round; warm-ups scale with it (default 1)
  --rounds N        rounds of each workload (default 3)
  --runs N          one-node, locks: runs of one round, each on new servers (default 5)
  --failover N      failover, worker-failover: samples of each fault (default 5)
  --elections N     elections held through a failover (default 100000)
  --ttl N           elections: their TTL in ms (default 10000)
  --puts N          growth: writes to one cluster (default 5000000)
  --keys N          large-state, restart, growth: keys of 256 bytes (default 1000000)
  --waiting LIST    queue: candidates that wait while a leader resigns (default 1,10000)
  --raftctl FILE    startup: an installed raftctl to measure (default: this checkout's)
  --write           update docs/benchmarks.md and README.md with the default parts of this run,
                    and keep the published samples of the other parts
  --json            print all samples as one JSON document instead of the tables

One row for raftd alone: --peers none --rounds 1 --workloads lock
lock-soak runs for RAFTD_LOCK_MINUTES (default 10).`;

const { values: flags, tokens } = parseArgs({
  tokens: true,
  options: {
    only: { type: 'string' },
    targets: { type: 'boolean', default: false },
    faults: { type: 'string' },
    cases: { type: 'string' },
    apis: { type: 'string', default: Object.keys(OPEN).join() },
    conditions: { type: 'string', default: Object.keys(CONDITIONS).join() },
    peers: { type: 'string' },
    baseline: { type: 'string' },
    workloads: { type: 'string' },
    seconds: { type: 'string', default: '1' },
    rounds: { type: 'string', default: '3' },
    runs: { type: 'string', default: '5' },
    failover: { type: 'string', default: '5' },
    elections: { type: 'string', default: '100000' },
    ttl: { type: 'string', default: '10000' },
    puts: { type: 'string', default: '5000000' },
    keys: { type: 'string', default: '1000000' },
    waiting: { type: 'string', default: '1,10000' },
    raftctl: { type: 'string' },
    write: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});

function say(line: string): void {
  process.stderr.write(`[${process.uptime().toFixed(0).padStart(3)} s] ${line}\n`);
}

function usageError(message: string): never {
  process.stderr.write(`bench: ${message}\n`);
  process.exit(2);
}

function positive(name: keyof typeof flags): number {
  const value = Number(flags[name]);
  return value > 0 && value < Infinity ? value : usageError(`--${name} must be a number above 0`);
}

function choose<Item>(flag: string, list: string, known: Readonly<Record<string, Item>>): Item[] {
  return (list === 'none' ? [] : list.split(',')).map(
    (name) =>
      known[name] ?? usageError(`--${flag}: '${name}' is not in ${Object.keys(known).join()}`),
  );
}

function peerNames(): string {
  if (flags.peers === 'none' || arePeersInstalled())
    return flags.peers ?? Object.keys(PEERS).join();
  const message = `the peers are not installed; on Debian: ${INSTALL_PEERS}`;
  if (flags.peers !== undefined || flags.write) usageError(message);
  say(message);
  return 'none';
}

async function eachSystem(measure: (context: Context, start: StartCluster) => Promise<void>) {
  for (const start of starts) await measure(context, start);
}

function partNames(): string {
  const implied = [flags.workloads && 'throughput', flags.faults && 'failover'].filter(Boolean);
  const parts = implied.length > 0 ? implied : DEFAULT_PARTS.split(',');
  if (baseline !== undefined && parts.includes('throughput')) parts.push('cpu');
  return flags.only ?? preset?.only ?? parts.join();
}

function lockMinutes(): number {
  const minutes = Number(process.env['RAFTD_LOCK_MINUTES'] || 10);
  return minutes > 0 ? minutes : usageError('RAFTD_LOCK_MINUTES must be a number above 0');
}

/** Returns the `raftd` script of a commit or file, or by default of the last release. */
async function baselineBin(given?: string): Promise<string> {
  if (given !== undefined && existsSync(given)) return resolve(given);
  const { buildCommit, COMMITS, LAST_RELEASE } = await import('@raftd/test/releases');
  const commit = given ?? COMMITS[LAST_RELEASE];
  if (!/^[0-9a-f]{7,40}$/.test(commit)) usageError('--baseline must be a commit id or a file');
  return (await buildCommit({ skip: usageError }, commit)).bin('raftd');
}

async function withSystems<Kind extends System>(
  chosen: readonly (() => Promise<Kind>)[],
  measure: (systems: readonly Kind[]) => Promise<void>,
): Promise<void> {
  const systems: Kind[] = [];
  try {
    for (const start of chosen) systems.push(await start());
    await measure(systems);
  } finally {
    for (const system of systems) await system[Symbol.asyncDispose]();
  }
}

function idle(): Promise<void> {
  return withSystems(starts, (systems) => measureIdle(context, systems));
}

/** The rate of locks differs more between clusters than between the rounds of one. */
async function inRuns(
  chosen: readonly (() => Promise<System>)[],
  measure: (once: Context, systems: readonly System[]) => Promise<void>,
): Promise<void> {
  for (let run = 0; run < positive('runs'); run += 1)
    await withSystems(chosen, (systems) => measure({ ...context, rounds: 1 }, systems));
}

function throughput(): Promise<void> {
  // The part `locks` has those rows, unless they are asked for by name.
  const left = (flags.workloads ?? preset) ? [] : LOCK_WORKLOADS;
  return withSystems([...starts, ...plainStarts], async (systems) => {
    const clusters = loads.includes('memory') ? systems.slice(0, starts.length) : [];
    for (const cluster of clusters) await measureLoaded(context, cluster);
    await measureThroughput(
      context,
      systems,
      loads.filter((load) => load !== 'memory').filter((load) => !left.includes(load)),
      ownStarts,
    );
  });
}

function locks(): Promise<void> {
  return inRuns([...starts, ...plainStarts], (once, systems) =>
    measureThroughput(once, systems, LOCK_WORKLOADS),
  );
}

function oneNode(): Promise<void> {
  const own = ownStarts.map((start) => () => start({ isSingle: true }));
  const others = peers.flatMap((peer) => peer.startSingle ?? []);
  return inRuns([...own, ...others], measureOneNode);
}

async function restart(): Promise<void> {
  for (const group of [ownStarts, ...peerStarts.map((start) => [start])])
    await withSystems(group, (clusters) => measureRestart(context, clusters, positive('keys')));
}

async function cpu(): Promise<void> {
  await measureLockStep(context, baseline ?? (await baselineBin()), workloadNames.split(','));
}

async function failover(): Promise<void> {
  const kills = positive('failover');
  const timeouts = ['--heartbeat-interval=50', '--election-timeout=300'];
  const tuned: StartCluster = () => startEtcd({ name: TUNED_ETCD, flags: timeouts });
  for (const start of starts.includes(startEtcd) ? [...starts, tuned] : starts) {
    await using cluster = await start();
    const { protocol } = await cluster.target();
    // Freeze ZooKeeper's leader less often, because each failover then takes ten seconds.
    const stops = protocol === 'zookeeper' ? Math.ceil(kills / 5) : kills;
    for (const fault of faults) {
      if (fault.keepsClient === true && protocol !== 'raftd') continue;
      await measureFailover(context, cluster, fault, fault.signal === 'SIGSTOP' ? stops : kills);
    }
  }
}

async function limits(): Promise<void> {
  const rows = (flags.cases ?? Object.keys(CASES).join()).split(',');
  const apis = choose('apis', flags.apis, OPEN);
  const cases = choose('cases', rows.join(), CASES).map((one, at) => {
    const chosen = one.apis.filter((api) => apis.includes(OPEN[api]));
    return [rows[at] as string, { ...one, apis: chosen }] as const;
  });
  for (const start of ownStarts) {
    const failures = await measureLimits(context, start, cases);
    if (failures.length === 0 || start !== startRaftd) continue;
    say(`limits failed:\n${failures.join('\n')}`);
    process.exitCode = 1;
  }
}

async function harmless(): Promise<void> {
  choose('conditions', flags.conditions, CONDITIONS);
  const conditions = flags.conditions.split(',') as Condition[];
  for (const start of ownStarts) {
    const failures = await measureHarmless(context, start, conditions);
    if (failures.length === 0 || start !== startRaftd) continue;
    say(`harmless failed:\n${failures.join('\n')}`);
    process.exitCode = 1;
  }
}

async function startup(): Promise<unknown> {
  const summary = await measureStartup(context.rounds, flags.raftctl);
  say(
    `CPU time: raftctl get ${summary.raftctlMs.toFixed(0)} ms, ` +
      `node -e 0 ${summary.nodeMs.toFixed(0)} ms, ratio ${summary.ratio.toFixed(2)}`,
  );
  const imports = measureImports(context.rounds);
  for (const [name, { cpuMs, memoryMb }] of Object.entries(imports))
    say(`import '${name}': ${cpuMs.toFixed(0)} ms of CPU time, ${memoryMb.toFixed(1)} MB`);
  return { ...summary, imports };
}

function describeMachine(): string {
  const manifest = readFileSync(new URL('../../package.json', import.meta.url), 'utf8');
  const versions = [
    `raftd ${(JSON.parse(manifest) as { version: string }).version}`,
    `Node.js ${process.versions.node}`,
    ...peers.flatMap((peer) => peer.version?.() ?? []),
  ];
  const cores = `${availableParallelism()} cores (${cpus()[0]?.model})`;
  return `Measured in ${context.rounds} rounds on ${cores}:\n${versions.join(', ')}.`;
}

/** Returns a function that saves one part, and updates the page once no part is missing. */
function publisher(): (part: string, measured: readonly Figure[]) => void {
  const names = DEFAULT_PARTS.split(',');
  for (const token of tokens) {
    if (
      token.kind !== 'option' ||
      ['write', 'only', 'json', 'baseline', 'rounds'].includes(token.name)
    )
      continue;
    usageError(`--write publishes the default settings, so it cannot take --${token.name}`);
  }
  const machine = describeMachine();
  const file = new URL('../../docs/plots/samples.json', import.meta.url);
  const published = new Published(file, machine, names);
  return (part, measured) => {
    if (!names.includes(part)) return;
    published.replace(
      part,
      measured.filter(({ system }) => !system.startsWith(BASELINE)),
    );
    if (published.missing.length === 0) writeDocument(published.figures, machine);
    else say(`saved ${part}; the page still needs ${published.missing.join()}`);
  };
}

if (flags.help) {
  process.stdout.write(`${HELP}\n`);
  process.exit();
}
// Exit handlers stop the servers.
process.on('SIGINT', () => process.exit(130)).on('SIGTERM', () => process.exit(143));

const figures = new Figures();
const measureMs = positive('seconds') * 1000;
const context: Context = { figures, rounds: positive('rounds'), measureMs, printProgress: say };
const preset = flags.targets ? TARGETS : undefined;
const workloadNames = flags.workloads ?? preset?.workloads ?? Object.keys(LOADS).join();
const loads = choose('workloads', workloadNames, LOADS);
const faults = choose('faults', flags.faults ?? Object.keys(FAULTS).join(), FAULTS);
const peers = choose('peers', peerNames(), PEERS);
const ownStarts: StartCluster[] = [startRaftd];
const baseline = flags.baseline === undefined ? undefined : await baselineBin(flags.baseline);
if (baseline !== undefined)
  ownStarts.push((options) => startRaftd({ ...options, name: BASELINE, bin: baseline }));
const peerStarts = peers.flatMap((peer) => peer.start ?? []);
const starts = [...ownStarts, ...peerStarts];
const plainStarts = peers.flatMap((peer) => peer.startWithoutElections ?? []);
const results: Record<string, unknown> = { figures: figures.all };
const publish = flags.write ? publisher() : undefined;
for (const part of choose('only', partNames(), PARTS)) {
  const first = figures.all.length;
  try {
    results[part.name] = await part();
    publish?.(part.name, figures.all.slice(first));
  } catch (error) {
    figures.all.length = first;
    say(`${part.name} failed: ${inspect(error)}`);
    process.exitCode = 1;
  }
}
const output = flags.json ? JSON.stringify(results) : Object.values(tablesOf(figures)).join('\n\n');
process.stdout.write(`${output}\n`, () => process.exit());
