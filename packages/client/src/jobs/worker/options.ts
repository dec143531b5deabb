import { ambiguities, Calendar, type RunCause } from '@raftd/jobs';
import { checkFunction, checkName } from '../../arguments/values.js';
import type { Leadership } from '../../elections/leadership.js';
import type { RunOptions } from '../../elections/run-election.js';
import { warnProcess } from '../../process/own-process.js';
import { callListener } from '../../warnings/unhandled-errors.js';
import type { RecipeHost } from '../../calls/recipe-host.js';
import { errorFields, framesOf } from '../../base/error-text.js';
import { ownZoneWarnings } from '../timing/own-zone.js';

/** What to do with ticks that were missed. See `ScheduleOptions.missed`. */
export type MissedPolicy = 'skip' | 'latest' | 'all';

export interface ScheduleOptions extends Omit<RunOptions, 'onError'> {
  /**
   * A cron expression with five fields, or with six if the first is seconds. Names such as
   * `@daily`, `@every 90s` and the prefix `CRON_TZ=ZONE` also work. If it differs from the stored
   * one, it applies from the moment that this worker leads.
   */
  readonly cron: string;
  /** An IANA time zone. Default: UTC, with a warning if the worker's own zone gives other times. */
  readonly timezone?: string | undefined;
  /**
   * How to handle runs that were missed during an outage or a long job. `latest` runs only the most
   * recent one, and `all` runs each in order. `skip` runs the most recent one only if it is at most
   * `lateMs` overdue. The default is like `latest`, but each date on which no tick ran keeps one
   * open for an operator. A run that was interrupted is repeated under every policy.
   */
  readonly missed?: MissedPolicy | undefined;
  /** With `missed: 'skip'`, how long after its scheduled time a run may start. Default: 30,000. */
  readonly lateMs?: number | undefined;
  /**
   * How many times to retry a job that throws or times out. The delay between attempts grows from
   * 1 s to 60 s. Default: 0. May be Infinity.
   */
  readonly retries?: number | undefined;
  /**
   * Aborts the signal of an attempt that takes longer, and counts it as failed. If the job is still
   * running `stuckAfterMs` later, the worker resigns, which invalidates the job's fencing token.
   * The keep-alive thread renews the lease of an attempt that blocks for this long. Default: no
   * limit, and an hour for a block.
   */
  readonly runTimeoutMs?: number | undefined;
  /**
   * A tick fails once this many attempts in a row were interrupted, as by a crash or a lost lease.
   * An outage of the cluster, a transfer, an eviction and a pause do not count. Nor does an orderly
   * shutdown or exit, unless the job itself exits. Default: 10, or 3 for a job that keeps returning
   * after a blocked event loop has cost its lease. If `retries` is Infinity, so is the default.
   */
  readonly maxCrashes?: number | undefined;
  /**
   * For a job whose next run makes up for a failed one. A success then ends the state `failing` for
   * all earlier ticks. Those keep their outcome, and can still be retried. Default: false, so the
   * job is `failing` until each open tick is retried or skipped.
   */
  readonly clearOnSuccess?: boolean | undefined;
  /** Called for each attempt that throws or times out. Default: a process warning. */
  readonly onError?: ((error: unknown, tick: Tick) => void) | undefined;
  /**
   * Called with each message that the job writes to the client's logger. Default: a process warning
   * for each message of the level `warn`.
   */
  readonly onNotice?: ((notice: JobNotice) => void) | undefined;
}

/** A log message about a job, as passed to `onNotice`. */
export interface JobNotice {
  readonly level: 'info' | 'warn';
  /** The name of the log event, such as `job_overdue`. */
  readonly event: string;
  readonly job: string;
  readonly message: string;
}

/** The argument of a job's function: one attempt at the run for one scheduled or triggered time. */
export interface Tick {
  readonly scheduledAt: Date;
  /** The date of `scheduledAt` in the job's time zone, as YYYY-MM-DD. */
  readonly date: string;
  /** Why this attempt runs: for the schedule, or for one of an operator's requests. */
  readonly cause: RunCause;
  /**
   * `NAME@TIME`. The same for every attempt of this tick, on every worker. A trigger creates
   * another tick with another key. So if work must happen once per period, use the period as its
   * key instead, for example `date`.
   */
  readonly idempotencyKey: string;
  /**
   * The attempt number, from 1. Above 1, an earlier attempt may have done some or all of the work.
   */
  readonly attempt: number;
  /** The fencing token of `leadership`. */
  readonly token: Leadership['token'];
  /** The leadership under which the job runs. Pass it to a fencing guard to protect writes. */
  readonly leadership: Leadership;
  /**
   * Aborts when leadership is lost, the schedule is stopped, the run times out or an operator skips
   * it. Each attempt has its own.
   */
  readonly signal: AbortSignal;
}

