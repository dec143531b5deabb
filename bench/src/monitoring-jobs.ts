import { execFileSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';

import { type Client, connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';

import type { Context } from './context.js';

const JOBS = 1_000;
const RUNS = 100;
const DAY_MS = 86_400_000;

const nameOf = (number: number): string => `tenant/${String(number).padStart(6, '0')}/billing`;

/** Scrapes a node, lists the jobs and opens the dashboard while every job has a full history. */
export async function measureMonitoringJobs({ printProgress }: Context): Promise<unknown> {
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
  printProgress(`${JOBS} jobs of ${RUNS} runs: ${JSON.stringify(results)}`);
  stop.abort();
  await Promise.all(workers);
  return results;
}

const ignore = (): void => undefined;
const OPTIONS = { cron: '0 3 * * *', ttlMs: 600_000, onError: ignore, onNotice: ignore };

/** Runs one job `RUNS` times, copies its keys for all others, and starts a worker for each. */
async function runJobs(client: Client, signal: AbortSignal): Promise<readonly Promise<void>[]> {
  const prefix = `schedule/${nameOf(0)}`;
  await client.put(prefix, JSON.stringify({ tick: new Date(Date.now() - RUNS * DAY_MS) }));
  const done = new AbortController();
  let runs = 0;
  await client.schedule(nameOf(0), { ...OPTIONS, missed: 'all', signal: done.signal }, () => {
    runs += 1;
    if (runs === RUNS) done.abort();
    if (runs % 20 === 10) throw new Error('the payment provider answered 503');
  });
  const { records } = await client.rangeAll({ prefix });
  const workers: Promise<void>[] = [];
  let next = 0;
  const copy = async (): Promise<void> => {
    while (next < JOBS) {
      const name = nameOf(next++);
      const then = records.map(({ keyText, value }) => {
        return { type: 'put', key: keyText.replace(nameOf(0), name), value } as const;
      });
      await client.txn({ then });
      // The last job has no worker, so the overview must read all jobs to find it.
      if (name === nameOf(JOBS - 1)) continue;
      workers.push(client.schedule(name, { ...OPTIONS, signal }, ignore));
    }
  };
  await Promise.all(Array.from({ length: 8 }, copy));
  // Lets the last workers win their elections and check their jobs for the first time.
  await sleep(10_000);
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
    // A view that reads no jobs shows how much of the time is the browser's.
    keysMs: await open('keys', 'tbody tr'),
    overviewMs: await open('overview', '.runs li'),
    jobsMs: await open('jobs', '.strip'),
    jobMs: await open(`job=${nameOf(JOBS - 1)}`, '.runs pre'),
  };
}
