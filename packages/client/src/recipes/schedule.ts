import { checkCall } from '../calls/check-call.js';
import { checkWait } from '../calls/wait-limit.js';
import type { Leadership } from '../elections/leadership.js';
import type { RunOptions } from '../elections/run.js';
import { invalidArgument, RaftdError } from '../errors.js';
import { checkCallback } from '../keys/keys.js';
import { warnProcess } from '../own-process.js';
import { pause } from '../pause.js';
import { callListener } from '../call-listener.js';
import { Calendar } from './calendar.js';
import { ClusterClock } from './cluster-clock.js';
import { hasCode } from './has-code.js';
import type { RecipeHost } from './host.js';
import { ScheduleRecord, type ScheduleState } from './schedule-record.js';

export type MissedPolicy = 'skip' | 'latest' | 'all';

export interface ScheduleOptions extends RunOptions {
  /**
   * A cron expression with five fields, or with six if the first is seconds. Names such as `@daily`
   * also work.
   */
  readonly cron: string;
  /** An IANA time zone. Default: UTC, whatever the worker's own zone is. */
  readonly timezone?: string | undefined;
  /**
   * How to handle runs that were missed during an outage or a long job. `latest` (default) runs
   * only the most recent one, and `all` runs each in order. `skip` runs the most recent one only if
   * it is at most `lateMs` overdue.
   */
  readonly missed?: MissedPolicy | undefined;
  /** With `missed: 'skip'`, how long after its scheduled time a run may start. Default: 30,000. */
  readonly lateMs?: number | undefined;
  /**
   * How many times to retry a job that throws. The delay between attempts grows from 1 s to 60 s.
   * Default: 0. May be Infinity.
   */
  readonly retries?: number | undefined;
  /** Called for each attempt that throws. Default: a process warning. */
  readonly onError?: ((error: unknown, tick: Tick) => void) | undefined;
}

export interface Tick {
  readonly scheduledAt: Date;
  /** `NAME@TIME`. The same for every attempt of this scheduled run, on every worker. */
  readonly idempotencyKey: string;
  /**
   * The attempt number, from 1. Above 1, an earlier attempt may have done some or all of the work.
   */
  readonly attempt: number;
  readonly token: Leadership['token'];
  /** The leadership under which the job runs. Pass it to a fencing guard to protect writes. */
  readonly leadership: Leadership;
  /** Aborts when leadership is lost or the schedule is stopped. */
  readonly signal: AbortSignal;
}

/**
 * The scheduled function. Returning marks the run as complete, so a job that stops early must
 * throw, for example with `signal.throwIfAborted()`.
 */
export type Job = (tick: Tick) => unknown;

const POLICIES: readonly MissedPolicy[] = ['skip', 'latest', 'all'];
const RETRY_MAX_MS = 60_000;

interface Plan {
  readonly calendar: Calendar;
  readonly missed: MissedPolicy;
  readonly lateMs: number;
  readonly retries: number;
  readonly onError: (error: unknown, tick: Tick) => void;
  readonly job: Job;
}

export async function schedule(
  host: RecipeHost,
  name: string,
  options: ScheduleOptions,
  job: Job,
): Promise<void> {
  checkCall(options);
  const {
    cron,
    timezone,
    missed = 'latest',
    lateMs = 30_000,
    retries = 0,
    onError = warn,
    ...run
  } = options;
  const calendar = new Calendar(cron, timezone);
  if (!POLICIES.includes(missed))
    throw invalidArgument('missed', "must be 'skip', 'latest' or 'all'");
  if (typeof retries !== 'number' || !(retries >= 0)) {
    throw invalidArgument('retries', 'must be a number of at least 0');
  }
  if (typeof job !== 'function') throw invalidArgument('job', 'must be a function');
  checkWait('lateMs', lateMs, 1);
  checkCallback('onError', onError);
  const plan = { calendar, missed, lateMs, retries, onError, job };
  await host.client.election(name).run(run, (leadership) => lead(host, plan, leadership));
}

function warn(error: unknown, { idempotencyKey, attempt }: Tick): void {
  warnProcess('RAFTD_JOB_FAILED', `${idempotencyKey}, attempt ${attempt}: ${String(error)}`);
}

/** Runs the job on schedule until leadership ends or the cron expression has no future match. */
async function lead(host: RecipeHost, plan: Plan, leadership: Leadership): Promise<void> {
  const { calendar, missed, lateMs } = plan;
  const clock = new ClusterClock(host, leadership.signal);
  const record = new ScheduleRecord(host, leadership);
  await record.load();
  while (leadership.held) {
    const { state } = record;
    if (state === undefined) {
      await record.save(await clock.now());
      continue;
    }
    let tickMs = Date.parse(state.tick);
    if (state.attempt === 0) {
      const nextMs = calendar.after(tickMs);
      if (nextMs === undefined) return;
      const nowMs = await clock.until(nextMs);
      tickMs = missed === 'all' ? nextMs : Math.max(nextMs, calendar.latest(nowMs) ?? nextMs);
      if (missed === 'skip' && nowMs - tickMs > lateMs) {
        await record.save(tickMs);
        continue;
      }
    }
    await runTick(host, plan, { leadership, record, state, tickMs });
  }
}

interface DueTick {
  readonly leadership: Leadership;
  readonly record: ScheduleRecord;
  readonly state: ScheduleState;
  readonly tickMs: number;
}

/**
 * Runs the job for one scheduled time, with retries. Each attempt is recorded before it starts, so
 * that the next leader can detect an interrupted one.
 */
async function runTick(host: RecipeHost, plan: Plan, due: DueTick): Promise<boolean> {
  const { leadership, record, state, tickMs } = due;
  const { election, token, signal } = leadership;
  const idempotencyKey = `${election}@${new Date(tickMs).toISOString()}`;
  let { attempt, duplicateAttempts } = state;
  for (let failures = 0, waits = 0; ; waits += 1) {
    leadership.signal.throwIfAborted();
    attempt += 1;
    if (attempt > 1) duplicateAttempts += 1;
    if (!(await record.save(tickMs, { attempt, duplicateAttempts }))) return false;
    if (attempt > 1) host.metrics.duplicateJobAttempts += 1;
    await leadership.untilHeld();
    const scheduledAt = new Date(tickMs);
    const tick = { scheduledAt, idempotencyKey, attempt, token, leadership, signal };
    try {
      await plan.job(tick);
      break;
    } catch (error) {
      leadership.signal.throwIfAborted();
      // The job's `assertHeld()` calls throw LEADERSHIP_SUSPECT while lease renewals are
      // unacknowledged, as during a Raft failover. Do not count that as a failure of the job.
      if (error instanceof RaftdError && error.code === 'LEADERSHIP_SUSPECT') throw error;
      // A write with this token fails if the job was fenced because there is a newer leader.
      if (hasCode(error, 'FENCED') && !(await record.save(tickMs))) return false;
      callListener(host.ports.log, () => plan.onError(error, tick));
      if (!hasCode(error, 'FENCE_BUSY')) failures += 1;
    }
    if (failures > plan.retries)
      return record.save(tickMs, { attempt: 0, failed: state.failed + 1 });
    await pause(host.ports.timers, Math.min(1_000 * 2 ** waits, RETRY_MAX_MS), [signal]);
  }
  return record.save(tickMs, { attempt: 0, completed: state.completed + 1 });
}
