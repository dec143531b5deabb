import type { JobRequest, JobRun, RunStart, Unfinished } from '@raftd/jobs';
import { workerIdOf } from '@raftd/protocol';
import type { LeaderContext } from './leader-context.js';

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

/** The history entry of a tick that an operator skipped. */
export function skippedRun(
  start: RunStart,
  { user, reason }: Pick<JobRequest, 'user' | 'reason'>,
): Omit<JobRun, 'id'> {
  return { type: 'run', ...start, user, reason, result: 'skipped', endedAtMs: start.startedAtMs };
}

export function notifySkipped({ plan, store }: LeaderContext, scheduledAtMs: number): void {
  plan.notify('info', 'job_skipped', `an operator skipped ${store.timeline.text(scheduledAtMs)}`);
}
