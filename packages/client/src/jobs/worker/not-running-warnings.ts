import {
  describeSchedule,
  iso,
  type JobRecord,
  type JobStatus,
  jobStatus,
  nameTakenText,
  NO_COUNTS,
  OVERDUE_AFTER_MS,
  recordKey,
  tickText,
} from '@raftd/jobs';
import { isUnanswered } from '../../base/error-classes.js';
import { hasCode, type LeadershipLostError, RaftdError } from '../../base/errors.js';
import { pause } from '../../time/waiting.js';
import type { RecipeHost } from '../../calls/recipe-host.js';
import type { Plan } from './options.js';
import { readElection, readRecord } from '../operators/read.js';
import { TimeReadings } from '../timing/time-readings.js';

const TIMEOUT_MS = 3_000;
/** The timeout after a check without an answer, so that a short outage fails only one check. */
const RETRY_TIMEOUT_MS = 10_000;
/** This many checks in a row without an answer are reported, even if renewals are answered. */
const UNANSWERED_MAX = 3;
/** The delay after the start or an outage, in which a leader can start the ticks that are due. */
const SETTLE_MS = 5_000;
/** The longest time between two checks, and between two reports of a lasting problem. */
const REPEAT_MS = 600_000;
const LOSSES: Partial<Record<LeadershipLostError['reason'], string>> = {
  expired:
    'its lease was not renewed in time, because the cluster did not answer, the process was ' +
    "suspended, or its event loop was blocked; keepAlive: 'worker' helps only in the last case",
  revoked: 'it was revoked, for example by a pause or an eviction',
};

/**
 * Logs a job's schedule, and why the job is not running when it should be. Every worker does this,
 * because the leader may be the one that is stuck, or there may be no leader.
 */
export class JobReporter {
  readonly #host: RecipeHost;
  readonly #plan: Plan;
  /** Aborted to stop the reporter. */
  readonly #end = new AbortController();
  /** Aborted to end the pause before the next check. */
  #wake = new AbortController();
  /** The cluster's time at the first check. */
  #startedAtMs: number | undefined;
  /** The last election leader that was seen leading without having started the job. */
  #leaderWithoutJob: { readonly token: bigint; isReported: boolean } | undefined;
  /** Whether this worker has ever led the job. */
  #hasLed = false;
  /** The problem that was last reported, and when. */
  #reported: { readonly problem: string; readonly atMs: number } | undefined;

  /** How many checks in a row got no answer. All those in a reported outage count as one. */
  #unanswered = 0;
  /** Whether the client has reported an outage, and not yet its end. */
  #isInOutage = false;
  readonly #waits: Disposable;

  constructor(host: RecipeHost, plan: Plan) {
    this.#host = host;
    this.#plan = plan;
    for (const text of plan.warnings) plan.notify('warn', 'job_ambiguous', text);
    void this.#checkRepeatedly();
    const notify = (why?: string): void => this.#onOutage(why);
    this.#waits = host.outage.add({ name: plan.name, ttlMs: plan.run.ttlMs, notify });
  }

  onElected(): void {
    this.#hasLed = true;
  }

  onLost(loss: LeadershipLostError): void {
    const { reason } = loss;
    const why = hasCode(loss, 'WRONG_CLUSTER')
      ? 'its cluster was replaced by another one'
      : (LOSSES[reason] ?? reason);
    this.#plan.notify('warn', 'job_leadership_lost', `this worker lost the leadership: ${why}`);
    this.#wake.abort();
  }

  [Symbol.dispose](): void {
    this.#end.abort();
    this.#waits[Symbol.dispose]();
  }

