// The keys and values of a scheduled job. All keys start with `schedule/NAME`, so one permission
// covers them. Anyone with that permission can edit them, so the parsers trust no field.

import { parseTime, type StoredSchedule } from '../timing/local-time.js';

export const JOB_PREFIX = 'schedule/';
/** The number of history entries kept for each job. */
export const HISTORY_SIZE = 100;
/** Matches the keys of a job's history, outcomes and schedules. */
export const HISTORY_KEY: RegExp = /#history\/(\d\d|outcomes|schedules)$/;
const NAME_CHARS_MAX = 256;

export const isJobName = (name: string): boolean => name !== '' && name.length <= NAME_CHARS_MAX;
export const recordKey = (name: string): string => `${JOB_PREFIX}${name}`;
export const historyPrefix = (name: string): string => `${recordKey(name)}#history/`;
export const requestPrefix = (name: string): string => `${recordKey(name)}#request/`;
/**
 * The key of the ticks' outcomes. It has the history's prefix, so that binding that prefix to an
 * election, or deleting it, covers this key too.
 */
export const outcomesKey = (name: string): string => `${historyPrefix(name)}outcomes`;
/** The key that lists all schedules that the job has had. */
export const schedulesKey = (name: string): string => `${historyPrefix(name)}schedules`;
/** Holds the token of the last leader whose attempt an outage of the cluster interrupted. */
export const outageKey = (name: string): string => `${historyPrefix(name)}outage`;
/** The key of the latest triggers. It has the requests' prefix, so the same users may write it. */
export const triggersKey = (name: string): string => `${requestPrefix(name)}triggers`;

/** The key of a history entry. Entries reuse keys in turn, so a new one replaces the oldest. */
export function historyKey(name: string, id: number): string {
  return `${historyPrefix(name)}${String(id % HISTORY_SIZE).padStart(2, '0')}`;
}

/** The fields of the key `schedule/NAME` that say how far the schedule has come. */
export interface ScheduleState {
  /**
   * The ISO 8601 time up to which ticks have been started or skipped. Initially, the creation time.
   */
  readonly tick: string;
  /** The current attempt number for the run scheduled at `tick`, or 0 if that run is finished. */
  readonly attempt: number;
  /** Totals since the schedule was created. */
  readonly completed: number;
  readonly failed: number;
  /** The number of attempts that were not the first attempt of their tick. */
  readonly duplicateAttempts: number;
}

export type RunCause = 'schedule' | 'trigger' | 'retry' | 'backfill';
export type RunResult = 'succeeded' | 'failed' | 'interrupted' | 'timed-out' | 'skipped';

/** The fields of a history entry that are known when an attempt starts. */
export interface RunStart {
  /** The time of the tick, in milliseconds since 1970. */
  readonly scheduledAtMs: number;
  /** 0 for a tick that was skipped before any attempt. */
  readonly attempt: number;
  readonly worker: string;
  /** Distinguishes worker processes with the same name. Their campaign ids start with it. */
  readonly workerId?: string | undefined;
  /** The fencing token in decimal. */
  readonly token: string;
  readonly startedAtMs: number;
  readonly cause: RunCause;
  /** Who requested or skipped the run, as their client reported it, and why. */
  readonly user?: string | undefined;
  readonly reason?: string | undefined;
}

/** The `reason` of ticks that the option `missed` gives up. Only `'skip'` has a `lateMs`. */
export const missedReason = (lateMs?: number): string =>
  lateMs === undefined ? 'a later tick was due' : `more than ${lateMs} ms late`;

/** Whether the entry is about ticks that the option `missed` has given up. */
export const isMissed = ({ attempt, reason = '' }: JobRun): boolean =>
  attempt === 0 && (reason === missedReason() || /^more than \S+ ms late$/.test(reason));

/** One attempt at a tick. */
export interface JobRun extends RunStart {
  readonly type: 'run';
  /** Increases with each entry of a job's history. */
  readonly id: number;
  readonly result: RunResult | 'running';
  readonly endedAtMs?: number | undefined;
  readonly error?: string | undefined;
  /** The first frame of the error's stack that is outside Node.js and `node_modules`. */
  readonly frame?: string | undefined;
  readonly exitCode?: number | undefined;
  /** Set if the attempt failed but the tick had retries left. */
  readonly willRetry?: boolean | undefined;
  /** If several ticks were skipped together, the first one. `scheduledAtMs` is the last. */
  readonly skippedFromMs?: number | undefined;
  /** Set if nobody has given up the skipped ticks, so that the last of each date is `dropped`. */
  readonly isOpen?: boolean | undefined;
}

