// A worker with many elections, or with daily jobs that are all due at the same moment.
// Arguments: KIND COUNT ADDRESS...

import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

import { connect, type JobNotice } from '@raftd/client';

export type Kind = 'elections' | 'equal-jobs' | 'different-jobs';

export interface Usage {
  readonly peakMB: number;
  readonly cpuSeconds: number;
  /** The elections that were won, or the jobs that ran. */
  readonly started: number;
  /** The longest delay from a job's scheduled time to the start of its run. */
  readonly lateSeconds: number;
  /** Lost leaderships. */
  readonly lost: number;
}

const DUE_AFTER_MS = 20_000;
const RUN_MS_MIN = 30_000;
const RUN_MS_MAX = 90_000;
/**
 * Time zone offsets from UTC. They are whole hours, so that the local time at which a job is due
 * can be computed without a date formatter.
 */
const OFFSETS = Array.from({ length: 24 }, (_, at) => at - 11);

const [kind, count, ...addresses] = process.argv.slice(2);
const client = await connect(addresses);
const dueMs = Date.now() + DUE_AFTER_MS;
const started = new Set<number>();
let lateMs = 0;
let lost = 0;

/**
 * Returns a schedule for the job with this number. All schedules are due at the same moment, but
 * the first 2,016 differ in their cron expression or time zone.
 */
function scheduleOf(number: number): { cron: string; timezone: string } {
  const offset = OFFSETS[number % OFFSETS.length] ?? 0;
  const local = new Date(dueMs + offset * 3_600_000);
  const variant = Math.floor(number / OFFSETS.length);
  const time = `${local.getUTCSeconds()} ${local.getUTCMinutes()} ${local.getUTCHours()}`;
  return {
    cron: `${time} * 1-12,${1 + (variant % 12)} 0-6,${Math.floor(variant / 12) % 7}`,
    timezone: `Etc/GMT${offset > 0 ? '-' : '+'}${Math.abs(offset)}`,
  };
}

function lead(number: number): Promise<void> {
  return client.election(`tenant/${number}`).run(async ({ signal }) => {
    started.add(number);
    await once(signal, 'abort');
    lost += 1;
  });
}

function schedule(number: number): Promise<void> {
  const onNotice = ({ event }: JobNotice): void => {
    if (event === 'job_leadership_lost') lost += 1;
  };
  const options = { ...scheduleOf(kind === 'equal-jobs' ? 0 : number), onNotice };
  return client.schedule(`tenant/${number}`, options, ({ scheduledAt }) => {
    started.add(number);
    lateMs = Math.max(lateMs, Date.now() - scheduledAt.getTime());
  });
}

async function untilAllStarted(): Promise<void> {
  await sleep(RUN_MS_MIN);
  while (started.size < Number(count) && performance.now() < RUN_MS_MAX) await sleep(100);
  // The last jobs still have to record their runs.
  await sleep(1_000);
}

const start = kind === 'elections' ? lead : schedule;
const end = untilAllStarted();
await Promise.race([end, ...Array.from({ length: Number(count) }, (_, at) => start(at))]);
const { maxRSS, userCPUTime, systemCPUTime } = process.resourceUsage();
const usage: Usage = {
  peakMB: (maxRSS * 1024) / 1e6,
  cpuSeconds: (userCPUTime + systemCPUTime) / 1e6,
  started: started.size,
  lateSeconds: lateMs / 1000,
  lost,
};
process.stdout.write(JSON.stringify(usage), () => process.exit());
