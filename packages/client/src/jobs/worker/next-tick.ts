// What a job's leader does next. No IO.

import {
  dayOfDateTick,
  endingOf,
  isTriggered,
  type JobHistoryEntry,
  type JobRecord,
  type JobRequest,
  type LeaderState,
  lostDates,
  unfinishedTicks,
  type StoredRequest,
  ticksLeft,
  type Unfinished,
} from '@raftd/jobs';
import type { Plan } from './options.js';

/** What a leader remembers, so that neither the schedule nor a request can block the others. */
export interface Fairness {
  /** Whether the last attempt was for the schedule. */
  readonly prefersRequest: boolean;
  /** The id of the request whose tick has just failed, or 0. Later requests go first once. */
  readonly failedRequestId: number;
}

/** The inputs of `chooseTick`. */
export interface ScheduleSituation extends Fairness {
  readonly record: JobRecord;
  readonly requests: readonly StoredRequest[];
  readonly nowMs: number;
  /** Whether the delay before this tick's next attempt is over. */
  readonly mayRetry: (tick: Unfinished) => boolean;
}

/** What to do next: wait, retry an unfinished tick, or start a requested or scheduled tick. */
export type Choice =
  | { readonly type: 'idle' }
  | { readonly type: 'retry'; readonly tick: Unfinished }
  | { readonly type: 'request'; readonly request: StoredRequest; readonly tickMs: number }
  | { readonly type: 'schedule'; readonly tickMs: number };

/** Chooses between the schedule and the requests. If both have a tick to run, they alternate. */
export function chooseTick(situation: ScheduleSituation): Choice {
  const { record, requests, mayRetry, failedRequestId, prefersRequest } = situation;
  const ready = requests.filter(({ action, id }) => {
    const open = unfinishedOf(record, id);
    return action !== 'skip' && (open === undefined || mayRetry(open));
  });
  const request = ready.find(({ id }) => id > failedRequestId) ?? ready[0];
  const scheduled = choiceOfSchedule(situation);
  if (request === undefined) return scheduled;
  const [tickMs = 0] = ticksLeft(record, request);
  // A due scheduled tick goes before a requested one that the schedule has yet to reach.
  const isAhead = !isTriggered(tickMs) && tickMs > Date.parse(record.tick);
  if (scheduled.type !== 'idle' && (!prefersRequest || isAhead)) return scheduled;
  const tick = unfinishedOf(record, request.id);
  return tick === undefined ? { type: 'request', request, tickMs } : { type: 'retry', tick };
}

function choiceOfSchedule({ record, nowMs, mayRetry }: ScheduleSituation): Choice {
  const tick = unfinishedOf(record, undefined);
  if (tick !== undefined) return mayRetry(tick) ? { type: 'retry', tick } : { type: 'idle' };
  const { nextMs } = record;
  const isDue = typeof nextMs === 'number' && nextMs <= nowMs;
  return isDue ? { type: 'schedule', tickMs: nextMs } : { type: 'idle' };
}

function unfinishedOf(record: JobRecord, requestId: number | undefined): Unfinished | undefined {
  return unfinishedTicks(record).find(({ request }) => request === requestId);
}

/** The state of a tick with no failures or crashes. `attempt` counts its earlier attempts. */
export function newTick(scheduledAtMs: number, attempt = 0): Unfinished {
  return { scheduledAtMs, attempt, failures: 0, crashes: 0 };
}

/** Which of the due ticks to run, and which to pass over first. */
export interface DueTicks {
  /** The tick to run. Undefined if the leader has to choose again. */
  readonly tick?: Unfinished | undefined;
  /** `late` and `overtaken` give up the due ticks up to `throughMs`. `dropped` leaves some open. */
  readonly passed?: { readonly why: 'late' | 'overtaken' | 'dropped'; readonly throughMs: number };
}

export interface DuePolicy extends Pick<Plan, 'missed' | 'lateMs'> {
  /** Whether the tick is not to run anyway, as after a request to skip it. */
  readonly isLeftOut: (tickMs: number) => boolean;
}

/** Applies the `missed` policy to the ticks from `nextMs` until now. */
export function dueTicks(
  state: LeaderState,
  policy: DuePolicy,
  nextMs: number,
  nowMs: number,
): DueTicks {
  const { timeline, record, outcomes } = state;
  const { missed, lateMs } = policy;
  // A request has finished this tick, so the schedule only has to move past it.
  if (endingOf(outcomes, nextMs) !== undefined) return { tick: newTick(nextMs) };
  const latest = (timeMs: number): number => Math.max(nextMs, timeline.latest(timeMs) ?? nextMs);
  const tickMs = missed === 'all' ? nextMs : latest(nowMs);
  if (missed === 'skip' && nowMs - tickMs > lateMs)
    return { passed: { why: 'late', throughMs: tickMs } };
  // A request may have started the tick.
  const started = unfinishedTicks(record).find(({ scheduledAtMs }) => scheduledAtMs === tickMs);
  const tick = newTick(tickMs, started?.attempt);
  if (tickMs === nextMs) return { tick };
  if (missed !== undefined)
    return { tick, passed: { why: 'overtaken', throughMs: latest(tickMs - 1) } };
  const { isLost, throughMs } = lostDates(state, policy.isLeftOut, nextMs, tickMs) ?? {};
  if (throughMs === undefined) return { tick: newTick(nextMs) };
  if (isLost) return { passed: { why: 'dropped', throughMs } };
  const isNext = timeline.after(throughMs) === tickMs;
  return { tick: isNext ? tick : undefined, passed: { why: 'overtaken', throughMs } };
}

/** The attempts that a requested tick has had, so that a repeated run is never attempt 1. */
export function earlierAttempts(
  { outcomes, timeline }: LeaderState,
  history: readonly JobHistoryEntry[],
  { action }: JobRequest,
  tickMs: number,
): number {
  const attempts = history.flatMap((entry) =>
    entry.type === 'run' && entry.scheduledAtMs === tickMs ? entry.attempt : [],
  );
  // The history may no longer show the attempts that a tick has had.
  const ending = endingOf(outcomes, tickMs);
  const isRepeat = ending === 'failed' || ending === 'unconfirmed' || ending === 'succeeded';
  const isDate = dayOfDateTick(timeline.schedules, tickMs) !== undefined;
  const isNew = ending === 'dropped' || (ending === undefined && isDate);
  const isRetry = action === 'retry' && attempts.length === 0 && !isNew;
  return Math.max(isRepeat || isRetry ? 1 : 0, ...attempts);
}

/**
 * Whether the tick must not start, because it has finished or is already in progress. This check
 * keeps a tick from running twice, whether the schedule or a request asks for it.
 */
export function isSettled(
  { record, outcomes }: LeaderState,
  tickMs: number,
  request: JobRequest | undefined,
): boolean {
  const ending = endingOf(outcomes, tickMs);
  if (request === undefined) return ending !== undefined;
  const open = unfinishedTicks(record).find(({ scheduledAtMs }) => scheduledAtMs === tickMs);
  // The schedule or another request is already working on this tick.
  if (open !== undefined && open.request !== request.id) return true;
  return ending === 'succeeded' && request.force !== true;
}
