import { execFileSync } from 'node:child_process';

import { type Client, connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';

import type { Context } from './context.js';

const JOBS = 1_000;
const RUNS = 100;
const DAY_MS = 86_400_000;

const nameOf = (number: number): string => `tenant/${String(number).padStart(6, '0')}/billing`;

/** Scrapes a node, lists the jobs and opens the dashboard while every job has a full history. */
export async function measureMonitoringJobs({ say }: Context): Promise<unknown> {
  await using cluster = await startCluster({ nodes: 3, flags: ['--election-timeout', '2s'] });
  process.once('exit', () => void cluster.killAll());
  await using client = await connect(cluster.endpoints, { callTimeoutMs: 60_000 });
  const stop = new AbortController();
  const workers = await runJobs(client, stop.signal);
  const url = `http://${cluster.address((await client.status()).leader ?? 'n1')}/`;
  let scrapeBytes = 0;
  const scrapeMs = await timed(async () => {
    scrapeBytes = (await (await fetch(`${url}metrics`)).arrayBuffer()).byteLength;
  });
  const listMs = await timed(() => client.listJobs());
  const results = { scrapeBytes, scrapeMs, listMs, ...(await browse(url)) };
  say(`${JOBS} jobs of ${RUNS} runs: ${JSON.stringify(results)}`);
  stop.abort();
  await Promise.all(workers);
  return results;
}

/** Starts daily jobs that are `RUNS` days behind, and waits until they have caught up. */
async function runJobs(client: Client, signal: AbortSignal): Promise<readonly Promise<void>[]> {
  const tick = new Date(Date.now() - RUNS * DAY_MS);
  const ignore = (): void => undefined;
  const quiet = { onError: ignore, onNotice: ignore };
  const options = { cron: '0 3 * * *', missed: 'all', ttlMs: 120_000, signal, ...quiet } as const;
  const workers: Promise<void>[] = [];
  const catchUp = async (_: unknown, number: number): Promise<void> => {
    await client.put(`schedule/${nameOf(number)}`, JSON.stringify({ tick }));
    await new Promise<void>((resolve) => {
      let runs = 0;
      const job = (): void => {
        runs += 1;
        if (runs === RUNS) resolve();
        if ((runs + number) % 20 === 0) throw new Error('the payment provider answered 503');
      };
      workers.push(client.schedule(nameOf(number), options, job));
    });
  };
  await Promise.all(Array.from({ length: JOBS }, catchUp));
  return workers;
}

async function timed(action: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await action();
  return Math.round(performance.now() - startMs);
}

/** The time until each view shows its data, in a new tab. */
async function browse(url: string): Promise<object> {
  const { chromium } = await import('playwright-core');
  const executablePath = execFileSync('which', ['chromium'], { encoding: 'utf8' }).trim();
  await using browser = await chromium.launch({ executablePath, args: ['--disable-gpu'] });
  const open = async (hash: string, selector: string): Promise<number> => {
    await using page = await browser.newPage();
    return await timed(async () => {
      await page.goto(`${url}#${hash}`);
      await page.locator(selector).first().waitFor();
    });
  };
  return {
    overviewMs: await open('overview', '.runs li'),
    jobsMs: await open('jobs', '.strip'),
    jobMs: await open(`job=${nameOf(JOBS - 1)}`, '.runs pre'),
  };
}
