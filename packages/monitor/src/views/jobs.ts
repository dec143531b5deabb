import type { State } from '@raftd/coordinator';
import type { JobDetail, JobPage, JobRow } from '@raftd/dashboard';
import {
  fullHistory,
  HISTORY_SIZE,
  type JobElection,
  type JobStatus,
  jobCommand,
  jobStatus,
  JobView,
  openTicks,
  parseRequest,
  recordKey,
  requestPrefix,
  type StoredKeys,
} from '@raftd/jobs';
import { workerNames } from '@raftd/protocol';
import {
  jobElection,
  scanJobs,
  storedEntries,
  storedJob,
  storedKeys,
  toKey,
  VALUE_BYTES_MAX,
} from '../jobs.js';
import { nextSlice, scan } from '../scan.js';
import { mayObserve } from '../viewer.js';
import { summaryOf } from './job-summary.js';
import { idOf, keyOf } from './keys.js';
import { type ListQuery, PAGE_ROWS } from './list-query.js';
import { pauseOf, repairSteps, stateSteps, tickStep } from './next-steps.js';

/** How many history entries the list reads for each job. */
const RECENT_ENTRIES = 14;
const TICKS_SHOWN = 120;
const OPEN_TICKS_SHOWN = 10;

const UNREAD = 'you lack the permission --read schedule/ for some jobs';
const UNOBSERVED =
  'you lack the permission --observe for some jobs, which shows workers and pauses';

/** Lists the jobs whose name contains the search text, ignoring case. */
export async function listJobs(query: ListQuery, problemsOnly = false): Promise<JobPage> {
  const { state, viewer, from } = query;
  const search = query.search.toLowerCase();
  const nowMs = Date.now();
  const all = { failing: 0, hasUnread: false, hasUnobserved: false };
  const found = await scanJobs(state, { from: '', limit: Number.POSITIVE_INFINITY }, (job) => {
    const { name, key, record } = job;
    if (query.app && !name.startsWith(`${query.app}/`)) return undefined;
    // Before the search, whose result must not depend on a name that the viewer may not see.
    const mayRead = viewer.may({ type: 'get', key });
    all.hasUnread ||= !mayRead;
    if (!mayRead || !name.toLowerCase().includes(search)) return undefined;
    if (!problemsOnly) return job;
    const status = jobStatus(name, record, electionOf(query, name), nowMs);
    all.failing += Number(status.failing);
    all.hasUnobserved ||= status.worker === undefined;
    return status.problem === undefined ? undefined : job;
  });
  const firstKey = keyOf(from);
  const left = found.rows.filter(({ key }) => key >= firstKey);
  const rows: JobRow[] = [];
  for (const job of left.slice(0, PAGE_ROWS)) {
    const requests = await requestsOf(query, job.name);
    if (rows.length % 10 === 0 || requests.length > 0) await nextSlice();
    const status = jobStatus(job.name, job.record, electionOf(query, job.name), nowMs, requests);
    const entries = storedEntries(state, job, RECENT_ENTRIES);
    const history = fullHistory(entries, job.record, electionOf(query, job.name));
    const runs = history.slice(0, RECENT_ENTRIES).filter((entry) => entry.type === 'run');
    const recent = runs.map(({ id, scheduledAtMs, result }) => ({ id, scheduledAtMs, result }));
    rows.push({ ...summaryOf(status, nowMs), recent });
  }
  const next = left[PAGE_ROWS]?.key;
  const page = { rows, next: next && idOf(next), total: found.rows.length };
  if (!problemsOnly) return page;
  if (all.hasUnread) return { ...page, failing: { unknown: UNREAD }, incomplete: UNREAD };
  return { ...page, failing: all.failing, incomplete: all.hasUnobserved ? UNOBSERVED : undefined };
}

/** What `raftctl doctor` checks of a job. */
export interface JobHealth
  extends Pick<JobStatus, 'name' | 'problem' | 'warning' | 'missingDates'> {
  readonly lastRun: { readonly result: string } | undefined;
}

/** The health of all jobs. It checks no permissions. */
export async function jobHealth(state: State): Promise<readonly JobHealth[]> {
  const found = await scanJobs(state, { from: '', limit: Number.POSITIVE_INFINITY }, (job) => job);
  const jobs: JobHealth[] = [];
  for (const { name, record } of found.rows) {
    const requests = await requestsOf({ state }, name);
    if (jobs.length % 10 === 0 || requests.length > 0) await nextSlice();
    const status = jobStatus(name, record, jobElection(state, name), Date.now(), requests);
    const { problem, warning, missingDates } = status;
    const lastRun = status.lastRun && { result: status.lastRun.result };
    jobs.push({ name, problem, warning, missingDates, lastRun });
  }
  return jobs;
}

