import { execFileSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';

import { connect } from '@raftd/client';
import { type LocalCluster, startCluster } from '@raftd/scripts';

import type { Context } from './context.js';
import { delaysWrapper, loopDelays } from './growth/growth.js';
import { giveOwnCore } from './growth/usage.js';
import { LoadGenerator } from './load/generator.js';
import { startRaftd } from './systems/raftd.js';
import { type NamedWorkload, PUT_MANY, PUT_ONE } from './throughput.js';

/**
 * The number of times that the two clusters take turns. Many short runs ensure that a change in the
 * machine's speed affects both alike.
 */
const PAIRS = 20;

async function download(url: string): Promise<number> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url} answered ${response.status}`);
  return (await response.arrayBuffer()).byteLength;
}

/** Throughput with monitoring as a share of that without. Each round starts new clusters. */
export async function measureMonitoringCost(context: Context): Promise<unknown> {
  const { rounds, printProgress } = context;
  const measureMs = context.measureMs / 4;
  const ratios = new Map<NamedWorkload, number[]>([
    [PUT_MANY, []],
    [PUT_ONE, []],
  ]);
  for (let round = 0; round < rounds; round += 1) {
    await using off = await startRaftd({ flags: ['--monitoring', 'off'] });
    await using on = await startRaftd();
    await using offLoad = new LoadGenerator(off);
    await using onLoad = new LoadGenerator(on);
    const urls = (await on.target()).addresses.map((it) => `${it.replace('ws', 'http')}/metrics`);
    for (const [workload, samples] of ratios) {
      const rate = async (load: LoadGenerator, pair: number): Promise<number> => {
        const warmupMs = pair === 0 ? 12 * measureMs : measureMs / 4;
        let scrape: Promise<unknown> | undefined;
        const { perSecond } = await load.run(workload, { warmupMs, measureMs }, () => {
          // One scrape in 5 s of load equals scraping each node every 15 s.
          if (load === onLoad && pair === PAIRS / 2)
            scrape ??= download(urls[round % urls.length] ?? '');
        });
        await scrape;
        return perSecond;
      };
      let [onSum, offSum] = [0, 0];
      for (let pair = 0; pair < PAIRS; pair += 1) {
        const isOnFirst = (pair + round) % 2 === 0;
        if (isOnFirst) onSum += await rate(onLoad, pair);
        offSum += await rate(offLoad, pair);
        if (!isOnFirst) onSum += await rate(onLoad, pair);
      }
      samples.push(onSum / offSum);
    }
  }
  return [...ratios].map(([{ title }, samples]) => {
    const mean = samples.reduce((sum, one) => sum + one, 0) / rounds;
    const squares = samples.reduce((sum, one) => sum + (one - mean) ** 2, 0);
    const error = rounds > 1 ? Math.sqrt(squares / (rounds - 1) / rounds).toFixed(3) : 'unknown';
    printProgress(`${title}: monitoring on / off = ${mean.toFixed(3)} (standard error ${error})`);
    return { title, samples };
  });
}

/** Scrapes the leader and opens its dashboard while `count` elections are held. */
export async function measureMonitoringScale(
  { printProgress }: Context,
  count: number,
): Promise<unknown> {
  const flags = ['--election-timeout', '2s'];
  await using cluster = await startCluster({ nodes: 3, wrapper: delaysWrapper, flags });
  process.once('exit', () => void cluster.killAll());
  const leader = await holdElections(cluster, count);
  const others = cluster.ids.filter((id) => id !== leader).map((id) => cluster.node(id).pid);
  const affinity = execFileSync('taskset', ['-p', `${process.pid}`], { encoding: 'utf8' });
  giveOwnCore(cluster.node(leader).pid, [...others, process.pid]);
  const url = `http://${cluster.address(leader)}/`;
  const results: Record<string, unknown> = {};
  const phase = async (name: string, action: () => Promise<object>): Promise<void> => {
    await loopDelays(cluster, leader);
    const figures = await action();
    results[name] = { ...figures, longestStallMs: (await loopDelays(cluster, leader)).maxMs };
    printProgress(`${count} elections, ${name}: ${JSON.stringify(results[name])}`);
  };
  try {
    // Lets the snapshot and the garbage collection that the campaigns caused finish.
    await sleep(10_000);
    await phase('no requests', () => sleep(5_000, {}));
    await phase('50 scrapes', async () => {
      const sizes = [];
      while (sizes.length < 50) sizes.push(await sleep(50, await download(`${url}metrics`)));
      return { bytes: Math.max(...sizes) };
    });
    await phase('dashboard', () => browse(url, nameOf(count - 1)));
  } finally {
    execFileSync('taskset', ['-ap', affinity.trim().split(' ').at(-1) ?? '', `${process.pid}`]);
  }
  return results;
}

const nameOf = (number: number): string => `tenant/${String(number).padStart(6, '0')}/billing`;

/** Returns the Raft leader. The grants outlive the client. */
async function holdElections(cluster: LocalCluster, count: number): Promise<string> {
  await using client = await connect(cluster.endpoints, { callTimeoutMs: 60_000 });
  let next = 0;
  const campaign = async (): Promise<void> => {
    while (next < count) await client.election(nameOf(next++)).campaign({ ttlMs: 3_600_000 });
  };
  await Promise.all(Array.from({ length: 256 }, campaign));
  return (await client.status()).leader ?? 'n1';
}

async function browse(url: string, last: string): Promise<object> {
  const { chromium } = await import('playwright-core');
  const executablePath = execFileSync('which', ['chromium'], { encoding: 'utf8' }).trim();
  await using browser = await chromium.launch({ executablePath, args: ['--disable-gpu'] });
  const page = await browser.newPage();
  const until = async (name: string, action: () => Promise<unknown>): Promise<number> => {
    const startMs = performance.now();
    await action();
    await page.locator('tr:has(.token)', { hasText: name }).waitFor();
    return Math.round(performance.now() - startMs);
  };
  const usableMs = await until(nameOf(0), () => page.goto(url));
  const searchMs = await until(last, () => page.getByRole('searchbox').fill(last));
  await sleep(2_000);
  await page.goto(`${url}#activity`);
  await page.getByLabel('Incidents only').check();
  await sleep(2_000);
  return { usableMs, searchMs };
}