/** A change of the schedule, a skip that had no effect, or ticks that ran without a history. */
export interface JobNote {
  readonly type: 'schedule-changed' | 'skip-void' | 'unrecorded-runs';
  readonly id: number;
  readonly atMs: number;
  readonly worker: string;
  readonly text: string;
}

export type JobHistoryEntry = JobRun | JobNote;

/** A tick that has been started, but has not succeeded, failed or been skipped yet. */
export interface Unfinished {
  readonly scheduledAtMs: number;
  /** The number of the latest attempt, or 0 before the first. */
  readonly attempt: number;
  /** The number of failed attempts, which count toward `retries`. */
  readonly failures: number;
  /** Consecutive interrupted attempts that count toward `maxCrashes`. */
  readonly crashes: number;
  /** The interrupted attempts, for any reason. */
  readonly interruptions?: number | undefined;
  /** The id of the request that the tick belongs to. Undefined for a scheduled tick. */
  readonly request?: number | undefined;
}

/** The JSON value of the key `schedule/NAME`. One written by hand may have only `tick`. */
export interface JobRecord extends ScheduleState {
  /** Oldest first. The last one is in force. */
  readonly schedules?: readonly StoredSchedule[] | undefined;
  /** The schedule in words. */
  readonly description?: string | undefined;
  /** The first tick after `tick`, or null if there is none. */
  readonly nextMs?: number | null | undefined;
  /** The next ticks, if a change of the schedule keeps them from running. */
  readonly leftOutMs?: readonly number[] | undefined;
  /** The writer's token and totals, which reveal later writes of the totals alone. */
  readonly written?: Written | undefined;
  /** The id of the next history entry. */
  readonly nextId?: number | undefined;
  /** An unfinished tick: that of the schedule if it has one, or else that of a request. */
  readonly unfinished?: Unfinished | undefined;
  /** Further unfinished ticks. The schedule and each request can have one. */
  readonly alsoUnfinished?: readonly Unfinished[] | undefined;
  /** The open ticks that have an outcome, so that lists and metrics need not read the outcomes. */
  readonly unrepaired?: Unrepaired | undefined;
  /** The ticks of the missing dates that are open, or will be when their date begins. */
  readonly missingMs?: readonly number[] | undefined;
  /**
   * The attempt in progress. `stopping` is true if its worker is shutting down, `crashed` if it has
   * crashed, and `exited` if the process ended in order but without a shutdown. `error` is set
   * if the job has thrown while a signal was stopping the worker.
   */
  readonly running?:
    | (RunStart & Pick<JobRun, 'error'> & { readonly stopping?: boolean | 'crashed' | 'exited' })
    | undefined;
  /** The last run that ended, with a shortened error. */
  readonly last?: JobRun | undefined;
  /** The `id` of the run after which the leader waits for blocked attempts. */
  readonly waitsAfter?: number | undefined;
  /** When the last successful run ended. */
  readonly succeededAtMs?: number | undefined;
  /** The latest tick that succeeded with `clearOnSuccess`. Earlier ticks are not open. */
  readonly clearedMs?: number | undefined;
  /** The time that a recovery has moved the job past, for as long as a tick in it is open. */
  readonly gap?: Gap | undefined;
  /** The last tick that failed, unless `last` has it, for as long as a failed tick is open. */
  readonly failure?: Failure | undefined;
  /** The last recovery of the cluster. */
  readonly recovery?: Recovery | undefined;
  /** The last finished tick of a request that has further ticks. */
  readonly served?: { readonly request: number; readonly throughMs: number } | undefined;
}

/** The first and the last tick that may have run without a record. */
export interface Gap {
  readonly firstMs: number;
  readonly lastMs: number;
}

/** Outlasts the history entry of a failed tick. */
type Failure = Pick<JobRun, 'scheduledAtMs' | 'error'>;

/** A recovery has lost what happened between these two times. */
export interface Recovery {
  /** The time of the recovered data. */
  readonly dataAtMs: number;
  /** When the recovered cluster started. */
  readonly atMs: number;
}

/** A summary of open ticks. */
export interface Unrepaired {
  /** The number of these ticks. */
  readonly ticks: number;
  /** The time of the latest one. */
  readonly lastMs?: number | undefined;
}

