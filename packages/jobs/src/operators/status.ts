import { unrecordedOf } from '../stored/old-records.js';
import { gapText, missingText, missingTicks, openSummary, repairText } from './open-ticks.js';
import { zoneProblem } from '../timing/cron-expression.js';
import { dateText, dayOf, tickText } from '../timing/local-time.js';
import {
  type JobHistoryEntry,
  type JobRecord,
  type JobRequest,
  type JobRun,
  unfinishedTicks,
  type RunResult,
  type Unfinished,
} from '../stored/records.js';
import { firstUnskipped } from './skips.js';

/** A job counts as overdue once a tick has waited this long, which allows for a failover. */
export const OVERDUE_AFTER_MS = 30_000;

/** The longest that a tick waits to learn how its blocked attempts end. */
export const BLOCKED_WAIT_MS = 300_000;

/** A tick is a problem once it has been interrupted this often. */
const INTERRUPTIONS_REPORTED = 5;

/** A job has the first of these states that applies. The first five come with a `problem`. */
export type JobState =
  | 'paused'
  | 'no-worker'
  | 'failing'
  /** One run has been going on for so long that the next tick is overdue. */
  | 'stuck'
  | 'overdue'
  | 'running'
  /** The expression has no future tick. */
  | 'finished'
  | 'idle';

/** The status of a scheduled job. Fields whose value is unknown are undefined. */
export interface JobStatus {
  readonly name: string;
  readonly state: JobState;
  /** What is wrong and why, in words. */
  readonly problem: string | undefined;
  /**
   * Set if the job has ended without a run, a change of its schedule leaves out the next tick, or
   * its time zone is an ambiguous abbreviation.
   */
  readonly warning: string | undefined;
  readonly cron: string | undefined;
  readonly timezone: string | undefined;
  /** The schedule in words. */
  readonly description: string | undefined;
  /** The first tick that has not started and is not to be skipped. Past, if the job is behind. */
  readonly nextRunAtMs: number | undefined;
  /** How long a tick has been waiting to start, or to finish after a failure or interruption. */
  readonly overdueMs: number;
  /** Whether `unrepaired` is above 0, a tick is being retried, or the last run failed. */
  readonly failing: boolean;
  /** The number of open ticks that need a `retry` or `skip`. */
  readonly unrepaired: number;
  /** The latest of those ticks. */
  readonly unrepairedAtMs: number | undefined;
  /** The latest five of those ticks that are missing dates, as YYYY-MM-DD. */
  readonly missingDates: readonly string[];
  /** Whether the schedule has no future tick and no tick is unfinished. */
  readonly finished: boolean;
  readonly paused: boolean;
  /** The leading worker. Null if there is none, undefined if the user may not observe it. */
  readonly worker: string | null | undefined;
  /** The number of workers that lead or campaign for the job. */
  readonly workers: number | undefined;
  /** The attempt in progress. */
  readonly running: JobRun | undefined;
  /** The last run that ended. Its error is shortened; the history has all of it. */
  readonly lastRun: JobRun | undefined;
  readonly lastResult: RunResult | undefined;
  readonly lastSuccessAtMs: number | undefined;
  /** How many times a tick has succeeded since the job was created. */
  readonly completed: number;
  /** How many times a tick has failed with no retries left, since the job was created. */
  readonly failed: number;
  /** The number of attempts that were not the first attempt of their tick. */
  readonly duplicateAttempts: number;
}

/** The part of a job's election that its status depends on. */
export interface JobElection {
  readonly leader: { readonly candidate: string; readonly token: bigint } | undefined;
  /** The number of workers that lead or campaign for the job. */
  readonly workers: number;
  readonly paused: boolean;
}

/**
 * Computes a job's status. `election` is undefined if the user may not observe it. `prefix` is that
 * of the job's namespace, for the commands in `problem`.
 */
