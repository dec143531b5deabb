import {
  JOB_PREFIX,
  type JobElection,
  type JobRecord,
  parseRecord,
} from '@raftd/client/job-records';
import type { ByteString, KeyRecord, State } from '@raftd/coordinator';
import { scan } from './scan.js';

/** Larger values are not parsed, because any user with write permission can store one. */
export const VALUE_BYTES_MAX: number = 64 * 1024;
const NAME_CHARS_MAX = 256;
const HISTORY_KEY = /#history\/\d\d$/;

export interface StoredJob {
  readonly name: string;
  readonly key: ByteString;
  readonly record: JobRecord;
}

export const toKey = (text: string): ByteString =>
  Buffer.from(text).toString('latin1') as ByteString;

/** Dashboards and scrapes read every record again and again, while few of them change. */
const parsed = new WeakMap<KeyRecord, StoredJob | null>();

/** Returns undefined unless the key holds a job's record. */
export function storedJob(stored: KeyRecord): StoredJob | undefined {
  if (!parsed.has(stored)) {
    const { key, value } = stored;
    const name = Buffer.from(key.slice(JOB_PREFIX.length), 'latin1').toString();
    const isName = name !== '' && name.length <= NAME_CHARS_MAX;
    const record = isName && value.length <= VALUE_BYTES_MAX ? parseRecord(value) : undefined;
    parsed.set(stored, record === undefined ? null : { name, key, record });
  }
  return parsed.get(stored) ?? undefined;
}

/** Like `scan`, over the records of all jobs. It does not visit each key of their histories. */
export function scanJobs<Row>(
  state: State,
  range: { readonly from: string; readonly limit: number },
  toRow: (job: StoredJob) => Row | undefined,
): ReturnType<typeof scan<string, KeyRecord, Row>> {
  const skipTo = (key: string): string | undefined =>
    HISTORY_KEY.test(key) ? `${key.slice(0, -2)}99` : undefined;
  return scan(state.keys, { ...range, prefix: JOB_PREFIX, skipTo }, (stored) => {
    const job = storedJob(stored);
    return job && toRow(job);
  });
}

export function jobElection(state: State, name: string): JobElection {
  const election = state.elections.get(name);
  return {
    leader: election?.grants.values().next().value?.leader,
    workers: election === undefined ? 0 : election.grants.size + election.queue.size,
    paused: election?.pause !== undefined,
  };
}