/** The token of the last leader that wrote the full record, and the totals at that write. */
interface Written {
  /** Always written as true. Without it, readers take the record for one of 0.2.0. */
  readonly outcomes?: boolean | undefined;
  /** That leader's option `missed`, for a recovery. Undefined if the leader did not store it. */
  readonly missed?: 'all' | 'latest' | 'skip' | 'unset' | undefined;
  readonly token: string;
  readonly completed: number;
  readonly failed: number;
}

/** An operator's request that the leader has not finished yet. */
export interface JobRequest {
  /** The revision at which the request was made. */
  readonly id: number;
  readonly action: Exclude<RunCause, 'schedule'> | 'skip';
  /** The times of the ticks to run or skip, in ascending order. */
  readonly ticksMs: readonly number[];
  readonly user?: string | undefined;
  readonly reason?: string | undefined;
  /** Set if ticks that have succeeded run again. */
  readonly force?: boolean | undefined;
  /** Set if the request goes on after `ticksMs` with all open ticks up to this time. */
  readonly openThroughMs?: number | undefined;
}

export interface StoredRequest extends JobRequest {
  /** The key under which the request is stored. */
  readonly key: string;
  /**
   * Set if the request depends on the ticks' outcomes: it repeats a success, runs a tick ahead of
   * the schedule or skips an open one. Its ticks are then stored as `outcomeTicksMs`.
   */
  readonly needsOutcomes: boolean;
}

type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === 'string';
const isCount: Check = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const isTime: Check = (value) => typeof value === 'number' && Math.abs(value) <= 8.64e15;
const optional =
  (check: Check): Check =>
  (value) =>
    value === undefined || check(value);
const oneOf =
  (...choices: readonly unknown[]): Check =>
  (value) =>
    choices.includes(value);
const listOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.length > 0 && value.every(check);

function having(fields: Readonly<Record<string, Check>>): Check {
  const checks = Object.entries(fields);
  return (value) =>
    typeof value === 'object' &&
    value !== null &&
    checks.every(([name, check]) => check(Reflect.get(value, name)));
}

const ORIGIN = { user: optional(isText), reason: optional(isText) };
const START = {
  scheduledAtMs: isTime,
  attempt: isCount,
  worker: isText,
  workerId: optional(isText),
  token: isText,
  startedAtMs: isTime,
  cause: oneOf('schedule', 'trigger', 'retry', 'backfill'),
  ...ORIGIN,
};
const isRun = having({
  ...START,
  type: oneOf('run'),
  id: isCount,
  result: oneOf('succeeded', 'failed', 'interrupted', 'timed-out', 'skipped'),
  endedAtMs: isTime,
  error: optional(isText),
  frame: optional(isText),
  exitCode: optional(Number.isSafeInteger),
  willRetry: optional(oneOf(true)),
  skippedFromMs: optional(isTime),
  isOpen: optional(oneOf(true)),
});
const isNote = having({
  type: oneOf('schedule-changed', 'skip-void', 'unrecorded-runs'),
  id: isCount,
  atMs: isTime,
  worker: isText,
  text: isText,
});
const isRequest = having({
  action: oneOf('trigger', 'retry', 'backfill', 'skip'),
  ticksMs: listOf(isTime),
  force: optional(oneOf(true)),
  openThroughMs: optional(isTime),
  ...ORIGIN,
});
const isUnfinished = having({
  scheduledAtMs: isTime,
  attempt: isCount,
  failures: isCount,
  crashes: isCount,
  exits: optional(isCount),
  interruptions: optional(isCount),
  request: optional(isCount),
});
/** Checks the JSON under `outcomesKey`, except for its ranges. */
export const isOutcomesHeader: Check = having({
  sinceMs: isTime,
  seen: having({ nextId: isCount, doneMs: isTime, completed: isCount, failed: isCount }),
  missingMs: optional(listOf(isTime)),
});
export const isSchedules: Check = listOf(
  having({ cron: isText, timezone: isText, sinceMs: optional(isTime), untilMs: optional(isTime) }),
);
const isTriggerKey = having({ 0: isText, 1: isTime, 2: isCount });
/** Checks the JSON under `triggersKey`. */
export const isTriggers: Check = having({
  lastMs: isTime,
  keys: (keys) => Array.isArray(keys) && keys.every((it) => Array.isArray(it) && isTriggerKey(it)),
});
const isState = having({
  tick: (tick) => isText(tick) && !Number.isNaN(parseTime(tick as string)),
  attempt: optional(Number.isSafeInteger),
});

