import {
  HISTORY_SIZE,
  historyKey,
  type JobElection,
  type JobHistoryEntry,
  jobStatus,
  parseEntry,
  parseRequest,
  recordKey,
  requestPrefix,
  ticksLeft,
  fullHistory,
} from '@raftd/client/job-records';
import type { JobDetail, JobRow, Page } from '@raftd/dashboard';
import {
  jobElection,
  scanJobs,
  type StoredJob,
  storedJob,
  toKey,
  VALUE_BYTES_MAX,
} from '../jobs.js';
import { nextSlice, scan } from '../scan.js';
import { mayObserve } from '../viewer.js';
import { idOf, keyOf } from './keys.js';
import { type ListQuery, PAGE_ROWS } from './list-query.js';

/** How many history entries the list reads for each job. */
const RECENT_ENTRIES = 14;

/** Lists the jobs whose name contains the search text, ignoring case. */
export async function listJobs(query: ListQuery, problemsOnly = false): Promise<Page<JobRow>> {
  const { state, viewer, from } = query;
  const search = query.search.toLowerCase();
  const nowMs = Date.now();
  const found = await scanJobs(state, { from: keyOf(from), limit: PAGE_ROWS }, (job) => {
    const { name, key, record } = job;
    if (!name.toLowerCase().includes(search) || !viewer.may({ type: 'get', key })) return undefined;
    const status = jobStatus(name, record, electionOf(query, name), nowMs);
    return problemsOnly && status.problem === undefined ? undefined : { job, status };
  });
  const rows: JobRow[] = [];
  for (const { job, status } of found.rows) {
    if (rows.length % 10 === 0) await nextSlice();
    const runs = historyOf(query, job, RECENT_ENTRIES).filter((entry) => entry.type === 'run');
    const recent = runs.map(({ id, scheduledAtMs, result }) => ({ id, scheduledAtMs, result }));
    rows.push({ ...status, recent });
  }
  return { rows, next: found.next && idOf(found.next) };
}

export async function jobDetail(query: ListQuery, name: string): Promise<JobDetail | null> {
  const { state, viewer } = query;
  const key = toKey(recordKey(name));
  const stored = viewer.may({ type: 'get', key }) ? state.keys.get(key) : undefined;
  const job = stored && storedJob(stored);
  if (job === undefined) return null;
  // Permissions are prefixes, so the permission for the record covers the job's other keys.
  const status = jobStatus(name, job.record, electionOf(query, name), Date.now());
  const history = historyOf(query, job, HISTORY_SIZE);
  const range = { prefix: toKey(requestPrefix(name)), from: '', limit: PAGE_ROWS };
  const { rows } = await scan(state.keys, range, ({ value, createRevision }) => {
    const request = value.length <= VALUE_BYTES_MAX && parseRequest(value, createRevision);
    const ticksMs = request ? ticksLeft(job.record, request) : [];
    if (!request || ticksMs[0] === undefined) return undefined;
    const { id, action, user, reason } = request;
    return { id, action, user, reason, ticks: ticksMs.length, firstTickMs: ticksMs[0] };
  });
  return { ...status, history, requests: rows.sort((one, other) => one.id - other.id) };
}

function electionOf({ state, viewer }: ListQuery, name: string): JobElection | undefined {
  return mayObserve(viewer, name) ? jobElection(state, name) : undefined;
}

function historyOf(query: ListQuery, job: StoredJob, count: number): readonly JobHistoryEntry[] {
  const { name, record } = job;
  const { nextId = HISTORY_SIZE } = record;
  const entries: JobHistoryEntry[] = [];
  for (let id = Math.max(0, nextId - count); id < nextId; id += 1) {
    const value = query.state.keys.get(toKey(historyKey(name, id)))?.value;
    const entry = value && value.length <= VALUE_BYTES_MAX && parseEntry(value);
    // An entry that the quota had no room for leaves an older one in its key.
    if (entry && (entry.id === id || count === HISTORY_SIZE)) entries.push(entry);
  }
  return fullHistory(entries, record, electionOf(query, name)).slice(0, count);
}
