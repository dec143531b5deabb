import { execFile } from 'node:child_process';

import type { Context } from './context.js';
import { median } from './report/figures.js';
import { startEtcd } from './systems/etcd.js';
import { startRaftd } from './systems/raftd.js';
import type { StartCluster } from './systems/system.js';

interface CheckPerfRun {
  readonly writesPerSecond: number;
  /** The number of Raft terms that started during the run. */
  readonly elections: number;
  readonly hadErrors: boolean;
}

/** Runs `etcdctl check perf --load=l` against a follower of each system. A run takes a minute. */
export async function measureEtcdApi({ rounds, printProgress }: Context): Promise<object> {
  const raftd: CheckPerfRun[] = [];
  const etcd: CheckPerfRun[] = [];
  for (let round = 0; round < rounds; round += 1) {
    raftd.push(await checkPerf(startRaftd, printProgress));
    etcd.push(await checkPerf(startEtcd, printProgress));
  }
  if ([...raftd, ...etcd].some((run) => run.hadErrors))
    throw new Error('etcdctl check perf reported failed writes');
  if (raftd.some((run) => run.elections > 0))
    throw new Error('raftd had a Raft election during etcdctl check perf');
  const rate = (runs: readonly CheckPerfRun[]): number =>
    median(runs.map((run) => run.writesPerSecond));
  const ratio = rate(raftd) / rate(etcd);
  printProgress(
    `etcdctl check perf: raftd reaches ${ratio.toFixed(2)} times etcd's writes per second`,
  );
  return { raftd, etcd, ratio };
}

async function checkPerf(
  start: StartCluster,
  say: Context['printProgress'],
): Promise<CheckPerfRun> {
  await using cluster = await start();
  const follower = (await cluster.target()).addresses[1]?.replace(/^\w+:\/\//, '');
  // etcdctl exits with code 1 below its own target rate, so only the output counts.
  const etcdctl = (...args: string[]): Promise<string> =>
    new Promise((resolve) => {
      execFile(
        'etcdctl',
        [`--endpoints=${follower}`, ...args],
        { maxBuffer: 2 ** 28 },
        (error, stdout) => resolve(stdout + (error?.message ?? '')),
      );
    });
  const term = async (): Promise<number> =>
    numberIn(await etcdctl('endpoint', 'status', '-w=json'), /"raftTerm":(\d+)/);
  const before = await term();
  const output = await etcdctl('check', 'perf', '--load=l');
  const run = {
    writesPerSecond: numberIn(output, /(\d+) writes\/s/),
    elections: (await term()) - before,
    hadErrors: output.includes('too many errors'),
  };
  say(`${cluster.name}: ${JSON.stringify(run)}`);
  return run;
}

function numberIn(output: string, pattern: RegExp): number {
  const found = pattern.exec(output);
  if (found === null) throw new Error(`etcdctl failed: ${output.slice(-1_000)}`);
  return Number(found[1]);
}
