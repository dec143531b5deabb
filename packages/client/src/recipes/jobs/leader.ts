import type { Leadership } from '../../elections/leadership.js';
import { hasCode } from '../../errors.js';
import { pause, whenAborted } from '../../waiting.js';
import { ClusterClock } from '../cluster-clock.js';
import { type RecipeHost, retryDelayMs, retryTransient } from '../host.js';
import { type AttemptEnd, Attempts, errorFields } from './attempt.js';
import { type Job, makePlan, type Plan, type ScheduleOptions } from './plan.js';
import { readHistory, readRequests, requestsIn, type StoredRequest } from './read.js';
import {
  iso,
  type JobRecord,
  type JobRequest,
  type JobRun,
  requestPrefix,
  type RunResult,
  type RunStart,
  ticksLeft,
  type Unfinished,
  unfinishedOf,
} from './records.js';
import { JobReporter } from './reporter.js';
import { JobStore, RecordChanged } from './store.js';
import { takeOver } from './take-over.js';
import { finished, hasSucceeded, NO_RUN, runsOf } from './ticks.js';

const RESULTS: Readonly<Record<AttemptEnd['type'], RunResult>> = {
  succeeded: 'succeeded',
  failed: 'failed',
  'timed-out': 'timed-out',
  skipped: 'skipped',
  stopped: 'interrupted',
  busy: 'interrupted',
};

/** Runs a job's scheduled and requested ticks, one at a time, during one leadership. */
class JobLeader {
  readonly #host: RecipeHost;
  readonly #plan: Plan;
  readonly #leadership: Leadership;
  readonly #clock: ClusterClock;
  readonly #store: JobStore;
  readonly #attempts: Attempts;
  /** The operators' requests as last read or reported by the watch. */
  #requests: readonly StoredRequest[] = [];
  /** Aborts when the requests change. */
  #wake = new AbortController();
  #running: Unfinished | undefined;
  /** Scheduled and requested ticks take turns, so that neither kind can block the other. */
  #isRequestsTurn = false;
  /** The unfinished tick's attempts in this leadership, and the monotonic time of its next one. */
  #retry: { readonly count: number; readonly atMs: number } | undefined;

  constructor(host: RecipeHost, plan: Plan, leadership: Leadership) {
    this.#host = host;
    this.#plan = plan;
    this.#leadership = leadership;
    this.#clock = new ClusterClock(host, leadership.signal);
    this.#store = new JobStore(host, plan, leadership);
    this.#attempts = new Attempts(host, plan, leadership);
  }

