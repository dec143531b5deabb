import {
  type Change,
  iso,
  jobCommand,
  type JobRequest,
  type JobRun,
  missedReason,
  repairText,
  type RunStart,
  type Unfinished,
} from '@raftd/jobs';
import { workerIdOf } from '@raftd/protocol';
import type { LeaderContext } from './leader-context.js';
import { type DueTicks, newTick } from './next-tick.js';

/** Who skipped a tick, and why. */
export type SkipOrigin = Pick<JobRequest, 'user' | 'reason'>;

/** Builds the part of a history entry that is known when an attempt starts. */
export function runStart(
  { leadership }: LeaderContext,
  tick: Unfinished,
  request: JobRequest | undefined,
  startedAtMs: number,
): RunStart {
  const { scheduledAtMs, attempt } = tick;
  const { candidate: worker, holder, token } = leadership;
  const { action = 'schedule', user, reason } = request ?? {};
  const cause = action as RunStart['cause'];
  return {
    scheduledAtMs,
    attempt,
    worker,
    workerId: workerIdOf(holder),
    token: String(token),
    startedAtMs,
    cause,
    user,
    reason,
  };
}

/** The history entry of a skipped tick. */
export function skippedRun(start: RunStart, { user, reason }: SkipOrigin): Omit<JobRun, 'id'> {
  return { type: 'run', ...start, user, reason, result: 'skipped', endedAtMs: start.startedAtMs };
}

export function notifySkipped({ plan, store }: LeaderContext, scheduledAtMs: number): void {
  plan.notify('info', 'job_skipped', `an operator skipped ${store.timeline.text(scheduledAtMs)}`);
}

/** Records a tick that an operator has skipped, or else that must not run for the given reason. */
export async function leaveOut(
  context: LeaderContext,
  start: RunStart,
  why: SkipOrigin | string,
  change: Change,
): Promise<void> {
  const { plan, store } = context;
  await store.save(change, [skippedRun(start, typeof why === 'string' ? { reason: why } : why)]);
  if (typeof why !== 'string') return notifySkipped(context, start.scheduledAtMs);
  const tick = store.timeline.text(start.scheduledAtMs);
  const retry = jobCommand('retry', context.host.prefix + plan.name, tick, '--force');
  const advice = `to run it too, use "${retry}"`;
  plan.notify('warn', 'job_skipped', `skipped ${tick}: ${why}; ${advice}`);
}

/** Records the due ticks from `firstMs` on that the `missed` policy does not run. */
export async function passOver(
  context: LeaderContext,
  firstMs: number,
  { why, throughMs }: NonNullable<DueTicks['passed']>,
  nowMs: number,
): Promise<void> {
  const { plan, store } = context;
  const reason = missedReason(why === 'late' ? plan.lateMs : undefined);
  const run = skippedRun(runStart(context, newTick(throughMs), undefined, nowMs), { reason });
  const skippedFromMs = throughMs === firstMs ? undefined : firstMs;
  const isOpen = why === 'dropped' || undefined;
  await store.save({ record: { tick: iso(throughMs) } }, [{ ...run, skippedFromMs, isOpen }]);
  const ticks = [...new Set([firstMs, throughMs])]
    .map((ms) => store.timeline.text(ms))
    .join(' to ');
  const only = skippedFromMs === undefined ? ticks : undefined;
  const text = isOpen
    ? `dropped ${ticks}: ${reason}; ${repairText(context.host.prefix + plan.name, only)}`
    : `skipped ${ticks}: ${reason}`;
  plan.notify(why === 'overtaken' ? 'info' : 'warn', 'job_skipped', text);
}