/** The dashboard's view of one job. Null if it does not exist or the viewer may not read it. */
export async function jobDetail(query: ListQuery, name: string): Promise<JobDetail | null> {
  const { state, viewer } = query;
  const key = toKey(recordKey(name));
  if (!viewer.may({ type: 'get', key })) return null;
  const requests = await requestsOf(query, name);
  const stored = state.keys.get(key);
  const job = stored && storedJob(state, stored);
  if (job === undefined) return null;
  const keys = { ...storedKeys(state, job), requests };
  const view = new JobView(name, keys, electionOf(query, name), Date.now());
  const { record, election, timeline } = view;
  // A requested tick counts as failed between its attempts.
  const isLeft = (tickMs: number): boolean =>
    !view.isPending(tickMs) && !view.isToBeSkipped(tickMs);
  const openMs = await firstOf(openTicks(view, view.nowMs), OPEN_TICKS_SHOWN, isLeft);
  const open = openMs.map((tickMs) => timeline.text(tickMs));
  const ticks = await firstOf(view.ticks(), TICKS_SHOWN);
  const history = fullHistory(keys.history, record, election).slice(0, HISTORY_SIZE);
  const runs = history.filter((entry) => entry.type === 'run');
  const nameOf = workerNames(runs.map(({ worker, workerId }) => [worker, workerId]));
  const summary = summaryOf(view.status(), view.nowMs);
  const openOutcomes = new Set(openMs.map((tickMs) => view.endingOf(tickMs) ?? 'missing'));
  if (record.gap !== undefined) openOutcomes.add('unconfirmed');
  const outcomes = new Set([...openOutcomes, ...ticks.map(({ outcome }) => outcome)]);
  const { recovery, gap } = record;
  const isRecoveryShown = gap || (recovery?.atMs ?? 0) >= (ticks.at(-1)?.scheduledAtMs ?? 0);
  return {
    ...summary,
    pause: election && pauseOf(state, name, 'job'),
    steps: stateSteps(summary),
    history: history.map((it) =>
      it.type === 'run' ? { ...it, worker: nameOf(it.worker, it.workerId) } : it,
    ),
    requests: view.requests.map(({ id, action, user, reason, ticksMs }) => {
      return { id, action, user, reason, ticks: ticksMs.length, firstTickMs: ticksMs[0] ?? 0 };
    }),
    ticks,
    recovery: isRecoveryShown ? recovery : undefined,
    openTicks: open,
    listStep: { to: 'List them', command: jobCommand('ticks', name) },
    repairSteps: repairSteps(view, openMs),
    outcomes: [...outcomes].map((outcome) => {
      const latest = ticks.find((tick) => tick.outcome === outcome);
      const isOpen = [...openOutcomes].some((it) => it === outcome);
      return { outcome, step: latest && !isOpen ? tickStep(view, latest) : undefined };
    }),
  };
}

/**
 * Reads a job's requests without checking permissions. A permission applies to a key prefix, so one
 * that covers the job's record also covers the keys of its requests.
 */
async function requestsOf(
  { state }: Pick<ListQuery, 'state'>,
  name: string,
): Promise<StoredKeys['requests']> {
  const range = { prefix: toKey(requestPrefix(name)), from: '', limit: PAGE_ROWS };
  const { rows } = await scan(state.keys, range, ({ value, createRevision }) => {
    const request = value.length <= VALUE_BYTES_MAX && parseRequest(value, createRevision);
    return request ? { ...request, key: '' } : undefined;
  });
  return rows.sort((one, other) => one.id - other.id);
}

/** The first `count` items. Yields to the event loop, because each needs a slow cron search. */
async function firstOf<Item>(
  items: Iterable<Item>,
  count: number,
  isWanted: (item: Item) => boolean = () => true,
): Promise<readonly Item[]> {
  const taken: Item[] = [];
  let seen = 0;
  for (const item of items) {
    if (isWanted(item) && taken.push(item) === count) break;
    if (++seen % 4 === 0) await nextSlice();
  }
  return taken;
}

function electionOf({ state, viewer }: ListQuery, name: string): JobElection | undefined {
  return mayObserve(viewer, name) ? jobElection(state, name) : undefined;
}
