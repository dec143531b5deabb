import type { Leadership } from '../../elections/leadership.js';
import { RaftdError } from '../../errors.js';
import type { KeyValue } from '../../keys/key-value.js';
import type { TxnOperation } from '../../keys/txn.js';
import { pause } from '../../waiting.js';
import { type RecipeHost, retryTransient } from '../host.js';
import type { Plan } from './plan.js';
import { recordOf } from './read.js';
import {
  historyKey,
  type JobHistoryEntry,
  type JobNote,
  type JobRecord,
  type JobRun,
  NO_COUNTS,
  recordKey,
} from './records.js';
import { Timeline } from './timeline.js';

/** Thrown by `save()` if someone else has changed or deleted the record. */
export class RecordChanged extends Error {}

export type NewEntry = Omit<JobRun, 'id'> | Omit<JobNote, 'id'>;

/**
 * The record is padded, so that updates need no extra space and succeed even when the storage quota
 * is reached. Nodes of older versions list a job only if its record has at most 1,024 bytes.
 */
const RECORD_BYTES_MIN = 1_024;
const RECORD_BYTES_STEP = 512;
const ERROR_BYTES_MAX = 1_000;
const LAST_ERROR_BYTES_MAX = 160;
const QUOTA_RETRY_MS = 1_000;

/** Reads and writes a job's record and history. Writes require the leader's fencing token. */
export class JobStore {
  readonly #host: RecipeHost;
  readonly #plan: Plan;
  readonly #leadership: Leadership;
  readonly #key: string;
  #stored: Pick<KeyValue, 'modRevision' | 'value'> | undefined;
  #record: JobRecord = { tick: '', ...NO_COUNTS };
  #timeline: Timeline | undefined;
  /** Whether the stored record has only the fields of `ScheduleState`. */
  #isOldFormat = false;
  #hasReportedQuota = false;

  constructor(host: RecipeHost, plan: Plan, leadership: Leadership) {
    this.#host = host;
    this.#plan = plan;
    this.#leadership = leadership;
    this.#key = recordKey(plan.name);
  }

  /** The record as last read or written. */
  get record(): JobRecord {
    return this.#record;
  }

  /** The ticks of the record's schedules. */
  get timeline(): Timeline {
    return this.timelineOf(this.#record);
  }

  timelineOf({ schedules = [] }: Pick<JobRecord, 'schedules'>): Timeline {
    if (this.#timeline?.schedules !== schedules)
      this.#timeline = new Timeline(this.#key, schedules);
    return this.#timeline;
  }

  /** Reads the record. Returns false if the job is new. */
  async load(): Promise<boolean> {
    const { signal } = this.#leadership;
    const stored = await retryTransient(this.#host, () =>
      this.#host.client.get(this.#key, { signal }),
    );
    this.#stored = stored;
    this.#record = stored === undefined ? { tick: '', ...NO_COUNTS } : recordOf(stored);
    this.#isOldFormat = stored !== undefined && this.#record.schedules === undefined;
    return stored !== undefined;
  }

  /** Changes the record, adds history entries and deletes keys, all at once. */
  async save(
    changes: Partial<JobRecord>,
    added: readonly NewEntry[] = [],
    deleted: readonly string[] = [],
  ): Promise<void> {
    const changed = { ...this.#record, ...changes };
    const { nextId = 0, tick, attempt, completed, failed, duplicateAttempts } = changed;
    const entries = added.map((entry, at) => shortened({ ...entry, id: nextId + at }));
    const last = entries.findLast((entry) => entry.type === 'run');
    const record: JobRecord = {
      ...changed,
      nextMs: this.timelineOf(changed).after(Date.parse(tick)) ?? null,
      written: { token: String(this.#leadership.token), completed, failed },
      nextId: nextId + entries.length,
      ...(last && { last: shortened({ ...last, reason: undefined }, LAST_ERROR_BYTES_MAX) }),
    };
    const deletes = deleted.map((key) => ({ type: 'delete', key }) as const);
    const puts = entries.map((entry) => {
      const key = historyKey(this.#plan.name, entry.id);
      return { type: 'put', key, value: JSON.stringify(entry) } as const;
    });
    const json = JSON.stringify(record);
    const steps = Math.ceil(Buffer.byteLength(json) / RECORD_BYTES_STEP);
    const bytes = Math.max(RECORD_BYTES_MIN, steps * RECORD_BYTES_STEP);
    // At the quota the job must keep running, so leave out more and more of what it can do without.
    const smaller = [record, { ...record, last: undefined }];
    if (this.#isOldFormat) smaller.push({ tick, attempt, completed, failed, duplicateAttempts });
    while (!(await this.#write(json, bytes, [...puts, ...deletes]))) {
      if (await this.#writeFirstThatFits(smaller, deletes)) break;
      await pause(this.#host.ports.timers, QUOTA_RETRY_MS, []);
    }
    this.#record = record;
  }

  async #writeFirstThatFits(
    records: readonly JobRecord[],
    operations: readonly TxnOperation[],
  ): Promise<boolean> {
    for (const record of records) {
      if (await this.#write(JSON.stringify(record), 0, operations)) return true;
    }
    return false;
  }

  /** Returns false if the storage quota leaves no room for the write. */
  async #write(json: string, bytes: number, operations: readonly TxnOperation[]): Promise<boolean> {
    const key = this.#key;
    const { modRevision: operand = 0, value: before = [] } = this.#stored ?? {};
    const value = Buffer.alloc(Math.max(bytes, before.length, Buffer.byteLength(json)), ' ');
    value.write(json);
    // Compare the key's revision, so that a delayed earlier write cannot overwrite a later one.
    const reply = await retryTransient(this.#host, () =>
      this.#leadership.guard
        .txn({
          compare: [{ key, target: 'mod-revision', operator: '=', operand }],
          then: [{ type: 'put', key, value }, ...operations],
          else: [{ type: 'get', key }],
        })
        .catch((error: unknown) => this.#onRefusal(error)),
    );
    if (reply === undefined) return false;
    const found = reply.results.find((result) => result.type === 'get')?.record;
    // The comparison also fails if an earlier try of this write was applied but got no reply.
    if (!reply.succeeded && (found === undefined || !value.equals(found.value)))
      throw new RecordChanged();
    this.#stored = found ?? { modRevision: reply.revision, value };
    this.#isOldFormat &&= !json.includes('"schedules":');
    return true;
  }

  #onRefusal(error: unknown): undefined {
    if (!(error instanceof RaftdError) || error.code !== 'QUOTA_EXCEEDED') throw error;
    if (this.#hasReportedQuota) return;
    this.#hasReportedQuota = true;
    const effect = 'runs are left out of the history, and a new job waits for space';
    this.#plan.notify('warn', 'job_quota_reached', `${effect}: ${error.message}`);
  }
}

function shortened<Entry extends JobHistoryEntry>(entry: Entry, bytes = ERROR_BYTES_MAX): Entry {
  if (entry.type !== 'run' || entry.error === undefined) return entry;
  let error = entry.error.slice(0, bytes);
  while (Buffer.byteLength(JSON.stringify(error)) > bytes)
    error = error.slice(0, Math.floor(error.length * 0.9));
  if (error === entry.error) return entry;
  return { ...entry, error: `${error.replace(/[\ud800-\udbff]$/, '')}…` };
}