/**
 * The scheduled function. The attempt has succeeded when it has returned and its guarded writes
 * have ended. If it was told to stop and may have ended early, the tick is repeated instead.
 */
export type Job = (tick: Tick) => unknown;

/** The validated arguments of `schedule()`. */
export interface Plan {
  readonly name: string;
  readonly calendar: Calendar;
  /** Why the schedule may not do what its author expects. */
  readonly warnings: readonly string[];
  readonly missed: MissedPolicy | undefined;
  readonly lateMs: number;
  readonly retries: number;
  readonly runTimeoutMs: number | undefined;
  readonly maxCrashes: number;
  /** Whether the rule of `blocked-attempts.ts` applies, because the user has not chosen a limit. */
  readonly limitsBlocking: boolean;
  readonly clearOnSuccess: boolean;
  readonly job: Job;
  /** The options for the election. */
  readonly run: RunOptions;
  /** Logs a failed attempt, and calls the user's `onError`. */
  onError(error: unknown, tick: Tick): void;
  /** Logs a message about the job, and calls the user's `onNotice`. */
  notify(level: JobNotice['level'], event: string, text: string): void;
}

const CRASHES_DEFAULT = 10;

/** Builds the plan from the arguments of `schedule()`, with the defaults filled in. */
export function makePlan(host: RecipeHost, name: string, options: ScheduleOptions, job: Job): Plan {
  const warnOfNotice = ({ level, event, message }: JobNotice): void => {
    const code = `RAFTD_${event.toUpperCase()}`;
    if (event === 'job_cluster_unreachable') host.outage.warn(code, message);
    else if (level === 'warn') warnProcess(code, message);
  };
  const {
    cron,
    timezone,
    missed,
    lateMs = 30_000,
    retries = 0,
    runTimeoutMs,
    maxCrashes = retries === Number.POSITIVE_INFINITY ? retries : CRASHES_DEFAULT,
    clearOnSuccess = false,
    onError = warnOfError,
    onNotice = warnOfNotice,
    ...run
  } = options;
  const calendar = Calendar.ofInput(cron, timezone);
  checkFunction('job', job);
  checkName('election', name);
  const { log } = host.ports;
  return {
    ...{ name, calendar, missed, lateMs, retries, runTimeoutMs, maxCrashes, job, run },
    clearOnSuccess,
    limitsBlocking: options.maxCrashes === undefined && maxCrashes === CRASHES_DEFAULT,
    warnings: [...ambiguities(calendar), ...ownZoneWarnings(cron, timezone)],
    onError: (error, tick) => {
      const { idempotencyKey, date, attempt } = tick;
      const details = { event: 'job_attempt_failed', job: name, idempotencyKey, date, attempt };
      log.warn({ ...details, err: error }, 'a run of the job failed');
      callListener(
        host.ports,
        `onError of job '${name}'`,
        () => onError(error, tick),
        (own) => {
          if (own !== error) warnOfError(error, tick);
        },
      );
    },
    notify: (level, event, text) => {
      const message = `job '${name}': ${text}`;
      log[level]({ event, job: name }, message);
      const notice = { level, event, job: name, message };
      callListener(
        host.ports,
        `onNotice of job '${name}'`,
        () => onNotice(notice),
        () => warnOfNotice(notice),
      );
    },
  };
}

function warnOfError(error: unknown, { idempotencyKey, date, attempt }: Tick): void {
  warnProcess(
    'RAFTD_JOB_FAILED',
    `${idempotencyKey} (${date}), attempt ${attempt}: ${errorFields(error).error}`,
    // Such an error is a bug in the job, and its message does not say where.
    error instanceof TypeError || error instanceof ReferenceError ? framesOf(error) : undefined,
  );
}