const RECORD_FIELDS: readonly (readonly [string, Check])[] = Object.entries({
  attempt: isCount,
  completed: isCount,
  failed: isCount,
  duplicateAttempts: isCount,
  schedules: isSchedules,
  description: isText,
  nextMs: (value) => value === null || isTime(value),
  leftOutMs: listOf(isTime),
  written: having({ token: isText, completed: isCount, failed: isCount }),
  nextId: isCount,
  unfinished: isUnfinished,
  alsoUnfinished: listOf(isUnfinished),
  unrepaired: having({ ticks: isCount, lastMs: optional(isTime) }),
  missingMs: listOf(isTime),
  running: having(START),
  last: isRun,
  waitsAfter: isCount,
  succeededAtMs: isTime,
  clearedMs: isTime,
  gap: having({ firstMs: isTime, lastMs: isTime }),
  failure: having({ scheduledAtMs: isTime, error: optional(isText) }),
  recovery: having({ dataAtMs: isTime, atMs: isTime }),
  served: having({ request: isCount, throughMs: isTime }),
} satisfies Record<Exclude<keyof JobRecord, 'tick'>, Check>);

/** The attempt number and totals of a job that has never run. */
export const NO_COUNTS: Omit<ScheduleState, 'tick'> = {
  attempt: 0,
  completed: 0,
  failed: 0,
  duplicateAttempts: 0,
};

/** Parses UTF-8 JSON, with or without a byte order mark. Returns undefined if it is invalid. */
export function parseJson(value: Uint8Array): unknown {
  try {
    return JSON.parse(
      Buffer.from(value)
        .toString()
        .replace(/^\uFEFF/, ''),
    );
  } catch {
    return undefined;
  }
}

/** The record as it is stored, without fields of the wrong type. Readers call `parseRecord`. */
export function parseStoredRecord(value: Uint8Array): JobRecord | undefined {
  const json = parseJson(value) as Record<string, unknown>;
  if (!isState(json)) return undefined;
  for (const [name, check] of RECORD_FIELDS) if (!check(json[name])) delete json[name];
  return { tick: '', ...NO_COUNTS, ...json };
}

export function parseEntry(value: Uint8Array): JobHistoryEntry | undefined {
  const json = parseJson(value);
  return isRun(json) || isNote(json) ? (json as JobHistoryEntry) : undefined;
}

export function parseRequest(
  value: Uint8Array,
  id: number,
): Omit<StoredRequest, 'key'> | undefined {
  const json = parseJson(value) as (JobRequest & { outcomeTicksMs?: number[] }) | undefined;
  const ticksMs = json?.ticksMs ?? json?.outcomeTicksMs;
  if (!json || ticksMs === undefined || !isRequest({ ...json, ticksMs })) return undefined;
  const { action, user, reason, force, openThroughMs } = json;
  const needsOutcomes = ticksMs !== json.ticksMs;
  const rare = { ...(force && { force }), ...(openThroughMs && { openThroughMs }) };
  return { id, action, ticksMs, user, reason, ...rare, needsOutcomes };
}

export function encodeRequest(request: Omit<StoredRequest, 'id' | 'key'>): string {
  const { action, ticksMs, user, reason, force, openThroughMs, needsOutcomes } = request;
  const ticks = needsOutcomes ? { outcomeTicksMs: ticksMs } : { ticksMs };
  return JSON.stringify({ action, ...ticks, user, reason, force, openThroughMs });
}

/** The ticks that have started and are not finished. That of the schedule comes first. */
export function unfinishedTicks(record: JobRecord): readonly Unfinished[] {
  const { tick, attempt, unfinished, alsoUnfinished = [] } = record;
  const stored = [...(unfinished ? [unfinished] : []), ...alsoUnfinished];
  const requested = stored.filter(({ request }) => request !== undefined);
  if (attempt === 0) return requested;
  const scheduledAtMs = Date.parse(tick);
  const isKnown = unfinished?.scheduledAtMs === scheduledAtMs && unfinished.request === undefined;
  return [
    { failures: 0, crashes: 0, ...(isKnown && unfinished), scheduledAtMs, attempt },
    ...requested,
  ];
}

/** The ticks of a request that are not finished yet. */
export function ticksLeft({ served }: JobRecord, { id, ticksMs }: JobRequest): readonly number[] {
  return served?.request === id ? ticksMs.filter((tickMs) => tickMs > served.throughMs) : ticksMs;
}
