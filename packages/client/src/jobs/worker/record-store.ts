import {
  type Change,
  coveredStateOf,
  encodeOutcomes,
  encodeRequest,
  failureAfter,
  historyKey,
  isMissingTick,
  iso,
  isSameSchedule,
  type JobHistoryEntry,
  type JobNote,
  type JobRecord,
  type JobRun,
  missingAfterChange,
  missingAround,
  missingText,
  NO_COUNTS,
  unfinishedTicks,
  type Outcomes,
  outcomesKey,
  recentSchedules,
  recordKey,
  repairText,
  rewound,
  schedulesKey,
  type StoredRequest,
  Timeline,
  unrepairedTicks,
  upToDate,
  withAllSchedules,
  withEntry,
  withUnfinished,
  withSchedule,
  withSummary,
} from '@raftd/jobs';
import type { Leadership } from '../../elections/leadership.js';
import { RaftdError } from '../../base/errors.js';
import type { KeyValue } from '../../keys/key-value.js';
import type { TxnCompare, TxnOperation } from '../../keys/txn.js';
import { pause } from '../../time/waiting.js';
import { type RecipeHost, retryTransient } from '../../calls/recipe-host.js';
import { asOwn } from '../../work/own.js';
import type { Plan } from './options.js';
import { readHistory, recordOf } from '../operators/read.js';

/** Thrown by `save()` if someone else has changed or deleted the record. */
export class RecordChanged extends Error {}

/** A history entry before `save()` gives it an id. */
export type NewEntry = Omit<JobRun, 'id'> | Omit<JobNote, 'id'>;

/**
 * The record is padded, so that updates need no extra space and succeed even when the storage quota
 * is reached.
 */
const RECORD_BYTES_MIN = 1_024;
const RECORD_BYTES_STEP = 512;
const OUTCOMES_BYTES_STEP = 256;
const ERROR_BYTES_MAX = 1_000;
const LAST_ERROR_BYTES_MAX = 160;
const QUOTA_RETRY_MS = 1_000;

/** Reads and writes a job's record, outcomes and history, with the leader's fencing token. */
export class JobStore {
  readonly #host: RecipeHost;
  readonly #plan: Plan;
  readonly #leadership: Leadership;
  readonly #key: string;
  /** The record's key as last read or written. The next write compares against it. */
  #stored: Pick<KeyValue, 'modRevision' | 'value'> | undefined;
  #record: JobRecord = { tick: '', ...NO_COUNTS };
  #outcomes: Outcomes = { sinceMs: 0, scheduled: [], triggered: [], seen: undefined };
  /** Whether the stored outcomes are behind `#outcomes`. */
  #hasNewOutcomes = false;
  /** The stored value of the key that lists all schedules. */
  #storedSchedules: string | undefined;
  #timeline: Timeline | undefined;
  /** The record as the previous leader left it, unless it was moved back by hand. */
  #inherited: Pick<JobRecord, 'tick' | 'nextMs'> | undefined;
  /** Whether the stored record has only the fields of `ScheduleState`. */
  #hasOnlyTotals = false;
  /** The last reported consequence of a lack of space. Cleared when a history entry fits again. */
  #reportedEffect: string | undefined;

  constructor(host: RecipeHost, plan: Plan, leadership: Leadership) {
    this.#host = host;
    this.#plan = plan;
    this.#leadership = leadership;
    this.#key = recordKey(plan.name);
  }

  /** The record as last read or written, but with all of the job's schedules. */
  get record(): JobRecord {
    return this.#record;
  }

  /** How the job's ticks have ended. */
  get outcomes(): Outcomes {
    return this.#outcomes;
  }

