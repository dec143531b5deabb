import type { CallOptions } from '../../calls/call.js';
import { invalidArgument, RaftdError } from '../../errors.js';
import type { KeyValue } from '../../keys/key-value.js';
import { readClusterTime } from '../cluster-clock.js';
import type { RecipeHost } from '../host.js';
import {
  historyPrefix,
  JOB_PREFIX,
  type JobHistoryEntry,
  type JobRecord,
  type JobRequest,
  parseEntry,
  parseRecord,
  parseRequest,
  recordKey,
  requestPrefix,
} from './records.js';
import { type JobElection, jobStatus, type JobStatus } from './status.js';

export interface StoredRequest extends JobRequest {
  readonly key: string;
}

/** Throws INVALID_ARGUMENT if the value is not a job's record. */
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

/** Returns the stored entries, newest first. */
export async function readHistory(
  { client }: RecipeHost,
  name: string,
  options: CallOptions,
): Promise<readonly JobHistoryEntry[]> {
  const { records } = await client.rangeAll({ prefix: historyPrefix(name) }, options);
  const entries = records.flatMap(({ value }) => parseEntry(value) ?? []);
  return entries.sort((one, other) => other.id - one.id);
}

export async function readRequests(
  { client }: RecipeHost,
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

/** Returns undefined if the user may not observe the job's election. */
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

const NAME_CHARS_MAX = 256;

/** Lists the jobs that the user may read. Rejects with PERMISSION_DENIED if it may read none. */
export async function listJobs(
  host: RecipeHost,
  prefix: string,
  options: CallOptions,
): Promise<readonly JobStatus[]> {
  try {
    return await jobsUnder(host, recordKey(prefix), options);
  } catch (error) {
    if (!(error instanceof RaftdError) || error.code !== 'PERMISSION_DENIED') throw error;
    const { roles } = await host.client.auth.status(options);
    const granted = roles
      .flatMap(({ permissions }) => permissions)
      .flatMap((it) =>
        it.access === 'read' && it.prefix?.startsWith(recordKey(prefix)) ? [it.prefix] : [],
      );
    const widest = [...new Set(granted)].filter(
      (it) => !granted.some((other) => other !== it && it.startsWith(other)),
    );
    if (widest.length === 0) throw error;
    widest.sort((one, other) => (one < other ? -1 : 1));
    return (await Promise.all(widest.map((it) => jobsUnder(host, it, options)))).flat();
  }
}

async function jobsUnder(
  host: RecipeHost,
  prefix: string,
  options: CallOptions,
): Promise<readonly JobStatus[]> {
  const nowMs = await readClusterTime(host, options);
  const jobs: JobStatus[] = [];
  for await (const page of host.client.range({ prefix }, options)) {
    const reading = page.records.flatMap(({ keyText, value }) => {
      const name = keyText.slice(JOB_PREFIX.length);
      const isName = name !== '' && name.length <= NAME_CHARS_MAX && !/#history\/\d\d$/.test(name);
      const record = isName ? parseRecord(value) : undefined;
      if (record === undefined) return [];
      return readElection(host, name, options).then((it) => jobStatus(name, record, it, nowMs));
    });
    jobs.push(...(await Promise.all(reading)));
  }
  return jobs;
}