export function jobStatus(
  name: string,
  record: JobRecord,
  election: JobElection | undefined,
  nowMs: number,
  requests: readonly JobRequest[] = [],
  prefix = '',
): JobStatus {
  const { completed, failed, duplicateAttempts, description, nextMs, schedules = [] } = record;
  const open = openRun(record, election);
  const running = open?.result === 'running' ? open : undefined;
  const last = lastOutcome(record, open);
  const started = unfinishedTicks(record);
  const [unfinished] = started;
  const { ticks: unrepaired, lastMs: unrepairedAtMs } = openSummary(record, nowMs);
  const timezone = record.schedules?.at(-1)?.timezone;
  // An edit of the record can move `tick` past `nextMs`.
  const isNextKnown = typeof nextMs === 'number' && nextMs > Date.parse(record.tick);
  const nextRunAtMs = isNextKnown ? firstUnskipped(record, nextMs, requests) : undefined;
  const isNewLeader = awaitsTakeOver(record, election);
  const { failures = 0, crashes = 0 } = unfinished ?? {};
  const isHeldUp = failures > 0 || crashes > 1 || (running === undefined && !isNewLeader);
  const heldUpMs = isHeldUp && unfinished?.request === undefined && unfinished?.scheduledAtMs;
  const dueMs = heldUpMs || nextRunAtMs;
  const facts = {
    warning: neverRanText(record) ?? leftOutText(record) ?? (timezone && zoneProblem(timezone)),
    cron: record.schedules?.at(-1)?.cron,
    timezone,
    description,
    nextRunAtMs,
    overdueMs: Math.max(0, Math.floor(nowMs - (dueMs ?? nowMs))),
    failing: unrepaired > 0 || started.some((it) => it.failures > 0) || isFailure(last.lastResult),
    unrepaired,
    unrepairedAtMs,
    missingDates: missingTicks(record, nowMs)
      .slice(-5)
      .map((ms) => dateText(dayOf(schedules, ms))),
    finished: nextMs === null && unfinished === undefined,
    paused: election?.paused ?? false,
    worker: election && (election.leader?.candidate ?? null),
    workers: election?.workers,
    running,
    ...last,
    completed,
    failed,
    duplicateAttempts,
  };
  const isBusy = running !== undefined || (isNewLeader && record.attempt > 0);
  const isNameTaken = isNewLeader && record.written === undefined && !hasStarted(record);
  const text = (tickMs: number): string => tickText(schedules, tickMs);
  const situation = {
    name: prefix + name,
    nowMs,
    isNewLeader,
    isBusy,
    isNameTaken,
    gap: record.gap,
    failure: record.failure,
    isRequested: areRequested(unrepaired, unrepairedAtMs, requests),
    text,
  };
  const [found, why] = diagnose(facts, situation);
  const isOverdue = dueMs !== undefined && facts.overdueMs >= OVERDUE_AFTER_MS;
  const late = isOverdue
    ? `the tick ${text(dueMs)} is ${durationText(facts.overdueMs)} overdue: `
    : '';
  const repeats = started.flatMap((tick) => repeatingText(record, tick) ?? []);
  const waits = facts.worker === null ? [] : blockedWaitText(record, nowMs);
  const problem = [...(why ? [late + why] : []), ...waits, ...repeats].join('; ') || undefined;
  return { name, state: problem && !why ? 'overdue' : found, problem, ...facts };
}

/** Judges by the number of open ticks and the latest, because the record has no list of them. */
function areRequested(count: number, lastMs = -1, requests: readonly JobRequest[]): boolean {
  if (requests.some(({ openThroughMs = -Infinity }) => openThroughMs >= lastMs)) return true;
  const ticksMs = new Set(requests.flatMap((it) => it.ticksMs.filter((ms) => ms <= lastMs)));
  return ticksMs.has(lastMs) && ticksMs.size >= count;
}

function leftOutText({ leftOutMs, tick, schedules = [] }: JobRecord): string | undefined {
  const tickMs = leftOutMs?.find((ms) => ms > Date.parse(tick));
  if (tickMs === undefined) return undefined;
  return (
    `${tickText(schedules, tickMs)} will be skipped, because the schedule has changed and its ` +
    'period already has a tick; to run both, retry it afterwards with the option force'
  );
}

/** The problem of a job whose leader waits for blocked attempts, if it does. */
function blockedWaitText({ last, waitsAfter, running }: JobRecord, nowMs: number): string[] {
  const leftMs = (last?.endedAtMs ?? 0) + BLOCKED_WAIT_MS - nowMs;
  if (waitsAfter !== last?.id || running !== undefined || leftMs <= 0) return [];
  return [
    `the job waits another ${durationText(leftMs)} for attempts that have blocked their ` +
      'workers, and fails the tick if they have not ended by then; skip the tick to go on now',
  ];
}