  /** Resolves when the leadership ends or no tick is left. */
  async lead(): Promise<void> {
    const leadership = this.#leadership;
    const successor = { host: this.#host, plan: this.#plan, leadership, store: this.#store };
    // Without the watch, requests are still read before each tick and once a minute.
    this.#watchRequests().catch(() => undefined);
    while (leadership.held) {
      try {
        this.#retry = undefined;
        await takeOver(successor, Math.floor(await this.#clock.now()));
        while (leadership.held) if (!(await this.#step())) return;
      } catch (error) {
        if (!(error instanceof RecordChanged)) throw error;
      }
    }
  }

  async #watchRequests(): Promise<void> {
    const range = { prefix: requestPrefix(this.#plan.name) };
    const { signal } = this.#leadership;
    for await (const records of this.#host.client.observe(range, { signal })) {
      this.#requests = requestsIn(records);
      if (this.#running && skipOf(this.#running, this.#requests)) this.#attempts.skip();
      this.#wake.abort();
    }
  }

  /** Makes one attempt, skips ticks or waits. Returns false if no tick is left. */
  async #step(): Promise<boolean> {
    const host = this.#host;
    const { signal } = this.#leadership;
    this.#wake = new AbortController();
    const wake = this.#wake.signal;
    const read = await retryTransient(host, () => readRequests(host, this.#plan.name, { signal }));
    const requests = await this.#dropFinished(read);
    const nowMs = Math.floor(await this.#clock.now());
    const tick = unfinishedOf(this.#store.record) ?? (await this.#nextTick(requests, nowMs));
    if (tick === 'again') return true;
    if (tick === undefined) return this.#idle(wake);
    const request = requests.find(({ id }) => id === tick.request);
    const skip = skipOf(tick, requests);
    const waitMs = (this.#retry?.atMs ?? 0) - host.ports.clock.monotonicMs();
    if (skip !== undefined) await this.#skip(tick, this.#start(tick, request, nowMs), skip);
    else if (this.#retry && waitMs > 0) await pause(host.ports.timers, waitMs, [signal, wake]);
    else await this.#attempt({ ...tick, attempt: tick.attempt + 1 }, request);
    return true;
  }

  async #idle(wake: AbortSignal): Promise<boolean> {
    const { nextMs } = this.#store.record;
    if (typeof nextMs === 'number') await this.#clock.sleep(nextMs, wake);
    else {
      const text = `the schedule '${this.#plan.calendar.cron}' has no future run, so it has ended`;
      this.#plan.notify('warn', 'job_finished', text);
    }
    return typeof nextMs === 'number';
  }

  /** Deletes the requests that have nothing left to do, and returns the others. */
  async #dropFinished(requests: readonly StoredRequest[]): Promise<readonly StoredRequest[]> {
    const { record } = this.#store;
    const open = unfinishedOf(record);
    const runs = requests.filter((it) => it.action !== 'skip' && ticksLeft(record, it).length > 0);
    const isAhead = (skip: JobRequest, tickMs: number): boolean =>
      tickMs > Date.parse(record.tick) ||
      (open !== undefined && skipOf(open, [skip]) !== undefined) ||
      runs.some((run) => run.id < skip.id && ticksLeft(record, run).includes(tickMs));
    const kept = requests.filter((it) =>
      it.action === 'skip' ? it.ticksMs.some((tickMs) => isAhead(it, tickMs)) : runs.includes(it),
    );
    const keys = requests.filter((it) => !kept.includes(it)).map(({ key }) => key);
    const isCanceled = open?.request !== undefined && !runs.some(({ id }) => id === open.request);
    if (isCanceled) this.#retry = undefined;
    if (isCanceled || keys.length > 0)
      await this.#store.save(isCanceled ? { unfinished: undefined } : {}, [], keys.slice(0, 100));
    return kept;
  }

  /** Returns the tick to start now, if any. `again` means that the record has changed instead. */
  async #nextTick(
    requests: readonly StoredRequest[],
    nowMs: number,
  ): Promise<Unfinished | 'again' | undefined> {
    const { nextMs } = this.#store.record;
    const request = requests.find(({ action }) => action !== 'skip');
    const isDue = typeof nextMs === 'number' && nextMs <= nowMs;
    if (request !== undefined && (this.#isRequestsTurn || !isDue)) return this.#requested(request);
    return isDue ? this.#scheduled(nextMs, nowMs) : undefined;
  }

  async #requested(request: StoredRequest): Promise<Unfinished | 'again'> {
    const host = this.#host;
    const { signal } = this.#leadership;
    const { record } = this.#store;
    const [scheduledAtMs = 0] = ticksLeft(record, request);
    const history = await retryTransient(host, () =>
      readHistory(host, this.#plan.name, { signal }),
    );
    const attempts = runsOf(history, scheduledAtMs).map(({ attempt }) => attempt);
    // A retried tick has had an attempt, even if the history no longer shows it.
    const least = request.action === 'retry' && attempts.length === 0 ? 1 : 0;
    const attempt = Math.max(least, ...attempts);
    const tick = { scheduledAtMs, attempt, failures: 0, crashes: 0, request: request.id };
    if (!hasSucceeded(history, scheduledAtMs)) return tick;
    await this.#store.save(finished(record, tick));
    return 'again';
  }

  /** Applies the `missed` policy to the ticks from `nextMs` until now. */
  async #scheduled(nextMs: number, nowMs: number): Promise<Unfinished | 'again'> {
    const { missed, lateMs } = this.#plan;
    const { timeline } = this.#store;
    const latest = (timeMs: number): number => Math.max(nextMs, timeline.latest(timeMs) ?? nextMs);
    const tickMs = missed === 'all' ? nextMs : latest(nowMs);
    const isLate = missed === 'skip' && nowMs - tickMs > lateMs;
    const tick = { scheduledAtMs: tickMs, attempt: 0, failures: 0, crashes: 0 };
    if (tickMs === nextMs && !isLate) return tick;
    const lastMs = isLate ? tickMs : latest(tickMs - 1);
    const start = this.#start({ ...tick, scheduledAtMs: lastMs }, undefined, nowMs);
    const reason = isLate ? `more than ${lateMs} ms late` : 'a later tick was due';
    const skippedFromMs = lastMs === nextMs ? undefined : nextMs;
    const run = { type: 'run', ...start, result: 'skipped', endedAtMs: nowMs } as const;
    await this.#store.save({ tick: iso(lastMs) }, [{ ...run, reason, skippedFromMs }]);
    const ticks = lastMs === nextMs ? iso(lastMs) : `${iso(nextMs)} to ${iso(lastMs)}`;
    this.#plan.notify(isLate ? 'warn' : 'info', 'job_skipped', `skipped ${ticks}: ${reason}`);
    // Keep the chosen tick, because choosing again could skip a fast schedule forever.
    return isLate ? 'again' : tick;
  }

  #start(tick: Unfinished, request: JobRequest | undefined, startedAtMs: number): RunStart {
    const { scheduledAtMs, attempt } = tick;
    const { candidate: worker, token } = this.#leadership;
    const { action = 'schedule', user, reason } = request ?? {};
    const cause = action as RunStart['cause'];
    return {
      scheduledAtMs,
      attempt,
      worker,
      token: String(token),
      startedAtMs,
      cause,
      user,
      reason,
    };
  }

  async #skip(tick: Unfinished, start: RunStart, skip: StoredRequest): Promise<void> {
    const { user, reason } = skip;
    const run = { type: 'run', ...start, user, reason, endedAtMs: start.startedAtMs } as const;
    const changes = finished(this.#store.record, tick);
    await this.#store.save(changes, [{ ...run, result: 'skipped' }], [skip.key]);
    this.#retry = undefined;
    this.#onSkipped(tick);
  }

  #onSkipped({ scheduledAtMs }: Unfinished): void {
    this.#plan.notify('info', 'job_skipped', `an operator skipped ${iso(scheduledAtMs)}`);
  }

  /** Records the attempt before it starts, so that the next leader can detect an interruption. */
  async #attempt(tick: Unfinished, request: JobRequest | undefined): Promise<void> {
    const { clock } = this.#host.ports;
    const store = this.#store;
    const { attempt, scheduledAtMs } = tick;
    const running = this.#start(tick, request, Math.floor(await this.#clock.now()));
    const startMs = clock.monotonicMs();
    this.#leadership.signal.throwIfAborted();
    this.#isRequestsTurn = request === undefined;
    await store.save({
      ...(request === undefined && { tick: iso(scheduledAtMs), attempt }),
      duplicateAttempts: store.record.duplicateAttempts + Number(attempt > 1),
      unfinished: tick,
      running,
    });
    if (attempt > 1) this.#host.metrics.duplicateJobAttempts += 1;
    const end = await this.#run(tick, running);
    const endedAtMs = running.startedAtMs + Math.round(clock.monotonicMs() - startMs);
    const isReported = ['failed', 'timed-out', 'busy'].includes(end.type);
    // The job may have been fenced by a newer leader that this worker does not know of yet. Then
    // the write of the result is refused, and the error is no failure of the job.
    const mayBeDeposed = hasCode(end.error, 'FENCED');
    if (isReported && !mayBeDeposed) this.#plan.onError(end.error, end.tick);
    try {
      await this.#record(tick, end, {
        type: 'run',
        ...running,
        result: RESULTS[end.type],
        endedAtMs,
      });
    } finally {
      if (end.abandoned !== undefined) await this.#abandon(end.tick.idempotencyKey, end.abandoned);
    }
    if (isReported && mayBeDeposed) this.#plan.onError(end.error, end.tick);
    if (end.type === 'skipped') this.#onSkipped(tick);
    if (end.type === 'stopped') throw end.error;
  }

  async #run(tick: Unfinished, running: RunStart): Promise<AttemptEnd> {
    const leadership = this.#leadership;
    let marking: Promise<void> | undefined;
    // Mark a shutdown at once, so that it is no crash if the process is killed before the job ends.
    const unlisten = whenAborted(leadership.signal, () => {
      if (!isStopping(leadership)) return;
      const stopping = { running: { ...running, stopping: true } };
      marking = this.#store.save(stopping).catch(() => undefined);
    });
    this.#running = tick;
    const ending = this.#attempts.run(running);
    if (skipOf(tick, this.#requests) !== undefined) this.#attempts.skip();
    const end = await ending;
    this.#running = undefined;
    unlisten();
    await marking;
    return end;
  }

  async #record(tick: Unfinished, end: AttemptEnd, run: Omit<JobRun, 'id'>): Promise<void> {
    const { record } = this.#store;
    const isFailure = end.type === 'failed' || end.type === 'timed-out';
    const open = isFailure ? { ...tick, failures: tick.failures + 1, crashes: 0 } : tick;
    const count = (this.#retry?.count ?? 0) + 1;
    let changes: Partial<JobRecord> = { ...NO_RUN, unfinished: open };
    let details: Partial<JobRun> = errorFields(end.error);
    if (end.type === 'succeeded') {
      changes = { ...finished(record, tick, 'completed'), succeededAtMs: run.endedAtMs };
      details = {};
    } else if (end.type === 'skipped') {
      const { user, reason } = skipOf(tick, this.#requests) ?? {};
      changes = finished(record, tick);
      details = { user, reason };
    } else if (isFailure && open.failures > this.#plan.retries) {
      changes = finished(record, tick, 'failed');
    } else if (isFailure) {
      details = { ...details, willRetry: true };
    } else if (end.type === 'stopped' && isStopping(this.#leadership)) {
      details = { error: 'the worker was stopped' };
    }
    await this.#store.save(changes, [{ ...run, ...details }]);
    const atMs = this.#host.ports.clock.monotonicMs() + retryDelayMs(count - 1);
    this.#retry = changes.unfinished && { count, atMs };
  }

  /** Gives up the token that a job still uses, so that fenced stores can refuse its writes. */
  async #abandon(idempotencyKey: string, working: Promise<unknown>): Promise<void> {
    const text = `${idempotencyKey} ignores its signal and is still running; this worker resigns`;
    this.#plan.notify('warn', 'job_run_abandoned', text);
    await this.#leadership.resign().catch(() => undefined);
    // With this option the process exits, provided that the leadership's callback is still running.
    if (this.#plan.run.onStuck === 'exit') await working;
  }
}

/** The request to skip this tick. A requested tick is affected only by later requests. */
function skipOf<Request extends JobRequest>(
  { scheduledAtMs, request = 0 }: Unfinished,
  requests: readonly Request[],
): Request | undefined {
  return requests.find(
    ({ action, id, ticksMs }) =>
      action === 'skip' && id > request && ticksMs.includes(scheduledAtMs),
  );
}

function isStopping({ loss }: Leadership): boolean {
  return loss?.reason === 'aborted' || loss?.reason === 'closed';
}

export async function schedule(
  host: RecipeHost,
  name: string,
  options: ScheduleOptions,
  job: Job,
): Promise<void> {
  const plan = makePlan(host, name, options, job);
  using reporter = new JobReporter(host, plan);
  await host.client.election(name).run(plan.run, (leadership) => {
    leadership.on('lost', (loss) => reporter.onLost(loss));
    return new JobLeader(host, plan, leadership).lead();
  });
}