  /** The ticks of the record's schedules. */
  get timeline(): Timeline {
    return this.timelineOf(this.#record);
  }

  /** The timeline of these schedules. The last result is cached. */
  timelineOf({ schedules = [] }: Pick<JobRecord, 'schedules'>): Timeline {
    if (this.#timeline?.schedules !== schedules)
      this.#timeline = new Timeline(this.#key, schedules);
    return this.#timeline;
  }

  /** Reads the record and the outcomes. A new job starts at `nowMs`. */
  async load(nowMs: number): Promise<void> {
    const host = this.#host;
    const { signal } = this.#leadership;
    const stored = await retryTransient(host, () => host.client.get(this.#key, { signal }));
    const { history, outcomes, schedules } = await retryTransient(host, () =>
      readHistory(host, this.#plan.name, { signal }),
    );
    const found: JobRecord =
      stored === undefined ? { tick: iso(nowMs), ...NO_COUNTS } : recordOf(stored);
    const { cron, timezone } = this.#plan.calendar;
    let record = withAllSchedules(found, schedules);
    const isReset = found.schedules === undefined;
    if (
      isReset &&
      record.schedules &&
      !isSameSchedule(record.schedules.at(-1), { cron, timezone })
    ) {
      const own = { cron, timezone, sinceMs: Date.parse(record.tick) };
      record = { ...record, schedules: withSchedule(record.schedules, own) };
    }
    this.#stored = stored;
    this.#storedSchedules = JSON.stringify(schedules);
    this.#hasOnlyTotals = stored !== undefined && isReset;
    // A record that was written by hand may have replaced one that has a history.
    const { nextId = (history[0]?.id ?? -1) + 1 } = record;
    const missingMs = isReset ? outcomes?.missingMs : record.missingMs;
    this.#record = { ...record, nextId, missingMs, ...withUnfinished(unfinishedTicks(record)) };
    const timeline = this.timelineOf({ schedules: record.schedules ?? [{ cron, timezone }] });
    this.#outcomes = upToDate(outcomes, record, history, timeline);
    const { doneMs } = coveredStateOf(record);
    const isMovedBack = record.nextId === undefined || doneMs < (outcomes?.seen?.doneMs ?? 0);
    if (isMovedBack) this.#outcomes = rewound(this.#outcomes, timeline, doneMs);
    this.#inherited = isMovedBack ? undefined : record;
    this.#hasNewOutcomes = true;
  }

  /**
   * How much later than `tickMs` the same tick was due according to the previous leader's time zone
   * data. Returns 0 if it was not later.
   */
  inheritedDelayMs(tickMs: number): number {
    const { nextMs } = this.#inherited ?? {};
    const isSame = typeof nextMs === 'number' && this.timeline.inOwnZoneData(nextMs) === tickMs;
    return isSame ? Math.max(0, nextMs - tickMs) : 0;
  }

  /**
   * The next tick after `tick`. If this worker's zone data give the previous leader's last tick a
   * later time, that tick is left out, because it has already run.
   */
  #nextAfter(tick: string, timeline: Timeline): number | undefined {
    const tickMs = Date.parse(tick);
    const { nextMs } = this.#inherited?.tick === tick ? this.#inherited : {};
    const isPassed =
      nextMs === null ||
      (nextMs && timeline.inOwnZoneData(nextMs) > timeline.inOwnZoneData(tickMs));
    return isPassed ? timeline.following(tickMs) : timeline.after(tickMs);
  }

  /** Makes a change, adds history entries and stores the outcomes that they give, all at once. */
  async save(change: Change, added: readonly NewEntry[] = []): Promise<void> {
    const { name, missed = 'unset' } = this.#plan;
    const changed = { ...this.#record, ...change.record };
    const { nextId = 0, tick, completed, failed } = changed;
    const timeline = this.timelineOf(changed);
    const entries = added.map((entry, at) => shortened({ ...entry, id: nextId + at }));
    const last = entries.findLast((entry) => entry.type === 'run');
    const outcomes = entries.reduce((all, it) => withEntry(all, timeline, it), this.#outcomes);
    const failure = last ? failureAfter(changed, last) : changed.failure;
    const record: JobRecord = {
      ...withSummary({ ...changed, failure, missingMs: this.#missing(changed) }, outcomes),
      nextMs: this.#nextAfter(tick, timeline) ?? null,
      written: { token: String(this.#leadership.token), completed, failed, outcomes: true, missed },
      nextId: nextId + entries.length,
      ...(last && {
        last: shortened({ ...last, reason: undefined, frame: undefined }, LAST_ERROR_BYTES_MAX),
      }),
    };
    const put = (key: string, value: string): TxnOperation => ({ type: 'put', key, value });
    const history = entries.map((entry) => put(historyKey(name, entry.id), JSON.stringify(entry)));
    const lasting: TxnOperation[] = [];
    if (this.#hasNewOutcomes || entries.length > 0) {
      const { missingMs } = record;
      const json = encodeOutcomes({ ...outcomes, missingMs, seen: coveredStateOf(record) });
      lasting.push(put(outcomesKey(name), json.padEnd(roundUp(json.length, OUTCOMES_BYTES_STEP))));
    }
    const schedules = JSON.stringify(record.schedules);
    if (schedules !== this.#storedSchedules) lasting.push(put(schedulesKey(name), schedules));
    const short = withRecentSchedules(record, outcomes, timeline);
    const written = await this.#writeWhatFits(short, change, history, lasting);
    if (history.some((operation) => written.includes(operation))) this.#reportedEffect = undefined;
    this.#hasNewOutcomes = !lasting.every((operation) => written.includes(operation));
    if (!this.#hasNewOutcomes) this.#storedSchedules = schedules;
    const known = this.#record.missingMs ?? [];
    this.#record = record;
    this.#outcomes = outcomes;
    for (const tickMs of record.missingMs ?? []) {
      if (known.includes(tickMs)) continue;
      const date = timeline.dateOf(tickMs);
      const text = `${missingText([date])}; ${repairText(this.#host.prefix + name, date)}`;
      this.#plan.notify('warn', 'job_date_missing', text);
    }
  }

  /** Looks for missing dates whenever the schedule moves on or changes. */
  #missing(record: JobRecord): readonly number[] {
    const { tick, schedules, missingMs = [] } = record;
    if (!this.#hasNewOutcomes && tick === this.#record.tick) return missingMs;
    const timeline = this.timelineOf(record);
    const doneMs = Date.parse(tick);
    const changedMs = schedules?.at(-1)?.sinceMs ?? 0;
    const times = new Set([doneMs, Math.max(doneMs, changedMs)]);
    const added = [...times].flatMap((timeMs) => missingAround(timeline, timeMs));
    if (changedMs >= doneMs) added.push(...missingAfterChange(timeline));
    // Only a new leader changes the schedule, which can give a missing date its tick again.
    const kept = missingMs.filter((ms) => !this.#hasNewOutcomes || isMissingTick(timeline, ms));
    return [...new Set([...kept, ...added])];
  }

  /**
   * Writes the record. If the storage quota refuses the write, retries with less and less optional
   * data, so that the job keeps running. Returns the operations that were written with the record.
   */
  async #writeWhatFits(
    record: JobRecord,
    change: Change,
    history: readonly TxnOperation[],
    lasting: readonly TxnOperation[],
  ): Promise<readonly TxnOperation[]> {
    const { tick, attempt, completed, failed, duplicateAttempts } = record;
    const size = Buffer.byteLength(JSON.stringify(record));
    const tries: (readonly [JobRecord, bytes: number, readonly TxnOperation[]])[] = [
      [
        record,
        Math.max(RECORD_BYTES_MIN, roundUp(size, RECORD_BYTES_STEP)),
        [...lasting, ...history],
      ],
      [record, 0, lasting],
      [record, 0, []],
      [{ ...record, last: undefined, failure: undefined }, 0, []],
    ];
    if (this.#hasOnlyTotals)
      tries.push([{ tick, attempt, completed, failed, duplicateAttempts }, 0, []]);
    const deletes = (change.deleted ?? []).map((key) => ({ type: 'delete', key }) as const);
    for (;;) {
      for (const [smaller, bytes, puts] of tries) {
        const json = JSON.stringify(smaller);
        if (await this.#write(json, bytes, [...puts, ...deletes], change.request)) return puts;
      }
      // During a shutdown, keep trying only to record the end of this leader's attempt, which would
      // otherwise count as a crash.
      const { token, signal } = this.#leadership;
      if (this.#record.running?.token !== String(token)) signal.throwIfAborted();
      await pause(this.#host.ports.timers, QUOTA_RETRY_MS, []);
    }
  }

  /**
   * Writes the record, padded to at least `bytes`, in one transaction with `operations`. Returns
   * false if the storage quota leaves no room for the write.
   */
  async #write(
    json: string,
    bytes: number,
    operations: readonly TxnOperation[],
    request?: StoredRequest,
  ): Promise<boolean> {
    const key = this.#key;
    const { modRevision: operand = 0, value: before = [] } = this.#stored ?? {};
    const value = Buffer.alloc(Math.max(bytes, before.length, Buffer.byteLength(json)), ' ');
    value.write(json);
    // Compare the key's revision, so that a delayed earlier write cannot overwrite a later one.
    const compare: TxnCompare[] = [{ key, target: 'mod-revision', operator: '=', operand }];
    const then: TxnOperation[] = [{ type: 'put', key, value }, ...operations];
    if (request !== undefined) {
      compare.push({ key: request.key, target: 'version', operator: '>', operand: 0 });
      then.push({ type: 'put', key: request.key, value: encodeRequest(request) });
    }
    const reply = await retryTransient(this.#host, () =>
      this.#leadership.guard
        .txn(asOwn({ compare, then, else: [{ type: 'get', key }] }))
        .catch((error: unknown) => this.#onRefusal(error)),
    );
    if (reply === undefined) return false;
    const found = reply.results.find((result) => result.type === 'get')?.record;
    // The request was canceled, and must not come back.
    if (request && found?.modRevision === operand) return this.#write(json, bytes, operations);
    // The comparison also fails if an earlier try of this write was applied but got no reply.
    if (!reply.succeeded && (found === undefined || !value.equals(found.value)))
      throw new RecordChanged();
    this.#stored = found ?? { modRevision: reply.revision, value };
    this.#hasOnlyTotals &&= !json.includes('"schedules":');
    return true;
  }

  /** Warns of a write that was refused with QUOTA_EXCEEDED. Throws any other error again. */
  #onRefusal(error: unknown): undefined {
    if (!(error instanceof RaftdError) || error.code !== 'QUOTA_EXCEEDED') throw error;
    // The error names a node if disks are short of space.
    const effect =
      'id' in error.details
        ? 'no run starts'
        : 'runs are left out of the history, and a new job waits for space';
    if (this.#reportedEffect === effect) return;
    this.#reportedEffect = effect;
    this.#plan.notify('warn', 'job_quota_reached', `${effect}: ${error.message}`);
  }
}

function withRecentSchedules(record: JobRecord, outcomes: Outcomes, timeline: Timeline): JobRecord {
  // An open tick needs the schedule of its time to keep its date in a retry.
  const [openMs = Infinity] = unrepairedTicks(outcomes, timeline);
  const neededMs = Math.min(
    Date.parse(record.tick),
    ...[openMs, ...(record.missingMs ?? [])].map((ms) => ms - 1),
  );
  return { ...record, schedules: recentSchedules(timeline.schedules, neededMs) };
}

const roundUp = (bytes: number, step: number): number => Math.ceil(bytes / step) * step;

function shortened<Entry extends JobHistoryEntry>(entry: Entry, bytes = ERROR_BYTES_MAX): Entry {
  if (entry.type !== 'run' || entry.error === undefined) return entry;
  let error = entry.error.slice(0, bytes);
  while (Buffer.byteLength(JSON.stringify(error)) > bytes)
    error = error.slice(0, Math.floor(error.length * 0.9));
  if (error === entry.error) return entry;
  return { ...entry, error: `${error.replace(/[\ud800-\udbff]$/, '')}…` };
}