/** The problem of a tick that keeps being interrupted, if it does. */
export function repeatingText(record: JobRecord, tick: Unfinished): string | undefined {
  const { scheduledAtMs, interruptions = 0 } = tick;
  if (interruptions < INTERRUPTIONS_REPORTED) return undefined;
  const { last, schedules = [] } = record;
  const why = last?.scheduledAtMs === scheduledAtMs ? ` (last attempt: ${last.error})` : '';
  const text = `${tickText(schedules, scheduledAtMs)} was interrupted ${interruptions} times`;
  return `${text}${why}; unless you were deploying, find the cause, such as a memory limit`;
}

type Facts = Omit<JobStatus, 'name' | 'state' | 'problem'>;

interface Situation {
  readonly name: string;
  readonly nowMs: number;
  /** See `awaitsTakeOver`. */
  readonly isNewLeader: boolean;
  /** Whether a tick is running. */
  readonly isBusy: boolean;
  /** Whether the job has never been led, although its election has a leader. */
  readonly isNameTaken: boolean;
  readonly gap: JobRecord['gap'];
  readonly failure: JobRecord['failure'];
  /** Whether the open ticks already wait to run or to be skipped. */
  readonly isRequested: boolean;
  /** Formats a tick for a message. */
  text(tickMs: number): string;
}

/**
 * Whether a worker has started the job. A record with a schedule but no attempt was written by a
 * worker that could not lead.
 */
function hasStarted({ schedules, attempt, completed, failed }: JobRecord): boolean {
  return schedules === undefined || attempt + completed + failed > 0;
}

/** A warning if the schedule has ended although the job has never run. */
export function neverRanText(record: JobRecord): string | undefined {
  const { nextMs, completed, failed, last, schedules } = record;
  const attempts = completed + failed + (last?.attempt ?? 0) + unfinishedTicks(record).length;
  if (nextMs !== null || attempts > 0) return undefined;
  return (
    `the schedule '${schedules?.at(-1)?.cron}' has no future run, and the job has never run: its ` +
    'time had passed or was skipped; for a one-time task such as a reminder, use a task queue'
  );
}

/** The message for a job whose election is held by a process that does not run the job. */
export function nameTakenText(leader: string): string {
  return (
    `the election of this name is held by ${leader}, which does not run the job; a job uses the ` +
    'election of its name, so give one of them another name'
  );
}

const isFailure = (result: RunResult | undefined): boolean =>
  result === 'failed' || result === 'timed-out';

function diagnose(job: Facts, situation: Situation): readonly [JobState, why?: string] {
  const { running } = job;
  const isOverdue = job.overdueMs >= OVERDUE_AFTER_MS;
  const also = job.failing ? `, and ${whyFailing(job, situation)}` : '';
  if (job.paused) return ['paused', `the job is paused${also}`];
  if (job.workers === 0 && !job.finished)
    return ['no-worker', `no worker is connected and able to campaign${also}`];
  if (situation.isNameTaken) return ['no-worker', nameTakenText(job.worker ?? '')];
  const runMs = situation.nowMs - (running?.startedAtMs ?? situation.nowMs);
  if (isOverdue && running !== undefined && runMs >= OVERDUE_AFTER_MS) {
    const attempt = attemptText(running, situation);
    const stuck = `${attempt} has been running for ${durationText(runMs)}${also}`;
    return [job.failing ? 'failing' : 'stuck', stuck];
  }
  if (job.failing && (!isOverdue || isFailure(job.lastResult) || job.lastResult === 'interrupted'))
    return ['failing', whyFailing(job, situation)];
  if (isOverdue) return [job.failing ? 'failing' : 'overdue', whyOverdue(job, situation) + also];
  return [situation.isBusy ? 'running' : job.finished ? 'finished' : 'idle'];
}

