import {
  hasStaleSummary,
  HISTORY_KEY,
  historyPrefix,
  isJobName,
  JOB_PREFIX,
  type JobElection,
  type JobRecord,
  type JobStatus,
  jobStatus,
  outcomesKey,
  parseEntry,
  parseOutcomes,
  parseRecord,
  parseRequest,
  parseSchedules,
  recordKey,
  requestPrefix,
  schedulesKey,
  type StoredKeys,
  type StoredRequest,
  withCurrentSummary,
} from '@raftd/jobs';
import type { CallOptions } from '../../calls/call.js';
import { invalidArgument, RaftdError } from '../../base/errors.js';
import type { KeyValue } from '../../keys/key-value.js';
import { readClusterTime } from '../timing/time-readings.js';
import type { RecipeHost } from '../../calls/recipe-host.js';
import type { KeyRange } from '../../keys/keys.js';

/** Parses a job's record. Throws INVALID_ARGUMENT if the value is not one. */
export function recordOf(stored: KeyValue): JobRecord {
  const record = parseRecord(stored.value);
  if (record !== undefined) return record;
  throw invalidArgument(stored.keyText, 'must hold JSON such as {"tick":"2026-01-31T00:00:00Z"}');
}

export async function readRecord(
  { client }: RecipeHost,
  name: string,
  options: CallOptions,
): Promise<JobRecord | undefined> {
  const stored = await client.get(recordKey(name), options);
  return stored && recordOf(stored);
}

/** Returns the stored outcomes and schedules, and the entries newest first. */
export async function readHistory(
  { client }: Pick<RecipeHost, 'client'>,
  name: string,
  options: CallOptions,
): Promise<Pick<StoredKeys, 'history' | 'outcomes' | 'schedules'>> {
  const { records } = await client.rangeAll({ prefix: historyPrefix(name) }, options);
  const entries = records.flatMap(({ value }) => parseEntry(value) ?? []);
  const stored = records.find(({ keyText }) => keyText === outcomesKey(name));
  const history = entries.sort((one, other) => other.id - one.id);
  const listed = records.find(({ keyText }) => keyText === schedulesKey(name));
  const schedules = listed && parseSchedules(listed.value);
  return { history, outcomes: stored && parseOutcomes(stored.value), schedules };
}

/**
 * Reads a job's requests, then its record, then its history. A tick moves through these keys in the
 * same order, so it is not missed if it moves between the reads. Undefined for an unknown job.
 */
export async function readKeys(
  host: RecipeHost,
  name: string,
  options: CallOptions,
): Promise<StoredKeys | undefined> {
  const requests = await readRequests(host, name, options);
  const record = await readRecord(host, name, options);
  return record && { requests, record, ...(await readHistory(host, name, options)) };
}

export async function readRequests(
  { client }: Pick<RecipeHost, 'client'>,
  name: string,
  options: CallOptions,
): Promise<readonly StoredRequest[]> {
  return requestsIn((await client.rangeAll({ prefix: requestPrefix(name) }, options)).records);
}

/** Returns the requests, oldest first. */
export function requestsIn(records: readonly KeyValue[]): readonly StoredRequest[] {
  const requests = records.flatMap(({ value, createRevision, keyText: key }) => {
    const request = parseRequest(value, createRevision);
    return request === undefined ? [] : [{ ...request, key }];
  });
  return requests.sort((one, other) => one.id - other.id);
}

/** Reads the job's election. Returns undefined if the user may not observe it. */
export async function readElection(
  { client }: RecipeHost,
  name: string,
  options: CallOptions,
): Promise<JobElection | undefined> {
  try {
    const shown = await client.election(name).show(options);
    const { leader, holders = [], queue = [], paused = false } = shown ?? {};
    return { leader, workers: holders.length + queue.length, paused };
  } catch (error) {
    if (error instanceof RaftdError && error.code === 'PERMISSION_DENIED') return undefined;
    throw error;
  }
}

const JOBS_AT_ONCE = 100;

/** Lists the jobs that the user may read. Rejects with PERMISSION_DENIED if it may read none. */
export async function listJobs(
  host: RecipeHost,
  prefix: string,
  options: CallOptions,
): Promise<readonly JobStatus[]> {
  try {
    return await jobsIn(host, [{ prefix: recordKey(prefix) }], options);
  } catch (error) {
    if (!(error instanceof RaftdError) || error.code !== 'PERMISSION_DENIED') throw error;
    const { roles } = await host.client.auth.status(options);
    const reads = roles.flatMap((it) => it.permissions).filter(({ access }) => access === 'read');
    const own = (key = ''): string[] =>
      key.startsWith(recordKey(host.prefix + prefix))
        ? [recordKey(key.slice(recordKey(host.prefix).length))]
        : [];
    const granted = reads.flatMap((it) => own(it.prefix));
    const widest = [...new Set(granted)].filter(
      (it) => !granted.some((other) => other !== it && it.startsWith(other)),
    );
    const keys = reads
      .flatMap((it) => own(it.key))
      .filter((key) => !widest.some((it) => key.startsWith(it)));
    const starts = [...new Set([...widest, ...keys])].sort();
    if (starts.length === 0) throw error;
    const ranges = starts.map((it) =>
      keys.includes(it) ? { start: it, end: `${it}\0` } : { prefix: it },
    );
    return await jobsIn(host, ranges, options);
  }
}

async function jobsIn(
  host: RecipeHost,
  ranges: readonly KeyRange[],
  options: CallOptions,
): Promise<readonly JobStatus[]> {
  const nowMs = await readClusterTime(host, options);
  const records = new Map<string, JobRecord>();
  const requests = new Map<string, KeyValue[]>();
  for (const range of ranges)
    for await (const page of host.client.range(range, options)) {
      for (const stored of page.records) {
        const name = stored.keyText.slice(JOB_PREFIX.length);
        const owner = /^(.*)#request\/[^/]*$/s.exec(name)?.[1];
        if (owner !== undefined) requests.set(owner, [...(requests.get(owner) ?? []), stored]);
        const isName = isJobName(name) && !HISTORY_KEY.test(name);
        const record = isName ? parseRecord(stored.value) : undefined;
        if (record !== undefined) records.set(name, record);
      }
    }
  const statusOf = async ([name, stored]: [string, JobRecord]): Promise<JobStatus> => {
    const election = await readElection(host, name, options);
    const record = hasStaleSummary(stored)
      ? withCurrentSummary({ record: stored, ...(await readHistory(host, name, options)) })
      : stored;
    return jobStatus(
      name,
      record,
      election,
      nowMs,
      requestsIn(requests.get(name) ?? []),
      host.prefix,
    );
  };
  const jobs: JobStatus[] = [];
  const unread = [...records];
  while (unread.length > 0)
    jobs.push(...(await Promise.all(unread.splice(0, JOBS_AT_ONCE).map(statusOf))));
  return jobs;
}
