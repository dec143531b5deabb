import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

import { startCluster } from '@raftd/scripts';

import { median } from './report/figures.js';

/** CPU time (user and system, all threads) of one process, as the mean of all runs. */
export interface StartupSummary {
  readonly nodeMs: number;
  readonly raftctlMs: number;
  readonly ratio: number;
}

/** What one import adds to a new process, as the medians of all runs. */
export interface ImportCost {
  readonly cpuMs: number;
  /** Resident memory. */
  readonly memoryMb: number;
}

const RAFTCTL = fileURLToPath(new URL('../bin/raftctl.js', import.meta.resolve('@raftd/cli')));
const RUNS_PER_ROUND = 20;
const IMPORT = `const [memory, cpu] = [process.memoryUsage.rss(), process.cpuUsage()];
await import(process.argv[1]);
const { user, system } = process.cpuUsage(cpu);
const memoryMb = (process.memoryUsage.rss() - memory) / 1e6;
process.stdout.write(JSON.stringify({ cpuMs: (user + system) / 1e3, memoryMb }));`;

/** Measures `raftctl get` against three nodes, taking turns with `node -e 0`. */
export async function measureStartup(
  rounds: number,
  raftctl: string = RAFTCTL,
): Promise<StartupSummary> {
  await using cluster = await startCluster({ nodes: 3, shippedTiming: true });
  const command = [raftctl, '--endpoints', cluster.endpoints];
  cpuMs([...command, 'put', 'key', 'value']);
  const runs = rounds * RUNS_PER_ROUND;
  let nodeMs = 0;
  let raftctlMs = 0;
  for (let run = 0; run < runs; run += 1) {
    nodeMs += cpuMs(['-e', '0']) / runs;
    raftctlMs += cpuMs([...command, 'get', 'key']) / runs;
  }
  return { nodeMs, raftctlMs, ratio: raftctlMs / nodeMs };
}

/** Measures the import of this checkout's `raftd` package, taking turns with `ioredis`. */
export function measureImports(rounds: number): Record<'raftd' | 'ioredis', ImportCost> {
  const runs = Array.from({ length: rounds * RUNS_PER_ROUND }, () => ({
    raftd: importCost('raftd', new URL('../..', import.meta.url)),
    ioredis: importCost('ioredis', new URL('..', import.meta.url)),
  }));
  const summarize = (name: 'raftd' | 'ioredis'): ImportCost => ({
    cpuMs: median(runs.map((run) => run[name].cpuMs)),
    memoryMb: median(runs.map((run) => run[name].memoryMb)),
  });
  return { raftd: summarize('raftd'), ioredis: summarize('ioredis') };
}

function importCost(name: string, cwd: URL): ImportCost {
  const args = ['--input-type=module', '--eval', IMPORT, name];
  const env = { PATH: process.env['PATH'] };
  return JSON.parse(
    execFileSync(process.execPath, args, { cwd, env, encoding: 'utf8' }),
  ) as ImportCost;
}

/** Node.js does not report the CPU time of child processes; bash's `times` does. */
function cpuMs(args: readonly string[]): number {
  const script = '"$@" >/dev/null; times';
  // A clean environment: NODE_EXTRA_CA_CERTS alone doubles `node -e 0`, which lowers the ratio.
  const output = execFileSync(
    'bash',
    ['--norc', '-ec', script, 'bash', process.execPath, ...args],
    {
      env: { PATH: process.env['PATH'] },
      encoding: 'utf8',
    },
  );
  const children = [...output.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2);
  const seconds = children.reduce((sum, [, m, s]) => sum + Number(m) * 60 + Number(s), 0);
  return seconds * 1000;
}