  /** Reports an outage with its reasons, or its end. */
  #onOutage(why: string | undefined): void {
    this.#isInOutage = why !== undefined;
    this.#unanswered = Math.min(this.#unanswered, 1);
    const text = 'this worker cannot run the job until the cluster answers';
    if (why === undefined) this.#reportReachable();
    else this.#plan.notify('warn', 'job_cluster_unreachable', `${text}: ${why}`);
  }

  #reportReachable(): void {
    if (this.#reported?.problem === 'unreadable') this.#reported = undefined;
    this.#plan.notify('info', 'job_cluster_reachable', 'the cluster answers again');
  }

  async #checkRepeatedly(): Promise<void> {
    const { signal } = this.#end;
    while (!signal.aborted) {
      this.#wake = new AbortController();
      const delayMs = await this.#check().catch((error: unknown) => this.#onFailure(error));
      await pause(this.#host.ports.timers, delayMs, [signal, this.#wake.signal]);
    }
  }

  /** Reads the job's status and logs any problem. Returns the time until the next check. */
  async #check(): Promise<number> {
    const { name, calendar } = this.#plan;
    const timeoutMs = this.#unanswered > 0 ? RETRY_TIMEOUT_MS : TIMEOUT_MS;
    const options = { signal: this.#end.signal, timeoutMs };
    const { wallMs: nowMs } = await TimeReadings.of(this.#host).read(options.signal, timeoutMs);
    if (this.#startedAtMs === undefined) {
      this.#startedAtMs = nowMs;
      const nextMs = calendar.after(nowMs);
      const next =
        nextMs === undefined ? 'no future run' : `next run at ${tickText([calendar], nextMs)}`;
      this.#plan.notify('info', 'job_scheduled', `${describeSchedule(calendar)}; ${next}`);
      return SETTLE_MS;
    }
    const freeSlot = await this.#host.slots.take(options.signal);
    const stored = await readRecord(this.#host, name, options).finally(freeSlot);
    const election = await readElection(this.#host, name, options);
    if (this.#reported?.problem === 'unreadable') this.#reportReachable();
    if (this.#unanswered > 0) {
      this.#unanswered = 0;
      return SETTLE_MS;
    }
    // Until a current worker has led the job, the record lacks the next tick or does not exist.
    const record = stored ?? { tick: iso(this.#startedAtMs), ...NO_COUNTS };
    const doneMs = Date.parse(record.tick);
    const nextMs = (record.nextMs ?? 0) > doneMs ? record.nextMs : calendar.after(doneMs);
    const status = jobStatus(name, { ...record, nextMs }, election, nowMs, [], this.#host.prefix);
    const delayMs = this.#onStatus(status, nowMs);
    const { leader } = election ?? {};
    const isUnled = stored === undefined || status.state === 'no-worker';
    if (leader === undefined || !isUnled || this.#hasLed) return delayMs;
    // A worker of this job writes the record as soon as it leads. Wait one more check for that.
    if (this.#leaderWithoutJob?.token !== leader.token) {
      this.#leaderWithoutJob = { token: leader.token, isReported: false };
      return SETTLE_MS;
    }
    if (!this.#leaderWithoutJob.isReported)
      this.#plan.notify('warn', 'job_name_taken', nameTakenText(leader.candidate));
    this.#leaderWithoutJob.isReported = true;
    if (stored === undefined) await this.#createRecord({ ...record, nextMs });
    return delayMs;
  }

  /** Creates the job's record, so that the job appears in lists, in `doctor` and in the metrics. */
  async #createRecord(record: JobRecord): Promise<void> {
    const { name, calendar } = this.#plan;
    const schedules = [{ cron: calendar.cron, timezone: calendar.timezone }];
    const key = recordKey(name);
    const value = JSON.stringify({ ...record, schedules, description: describeSchedule(calendar) });
    const compare = [{ key, target: 'version', operator: '=', operand: 0 }] as const;
    const options = { signal: this.#end.signal, timeoutMs: TIMEOUT_MS };
    // If this fails, for example at a full quota, the next check tries again.
    await this.#host.client
      .txn({ compare, then: [{ type: 'put', key, value }] }, options)
      .catch(() => undefined);
  }

  /** Reports the job if it is overdue. Returns the time until the next check. */
  #onStatus({ state, problem, overdueMs, nextRunAtMs }: JobStatus, nowMs: number): number {
    if (problem !== undefined && overdueMs >= OVERDUE_AFTER_MS) {
      this.#report(state, 'job_overdue', problem);
      return OVERDUE_AFTER_MS;
    }
    this.#reported = undefined;
    const untilDueMs = overdueMs > 0 ? -overdueMs : (nextRunAtMs ?? nowMs) - nowMs;
    return Math.min(Math.max(untilDueMs + OVERDUE_AFTER_MS, 1_000), REPEAT_MS);
  }

  /** Reports a refused check, or several without an answer. Returns the time until the next. */
  #onFailure(error: unknown): number {
    if (this.#end.signal.aborted || !(error instanceof RaftdError)) return SETTLE_MS;
    if (!isUnanswered(error)) this.#unanswered = 0;
    else this.#unanswered = this.#isInOutage ? 1 : this.#unanswered + 1;
    if (error.code === 'CLIENT_CLOSED') this.#end.abort();
    else if (!isUnanswered(error) || this.#unanswered >= UNANSWERED_MAX)
      this.#report('unreadable', 'job_cluster_unreachable', `cannot be read: ${error.message}`);
    return SETTLE_MS;
  }

  /** Logs a warning, unless the last one was for the same problem and less than `REPEAT_MS` ago. */
  #report(problem: string, event: string, text: string): void {
    const atMs = this.#host.ports.clock.monotonicMs();
    if (this.#reported?.problem === problem && atMs - this.#reported.atMs < REPEAT_MS) return;
    this.#reported = { problem, atMs };
    this.#plan.notify('warn', event, text);
  }
}
