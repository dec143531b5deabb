import type {
  JobDetail,
  JobHistoryEntry,
  JobRequest,
  JobRequested,
  JobRun,
  JobStatus,
  JobTick,
} from '@raftd/client';

import { tickText, type Zones } from '@raftd/jobs';
import { workerNames } from '@raftd/protocol';
import type { Cell, Table } from '../output/table.js';

export function isoTime(timeMs: number): string {
  return new Date(timeMs).toISOString().replace('.000Z', 'Z');
}

const optionalTime = (zones: Zones, timeMs: number | undefined): Cell =>
  timeMs && tickText(zones, timeMs);

const TIME_FIELD = /^(at|ticks|unknown|\w+At|\w+From|\w+Through)Ms$/;

/** Turns `NAMEMs` points in time into ISO 8601 text under `NAME`, and undefined into null. */
export function jsonOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(jsonOf);
  if (typeof value !== 'object' || value === null) return value ?? null;
  const text = (time: unknown): unknown =>
    Array.isArray(time) ? time.map(text) : typeof time === 'number' ? new Date(time) : null;
  const fields = Object.entries(value).map(([name, field]) => {
    const time = TIME_FIELD.exec(name)?.[1];
    return time === undefined ? [name, jsonOf(field)] : [time, text(field)];
  });
  return Object.fromEntries(fields);
}

export function jobsTable(jobs: readonly JobStatus[]): Table {
  const headings = ['JOB', 'STATE', 'SCHEDULE', 'LAST RESULT', 'LAST TICK', 'NEXT RUN', 'WORKER'];
  const hasOpen = jobs.some(({ unrepaired }) => unrepaired > 0);
  return {
    headings: hasOpen ? [...headings, 'OPEN'] : headings,
    rows: jobs.map((job) => [
      job.name,
      job.state,
      job.cron && `${job.cron} (${job.timezone})`,
      job.lastResult,
      ...[job.lastRun?.scheduledAtMs, job.nextRunAtMs].map((timeMs) =>
        optionalTime([{ timezone: job.timezone ?? 'UTC' }], timeMs),
      ),
      job.worker ?? undefined,
      ...(hasOpen ? [job.unrepaired || undefined] : []),
    ]),
  };
}

export function jobTables(job: JobDetail): readonly Table[] {
  const { schedules: zones } = job;
  const summary = (run: JobRun | undefined): Cell =>
    run && `${tickText(zones, run.scheduledAtMs)}, attempt ${run.attempt} on ${run.worker}`;
  const facts = {
    state: job.state,
    problem: job.problem,
    ...(job.warning !== undefined && { warning: job.warning }),
    schedule: job.cron && `${job.description}: ${job.cron}`,
    'next run': optionalTime(zones, job.nextRunAtMs),
    leader: job.worker ?? undefined,
    workers: job.workers?.toString(),
    running: summary(job.running),
    'last run': summary(job.lastRun),
    'last result': job.lastResult,
    'last success': optionalTime(zones, job.lastSuccessAtMs),
    ticks: `${job.completed} completed, ${job.failed} failed`,
    'open ticks':
      job.unrepairedAtMs && `${job.unrepaired}, the latest ${tickText(zones, job.unrepairedAtMs)}`,
  };
  const overview = { headings: ['JOB', job.name], rows: Object.entries(facts) };
  const requests = {
    headings: ['REQUEST', 'ACTION', 'USER', 'REASON'],
    rows: job.requests.map((it) => [it.id, describeRequest(it, zones), it.user, it.reason]),
  };
  return job.requests.length === 0 ? [overview] : [overview, requests];
}

export function describeRequest(request: JobRequest, zones: Zones): string {
  const { action, ticksMs, openThroughMs } = request;
  const times = ticksMs.map((ms) => tickText(zones, ms));
  if (openThroughMs !== undefined)
    return `${action} all open ticks, ${times[0]} to ${tickText(zones, openThroughMs)}`;
  if (times.length === 1) return `${action} ${times[0]}`;
  return `${action} ${times.length} ticks, ${times[0]} to ${times.at(-1)}`;
}

export function ticksTable(ticks: readonly JobTick[]): Table {
  return {
    headings: ['TICK', 'OUTCOME', 'SOURCE', 'DATE'],
    rows: ticks.map((it) => [
      it.localTime,
      it.outcome,
      it.triggered ? 'trigger' : 'schedule',
      it.date,
    ]),
  };
}

export function dryRunTable(requested: JobRequested, zones: Zones): Table {
  const { action, ticksMs, unknownMs, leftOut, openThroughMs } = requested;
  const verb = action === 'skip' ? 'skip' : 'run';
  const plans = [
    ...ticksMs.map(
      (ms) => [ms, unknownMs.includes(ms) ? 'run; may have run before' : verb] as const,
    ),
    ...leftOut.map((it) => [it.scheduledAtMs, `leave out: ${it.outcome}`] as const),
    ...(openThroughMs ? [[openThroughMs, `${verb}, like all open ticks before it`] as const] : []),
  ];
  plans.sort(([one], [other]) => one - other);
  return {
    headings: ['TICK', 'WOULD'],
    rows: plans.map(([ms, plan]) => [tickText(zones, ms), plan]),
  };
}

export function historyTable(entries: readonly JobHistoryEntry[], zones: Zones): Table {
  const runs = entries.filter((entry) => entry.type === 'run');
  const nameOf = workerNames(runs.map(({ worker, workerId }) => [worker, workerId]));
  return {
    headings: ['TICK', 'ATTEMPT', 'RESULT', 'STARTED', 'TOOK', 'WORKER', 'TOKEN', 'DETAIL'],
    rows: entries.map((entry) => {
      const { worker } = entry;
      if (entry.type !== 'run')
        return [
          '-',
          undefined,
          entry.type,
          tickText(zones, entry.atMs),
          '-',
          worker,
          '-',
          entry.text,
        ];
      const { scheduledAtMs, attempt, result, startedAtMs, endedAtMs, token } = entry;
      const took = endedAtMs && `${((endedAtMs - startedAtMs) / 1_000).toFixed(1)}s`;
      const [tick, started] = [tickText(zones, scheduledAtMs), tickText(zones, startedAtMs)];
      const name = nameOf(worker, entry.workerId);
      return [
        tick,
        attempt,
        entry.isOpen ? 'dropped' : result,
        started,
        took,
        name,
        token,
        detailOf(entry, zones),
      ];
    }),
  };
}

function detailOf(run: JobRun, zones: Zones): Cell {
  const { cause, user, reason, error, frame, skippedFromMs } = run;
  const parts = [
    cause === 'schedule' ? undefined : cause,
    user && `by ${user}`,
    skippedFromMs && `all ticks from ${tickText(zones, skippedFromMs)}`,
    reason,
    error,
    frame && `at ${frame}`,
  ];
  return parts.filter(Boolean).join('; ') || undefined;
}
