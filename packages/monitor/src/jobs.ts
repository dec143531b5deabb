import type { ByteString, KeyRecord, State } from '@raftd/coordinator';
import {
  hasStaleSummary,
  HISTORY_KEY,
  HISTORY_SIZE,
  historyKey,
  isJobName,
  JOB_PREFIX,
  type JobElection,
  type JobHistoryEntry,
  type JobRecord,
  outcomesKey,
  parseEntry,
  parseOutcomes,
  parseRecord,
  parseSchedules,
  schedulesKey,
  type StoredKeys,
  withCurrentSummary,
} from '@raftd/jobs';
import { scan } from './scan.js';

/**
 * The size limit of a job's stored value. Larger values are not parsed, because any user with write
 * permission can store one.
 */
export const VALUE_BYTES_MAX: number = 64 * 1024;

/** A job's parsed record, and the key under which it is stored. */
export interface StoredJob {
  readonly name: string;
  readonly key: ByteString;
  readonly record: JobRecord;
}

/** Converts text to a key of the store, which has one character per UTF-8 byte. */
export const toKey = (text: string): ByteString =>
  Buffer.from(text).toString('latin1') as ByteString;

/** Caches parsed records, because dashboards and scrapes read them often and few of them change. */
const parsed = new WeakMap<KeyRecord, StoredJob | null>();

/** Returns undefined unless the key holds a job's record. */
export function storedJob(state: State, stored: KeyRecord): StoredJob | undefined {
  if (!parsed.has(stored)) {
    const { key, value } = stored;
    const name = Buffer.from(key.slice(JOB_PREFIX.length), 'latin1').toString();
    const record =
      isJobName(name) && value.length <= VALUE_BYTES_MAX ? parseRecord(value) : undefined;
    const job = record && { name, key, record };
    const current =
      job && hasStaleSummary(job.record) && withCurrentSummary(storedKeys(state, job));
    parsed.set(stored, job === undefined ? null : { ...job, record: current || job.record });
  }
  return parsed.get(stored) ?? undefined;
}

function valueOf(state: State, key: string): Uint8Array | undefined {
  const value = state.keys.get(toKey(key))?.value;
  return value && value.length <= VALUE_BYTES_MAX ? value : undefined;
}

/** The stored entries among the last `count` of the job's history, newest first. */
export function storedEntries(state: State, job: StoredJob, count: number): JobHistoryEntry[] {
  const { nextId = HISTORY_SIZE } = job.record;
  const entries: JobHistoryEntry[] = [];
  for (let id = Math.max(0, nextId - count); id < nextId; id += 1) {
    const value = valueOf(state, historyKey(job.name, id));
    const entry = value && parseEntry(value);
    // If the quota had no room for an entry, its key still holds an older one.
    if (entry && (entry.id === id || count === HISTORY_SIZE)) entries.push(entry);
  }
  return entries.sort((one, other) => other.id - one.id);
}

/** Reads a job's record, history, outcomes and schedules from the store. */
export function storedKeys(state: State, job: StoredJob): Omit<StoredKeys, 'requests'> {
  const value = valueOf(state, outcomesKey(job.name));
  const history = storedEntries(state, job, HISTORY_SIZE);
  const listed = valueOf(state, schedulesKey(job.name));
  const [outcomes, schedules] = [value && parseOutcomes(value), listed && parseSchedules(listed)];
  return { record: job.record, history, outcomes, schedules, searchesMax: 30 };
}

/** Like `scan`, over the records of all jobs. It does not visit each key of their histories. */
export function scanJobs<Row>(
  state: State,
  range: { readonly from: string; readonly limit: number },
  toRow: (job: StoredJob) => Row | undefined,
): ReturnType<typeof scan<string, KeyRecord, Row>> {
  const skipTo = (key: string): string | undefined =>
    HISTORY_KEY.test(key) ? key.replace(HISTORY_KEY, '#history/schedules') : undefined;
  return scan(state.keys, { ...range, prefix: JOB_PREFIX, skipTo }, (stored) => {
    const job = storedJob(state, stored);
    return job && toRow(job);
  });
}

/** Reads the leader, the number of workers and the pause state of a job's election. */
export function jobElection(state: State, name: string): JobElection {
  const election = state.elections.get(name);
  return {
    leader: election?.grants.first?.leader,
    workers: election === undefined ? 0 : election.grants.size + election.queue.size,
    paused: election?.pause !== undefined,
  };
}