function whyFailing(job: Facts, situation: Situation): string {
  const { lastRun, lastResult, unrepaired, unrepairedAtMs, missingDates } = job;
  const last =
    lastRun === undefined ? 'a run that is not in the history failed' : runText(lastRun, situation);
  const parts = isFailure(lastResult) || lastResult === 'interrupted' ? [last] : [];
  if (unrepairedAtMs === undefined) {
    if (!isFailure(lastResult)) parts.push('a tick is being retried after a failure');
    return parts.join('; ');
  }
  const { scheduledAtMs: failedMs = 0, error } = situation.failure ?? {};
  if (error !== undefined && !isFailure(lastResult))
    parts.push(`${situation.text(failedMs)} failed: ${error}`);
  if (missingDates.length > 0) parts.push(missingText(missingDates));
  if (situation.gap !== undefined) parts.push(gapText(situation.gap, situation.text));
  const latest = situation.text(unrepairedAtMs);
  const [ticks, only] =
    unrepaired === 1
      ? [`the tick ${latest} is`, latest]
      : [`${unrepaired} ticks up to ${latest} are`];
  const advice = situation.isRequested
    ? 'a request to run or skip is waiting'
    : repairText(situation.name, only);
  return [...parts, `${ticks} open: ${advice}`].join('; ');
}

function whyOverdue({ running, lastRun, worker }: Facts, situation: Situation): string {
  const { isNewLeader, isBusy } = situation;
  if (isNewLeader) {
    const why = isBusy ? 'is still running a tick' : 'has not started it';
    return `the leader ${worker} ${why}`;
  }
  if (lastRun?.result === 'interrupted') return runText(lastRun, situation);
  if (running !== undefined) return `${running.worker} is running other ticks first`;
  if (worker === undefined) return 'this user may not see whether it is paused or has a worker';
  return worker === null ? 'no worker leads' : `${worker} has not started it yet`;
}

/**
 * Whether the record lacks the token of the election's leader. That leader has just been elected,
 * does not run the job, or runs it while the quota leaves room for only the totals.
 */
export function awaitsTakeOver({ written }: JobRecord, election: JobElection | undefined): boolean {
  return election?.leader !== undefined && String(election.leader.token) !== written?.token;
}

/** The attempt whose end is not recorded. It was interrupted if its worker no longer leads. */
function openRun(record: JobRecord, election: JobElection | undefined): JobRun | undefined {
  if (record.running === undefined) return undefined;
  const { stopping, ...start } = record.running;
  const run = { type: 'run', id: record.nextId ?? 0, ...start } as const;
  if (election === undefined || String(election.leader?.token) === start.token)
    return { ...run, result: 'running' };
  const error = stopping === true ? 'the worker was stopped' : 'the worker no longer leads';
  return { ...run, result: 'interrupted', error: start.error ?? error };
}

/**
 * Adds to the stored entries the attempt whose end is not recorded, and the last run if the quota
 * left no room for its entry. Returns them newest first.
 */
export function fullHistory(
  entries: readonly JobHistoryEntry[],
  record: JobRecord,
  election: JobElection | undefined,
): readonly JobHistoryEntry[] {
  const missing = [record.last, openRun(record, election)].flatMap((run) =>
    run === undefined || entries.some(({ id }) => id === run.id) ? [] : [run],
  );
  return [...entries, ...missing].sort((one, other) => other.id - one.id);
}

function lastOutcome(
  record: JobRecord,
  open: JobRun | undefined,
): Pick<JobStatus, 'lastRun' | 'lastResult' | 'lastSuccessAtMs'> {
  const unrecorded = unrecordedOf(record);
  if (unrecorded !== undefined) {
    const { lastResult, lastSuccessAtMs } = unrecorded;
    return { lastRun: undefined, lastResult, lastSuccessAtMs };
  }
  const lastRun = open?.result === 'interrupted' ? open : record.last;
  const lastResult = lastRun?.result as RunResult | undefined;
  return { lastRun, lastResult, lastSuccessAtMs: record.succeededAtMs };
}

function attemptText({ attempt, scheduledAtMs, worker }: JobRun, { text }: Situation): string {
  return `attempt ${attempt} of ${text(scheduledAtMs)} on ${worker}`;
}

function runText(run: JobRun, situation: Situation): string {
  const verb = run.result === 'interrupted' ? 'was interrupted' : run.result.replace('-', ' ');
  const why = run.error === undefined ? '' : `: ${run.error}`;
  return `${attemptText(run, situation)} ${verb}${why}`;
}

/** A length of time in words, such as `5 min`. */
export function durationText(ms: number): string {
  const seconds = Math.floor(ms / 1_000);
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7_200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.floor(seconds / 3_600)} h` : `${Math.floor(ms / 864e5)} days`;
}
