import { availableParallelism, cpus } from 'node:os';
import { resolve } from 'node:path';
import { inspect, parseArgs } from 'node:util';

import type { Context } from './context.js';
import { measureDelay } from './delay.js';
import { measureElections } from './elections.js';
import { measureEtcdApi } from './etcd-api.js';
import { KILL, measureFailover, STOP, withClient } from './failover.js';
import { measureFencing } from './fencing.js';
import { measureGrowth } from './growth/growth.js';
import { measureHandOvers } from './handover/handover.js';
import { measureMonitoringJobs } from './monitoring-jobs.js';
import { measureMonitoringCost, measureMonitoringScale } from './monitoring.js';
import { tablesOf, writeDocument } from './report/document.js';
import { type Figure, Figures } from './report/figures.js';
import { Published } from './report/published.js';
import { measureIdle, measureLargeState, measureLoaded } from './resources.js';
import { measureSecurity } from './security.js';
import { measureStartup } from './startup.js';
import { countSyncs } from './syncs.js';
import { startEtcd } from './systems/etcd.js';
import { startFloor } from './systems/floor.js';
import { arePeersInstalled, INSTALL_PEERS, PEERS } from './systems/peers.js';
import { startRaftd } from './systems/raftd.js';
import type { Start, System } from './systems/system.js';
import { measureThroughput, WORKLOADS } from './throughput.js';

const DEFAULT_PARTS = 'throughput,delay,failover,large-state,elections';

/** A part adds to `context.figures`, or returns its own result for `--json`. */
const PARTS: Readonly<Record<string, () => Promise<unknown>>> = {
  throughput,
  delay: () => eachSystem(measureDelay),
  failover,
  'large-state': () => measureLargeState(context),
  elections: () => measureElections(context, positive('elections')),
  'etcd-api': () => measureEtcdApi(context),
  syncs: () => eachSystem(countSyncs),
  'monitoring-cost': () => measureMonitoringCost(context),
  'monitoring-jobs': () => measureMonitoringJobs(context),
  'monitoring-scale': () => measureMonitoringScale(context, positive('elections')),
  growth: () => measureGrowth({ puts: positive('puts'), keys: positive('keys'), say }),
  queue: () => measureHandOvers(flags.waiting.split(',').map(Number), 50, say),
  startup,
  security: () => measureSecurity(context),
  fencing: () => measureFencing(positive('seconds'), say),
};

const HELP = `npm run bench -- [options]
  --only LIST       ${Object.keys(PARTS).join(', ')}
                    (default: ${DEFAULT_PARTS})
  --peers LIST      etcd, zookeeper or none (default: both, if installed)
  --baseline FILE   also measure this bin/raftd.js of another checkout
  --workloads LIST  ${Object.keys(WORKLOADS).join(', ')}
  --seconds N       measured time of one round; warm-ups scale with it (default 1)
  --rounds N        rounds of each workload (default 5)
  --failover N      times that each leader is killed (default 5)
  --elections N     elections held through a failover (default 100000)
  --puts N          growth: writes to one cluster (default 5000000)
  --keys N          growth: keys of 256 bytes (default 1000000)
  --waiting LIST    queue: candidates that wait while a leader resigns (default 1,10000)
  --raftctl FILE    startup: an installed raftctl to measure (default: this checkout's)
  --write           update docs/benchmarks.md with the default parts that this run completes
  --json            print all samples as one JSON document instead of the tables`;

const { values: flags, tokens } = parseArgs({
  tokens: true,
  options: {
    only: { type: 'string', default: DEFAULT_PARTS },
    peers: { type: 'string' },
    baseline: { type: 'string' },
    workloads: { type: 'string', default: Object.keys(WORKLOADS).join() },
    seconds: { type: 'string', default: '1' },
    rounds: { type: 'string', default: '5' },
    failover: { type: 'string', default: '5' },
    elections: { type: 'string', default: '100000' },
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
  if (flags.peers === 'none' || arePeersInstalled()) return flags.peers ?? 'etcd,zookeeper';
  const message = `the peers are not installed; on Debian: ${INSTALL_PEERS}`;
  if (flags.peers !== undefined || flags.write) usageError(message);
  say(message);
  return 'none';
}

async function eachSystem(measure: (context: Context, start: Start) => Promise<void>) {
  for (const start of starts) await measure(context, start);
}

async function throughput(): Promise<void> {
  const systems: System[] = [];
  try {
    for (const start of [...starts, startFloor]) systems.push(await start());
    await measureIdle(context, systems);
    for (const system of systems.slice(0, -1)) await measureLoaded(context, system);
    await measureThroughput(context, systems, workloads);
  } finally {
    for (const system of systems) await system[Symbol.asyncDispose]();
  }
}

async function failover(): Promise<void> {
  const kills = positive('failover');
  const timeouts = ['--heartbeat-interval=50', '--election-timeout=300'];
  const tuned: Start = () => startEtcd({ name: 'etcd, raftd timeouts', flags: timeouts });
  for (const start of starts.includes(startEtcd) ? [...starts, tuned] : starts) {
    await using cluster = await start();
    const { protocol } = await cluster.target();
    // ZooKeeper waits ten seconds for a frozen leader.
    const stops = Math.ceil(kills / (protocol === 'zookeeper' ? 5 : 2));
    await measureFailover(context, cluster, KILL, kills);
    await measureFailover(context, cluster, STOP, stops);
    if (protocol !== 'raftd') continue;
    await measureFailover(context, cluster, withClient(KILL), kills);
    await measureFailover(context, cluster, withClient(STOP), stops);
  }
}

async function startup(): Promise<unknown> {
  const summary = await measureStartup(context.rounds, flags.raftctl);
  say(
    `CPU time: raftctl get ${summary.raftctlMs.toFixed(0)} ms, ` +
      `node -e 0 ${summary.nodeMs.toFixed(0)} ms, ratio ${summary.ratio.toFixed(2)}`,
  );
  return summary;
}

function describeMachine(): string {
  const versions = [`Node.js ${process.versions.node}`, ...peers.map((peer) => peer.version())];
  const cores = `${availableParallelism()} cores (${cpus()[0]?.model})`;
  return `Measured on ${cores}:\n${versions.join(', ')}.`;
}

/** Returns a function that saves one part, and updates the page once no part is missing. */
function publisher(): (part: string, measured: readonly Figure[]) => void {
  const names = DEFAULT_PARTS.split(',');
  for (const token of tokens) {
    if (token.kind !== 'option' || ['write', 'only', 'json'].includes(token.name)) continue;
    usageError(`--write publishes the default settings, so it cannot take --${token.name}`);
  }
  const machine = describeMachine();
  const file = new URL('../../docs/plots/samples.json', import.meta.url);
  const published = new Published(file, machine, names);
  return (part, measured) => {
    if (!names.includes(part)) return;
    published.replace(part, measured);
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
const context: Context = { figures, rounds: positive('rounds'), measureMs, say };
const workloads = choose('workloads', flags.workloads, WORKLOADS);
const peers = choose('peers', peerNames(), PEERS);
const starts: Start[] = [startRaftd, ...peers.map((peer) => peer.start)];
if (flags.baseline !== undefined) {
  const bin = resolve(flags.baseline);
  starts.push((options) => startRaftd({ ...options, name: 'baseline', bin }));
}
const results: Record<string, unknown> = { figures: figures.all };
const publish = flags.write ? publisher() : undefined;
for (const part of choose('only', flags.only, PARTS)) {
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
