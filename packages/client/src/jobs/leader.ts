import { workerIdOf } from '../elections/campaign-id.js';
import type { Leadership } from '../elections/leadership.js';
import { retryDelayMs } from '../calls/back-off.js';
import {
  type Ending,
  type EndingFacts,
  howWorkEnds,
  isInvoluntary,
  isRequested,
} from '../base/endings.js';
import { ownFrameOf } from '../base/error-text.js';
import { hasCode } from '../base/errors.js';
import { pause, whenAborted, withEitherSignal } from '../time/waiting.js';
import { isInside } from '../warnings/self-wait.js';
import { ClusterClock } from './cluster-clock.js';
import { type RecipeHost, retryTransient } from '../calls/recipe-host.js';
import { type AttemptEnd, Attempts } from './attempt.js';
import * as blocking from './blocking.js';
import { Isolation, isolationOf } from './isolation.js';
import {
  chooseTick,
  dueTicks,
  earlierAttempts,
  type Fairness,
  isSettled,
  newTick,
} from './next-tick.js';
import { OutageWatch } from './outage.js';
import { type FreeSlot, takeSlot } from './pacing.js';
import { type Job, makePlan, type Plan, type ScheduleOptions } from './plan.js';
import { type Change, finished, withRetryPending, withOpenTicks } from './progress.js';
import { readHistory, readRequests, requestsIn } from './read.js';
import {
  iso,
  type JobRecord,
  type JobRequest,
  type JobRun,
  openTicks,
  requestPrefix,
  type RunResult,
  type RunStart,
  type StoredRequest,
  ticksLeft,
  type Unfinished,
} from './records.js';
import { JobReporter } from './reporter.js';
import { isDateSkipped, skipOf, skipState } from './skips.js';
import { neverRanText, repeatingText } from './status.js';
import { JobStore, type NewEntry, RecordChanged } from './store.js';
import { takeOver } from './take-over.js';
import { type Verdict, verdictOn } from './verdict.js';

type Origin = Pick<JobRequest, 'user' | 'reason'>;

/** The most history entries or deletions in one write. */
const BATCH_MAX = 50;

/** Varies the order of interrupted ticks, so that a job that crashes does not always go first. */
const ORDER_JITTER_MS = 100;

const RESULTS: Readonly<Record<AttemptEnd['type'], RunResult>> = {
  succeeded: 'succeeded',
  failed: 'failed',
  'timed-out': 'timed-out',
  skipped: 'skipped',
  stopped: 'interrupted',
  busy: 'interrupted',
};

/**
 * Runs a job's ticks, one at a time, during one leadership. The schedule and each request go
 * through their ticks in order. While one of them waits to retry a tick, the others continue.
 */
class JobLeader {
  readonly #host: RecipeHost;
  readonly #plan: Plan;
  readonly #leadership: Leadership;
  readonly #clock: ClusterClock;
  readonly #store: JobStore;
  readonly #attempts: Attempts;
  /** The operators' requests as read at the start of this step. */
  #requests: readonly StoredRequest[] = [];
  /** The operators' requests as last reported by the watch. */
  #watched: readonly StoredRequest[] = [];
  /** Aborts when the requests change. */
  #wake = new AbortController();
  /** The tick whose job function is running now. */
  #running: Unfinished | undefined;
  /** Frees this leader's slot (see `pacing.ts`). Called before it sleeps or runs the job. */
  #freeSlot: FreeSlot | undefined;
  /** What `chooseTick` needs to let the schedule and operators' requests take turns. */
  #fairness: Fairness = { prefersRequest: false, failedRequestId: 0 };
  /** By unfinished tick, its attempts in this leadership and the monotonic time of its next one. */
  readonly #retries = new Map<number, { readonly count: number; readonly atMs: number }>();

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
    while (await this.#leadsWithSlot()) {
      try {
        this.#retries.clear();
        await takeOver(successor, Math.floor(await this.#clock.now()));
        while (await this.#leadsWithSlot()) if (!(await this.#step())) return;
      } catch (error) {
        if (!(error instanceof RecordChanged)) throw error;
      } finally {
        this.#freeSlot?.();
      }
    }
  }

  /** Whether the caller is part of this leader's attempt. */
  isInAttempt(): boolean {
    return this.#recorded !== undefined && isInside(this.#leadership);
  }

  /** Notes in the job's record how the process ends, for the next leader to read. */
  noteExit(): void {
    const running = this.#recorded;
    if (running === undefined || running.stopping === true) return;
    const stopping = this.#host.holdings.exit === 'crash' ? 'crashed' : 'exited';
    this.#store.save({ record: { running: { ...running, stopping } } }).catch(() => undefined);
  }

  /** The record's entry for this leader's attempt. Undefined once the result is stored. */
  get #recorded(): JobRecord['running'] {
    const { running } = this.#store.record;
    return running?.token === String(this.#leadership.token) ? running : undefined;
  }

  /** Waits for a slot (see `takeSlot`) for the next step. Returns false if leadership has ended. */
  async #leadsWithSlot(): Promise<boolean> {
    this.#freeSlot?.();
    if (!this.#leadership.held) return false;
    // A node that does not answer makes reading the time slow, so do that without a slot.
    await this.#clock.now();
    this.#freeSlot = await takeSlot(this.#host, this.#leadership.signal);
    if (this.#leadership.held) return true;
    this.#freeSlot();
    return false;
  }

  async #watchRequests(): Promise<void> {
    const range = { prefix: requestPrefix(this.#plan.name) };
    const { signal } = this.#leadership;
    for await (const records of this.#host.client.observe(range, { signal })) {
      this.#watched = requestsIn(records);
      if (this.#running && this.#skipOf(this.#running, this.#watched)) this.#attempts.skip();
      this.#wake.abort();
    }
  }

  /** Makes one attempt, skips ticks or waits. Returns false if no tick is left. */
  async #step(): Promise<boolean> {
    const host = this.#host;
    const { signal } = this.#leadership;
    this.#wake = new AbortController();
    const wake = this.#wake.signal;
    this.#requests = await retryTransient(host, () =>
      readRequests(host, this.#plan.name, { signal }),
    );
    const nowMs = Math.floor(await this.#clock.now());
    if (await this.#tidyRequests(nowMs)) return true;
    const tick = await this.#nextTick(nowMs);
    if (tick === 'again') return true;
    if (tick === undefined) return this.#idle(wake, nowMs);
    const request = this.#requests.find(({ id }) => id === tick.request);
    const isGivenUp = request === undefined && isDateSkipped(this.#store, tick.scheduledAtMs);
    const skip = this.#skipOf(tick) ?? (isGivenUp ? { reason: 'its date was skipped' } : undefined);
    if (isSettled(this.#store, tick.scheduledAtMs, request))
      await this.#store.save(this.#finished(tick));
    else if (skip !== undefined) await this.#skip(tick, this.#start(tick, request, nowMs), skip);
    else await this.#attemptUnlessBlocking(tick, request, nowMs);
    return true;
  }

  /** Makes an attempt, unless the earlier ones blocked their workers (see `blocking.ts`). */
  async #attemptUnlessBlocking(
    tick: Unfinished,
    request: JobRequest | undefined,
    nowMs: number,
  ): Promise<void> {
    const [host, plan] = [this.#host, this.#plan];
    const notes = await blocking.readNotes({ host, plan }, tick, this.#leadership.signal);
    const maxCrashes = notes.length > 0 ? blocking.BLOCKED_ATTEMPTS_MAX : plan.maxCrashes;
    if (tick.crashes < maxCrashes || notes.length < 2)
      return this.#attemptWhenFree({ ...tick, attempt: tick.attempt + 1 }, request, maxCrashes);
    const [name, error] = [this.#store.timeline.text(tick.scheduledAtMs), blocking.BLOCKED_TEXT];
    const untilMs = (this.#store.record.last?.endedAtMs ?? 0) + blocking.WAIT_MS;
    if (nowMs < untilMs && notes.filter((note) => note === 'returned').length < 2) {
      plan.notify('warn', 'job_blocked', `${name} waits for its earlier attempts: ${error}`);
      this.#freeSlot?.();
      return this.#clock.sleep(untilMs, this.#wake.signal);
    }
    const run = { type: 'run', ...this.#start(tick, request, nowMs), endedAtMs: nowMs } as const;
    await this.#store.save(this.#finished(tick, 'failed'), [{ ...run, result: 'failed', error }]);
    plan.notify('warn', 'job_crashed', `${name} has failed: ${error}`);
  }

  #skipOf(tick: Unfinished, requests = this.#requests): StoredRequest | undefined {
    return skipOf(tick, requests, this.#store.timeline);
  }

  /** The change to the record that moves the schedule or request past this tick. */
  #finished(tick: Unfinished, total?: 'completed' | 'failed'): Change {
    return finished(this.#store.record, tick, this.#requests, total);
  }

  /** The time until an unfinished tick may have its next attempt. */
  #waitMs(tick: Unfinished): number {
    const retry = this.#retries.get(tick.scheduledAtMs);
    if (retry === undefined || this.#skipOf(tick) !== undefined) return 0;
    return retry.atMs - this.#host.ports.clock.monotonicMs();
  }

  /** Sleeps until the next tick or retry is due. Returns false if there is none. */
  async #idle(wake: AbortSignal, nowMs: number): Promise<boolean> {
    const { record } = this.#store;
    const times = openTicks(record).map((tick) => nowMs + this.#waitMs(tick));
    if (record.attempt === 0 && typeof record.nextMs === 'number') times.push(record.nextMs);
    this.#freeSlot?.();
    if (times.length > 0) await this.#clock.sleep(Math.min(...times), wake);
    else {
      const { cron } = this.#plan.calendar;
      const ended = `the schedule '${cron}' has no future run, so it has ended`;
      const text = neverRanText(record) ?? ended;
      this.#plan.notify('warn', 'job_finished', text);
    }
    return times.length > 0;
  }

  /**
   * Skips failed ticks, and forgets requests that are finished or canceled. Returns false if there
   * was nothing to do.
   */
  async #tidyRequests(nowMs: number): Promise<boolean> {
    const { record } = this.#store;
    const requests = this.#requests;
    const open = openTicks(record);
    const isWanted = ({ request, scheduledAtMs }: Unfinished): boolean =>
      request === undefined ||
      requests.some((it) => it.id === request && ticksLeft(record, it)[0] === scheduledAtMs);
    for (const tickMs of this.#retries.keys())
      if (!open.some(({ scheduledAtMs }) => scheduledAtMs === tickMs)) this.#retries.delete(tickMs);
    const deleted = requests
      .filter((it) => it.action !== 'skip' && ticksLeft(record, it).length === 0)
      .map(({ key }) => key)
      .slice(0, BATCH_MAX);
    if (deleted.length > 0 || !open.every(isWanted)) {
      await this.#store.save({ record: withOpenTicks(open.filter(isWanted)), deleted });
      return true;
    }
    for (const skip of requests)
      if (skip.action === 'skip' && (await this.#tidySkip(skip, nowMs))) return true;
    return false;
  }

  /**
   * Marks the failed ticks of a skip request as skipped, or deletes the request if nothing is left
   * to skip. Returns false if the request has to wait and nothing was changed.
   */
  async #tidySkip(skip: StoredRequest, nowMs: number): Promise<boolean> {
    const store = this.#store;
    const { failedMs, isWaiting, whyIneffective } = skipState(skip, this.#requests, store);
    if (failedMs.length > 0) {
      const entries = failedMs
        .slice(0, BATCH_MAX)
        .map((tickMs) => skipped(this.#start(newTick(tickMs), undefined, nowMs), skip));
      await store.save({}, entries);
      for (const entry of entries) this.#onSkipped(entry);
      return true;
    }
    if (isWaiting) return false;
    const note = { type: 'skip-void', atMs: nowMs, worker: this.#leadership.candidate } as const;
    const notes: NewEntry[] =
      whyIneffective === undefined ? [] : [{ ...note, text: whyIneffective }];
    await store.save({ deleted: [skip.key] }, notes);
    if (whyIneffective !== undefined) this.#plan.notify('warn', 'job_skip_void', whyIneffective);
    return true;
  }

  /** Returns the tick to start now, if any. `again` means that the record has changed instead. */
  async #nextTick(nowMs: number): Promise<Unfinished | 'again' | undefined> {
    const { record } = this.#store;
    const requests = this.#requests;
    const mayRetry = (tick: Unfinished): boolean => this.#waitMs(tick) <= 0;
    const choice = chooseTick({ ...this.#fairness, record, requests, nowMs, mayRetry });
    if (choice.type === 'request') return this.#requested(choice.request, choice.tickMs);
    if (choice.type === 'schedule') return this.#scheduled(choice.tickMs, nowMs);
    return choice.type === 'retry' ? choice.tick : undefined;
  }

  /** The tick to run for a request, with its earlier attempts counted. */
  async #requested(request: StoredRequest, scheduledAtMs: number): Promise<Unfinished> {
    const host = this.#host;
    const { signal } = this.#leadership;
    const { history } = await retryTransient(host, () =>
      readHistory(host, this.#plan.name, { signal }),
    );
    const attempt = earlierAttempts(this.#store, history, request, scheduledAtMs);
    return { ...newTick(scheduledAtMs, attempt), request: request.id };
  }

  /** Records the due ticks that the `missed` policy skips, and returns the one to run. */
  async #scheduled(nextMs: number, nowMs: number): Promise<Unfinished | 'again'> {
    const { missed, lateMs } = this.#plan;
    const { timeline } = this.#store;
    const policy = { missed, lateMs: lateMs + this.#store.inheritedDelayMs(nextMs) };
    const due = dueTicks(this.#store, policy, nextMs, nowMs);
    const { tick = 'again', skipThroughMs: lastMs } = due;
    if (lastMs === undefined) return tick;
    const isLate = tick === 'again';
    const start = this.#start(newTick(lastMs), undefined, nowMs);
    const reason = isLate ? `more than ${lateMs} ms late` : 'a later tick was due';
    const skippedFromMs = lastMs === nextMs ? undefined : nextMs;
    const run = { type: 'run', ...start, result: 'skipped', endedAtMs: nowMs } as const;
    await this.#store.save({ record: { tick: iso(lastMs) } }, [{ ...run, reason, skippedFromMs }]);
    const ticks = [...new Set([nextMs, lastMs])].map((ms) => timeline.text(ms)).join(' to ');
    this.#plan.notify(isLate ? 'warn' : 'info', 'job_skipped', `skipped ${ticks}: ${reason}`);
    // Keep the chosen tick, because choosing again could skip a fast schedule forever.
    return tick;
  }

  /** Builds the part of a history entry that is known when an attempt starts. */
  #start(tick: Unfinished, request: JobRequest | undefined, startedAtMs: number): RunStart {
    const { scheduledAtMs, attempt } = tick;
    const { candidate: worker, holder, token } = this.#leadership;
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

  async #skip(tick: Unfinished, start: RunStart, skip: Origin): Promise<void> {
    await this.#store.save(this.#finished(tick), [skipped(start, skip)]);
    this.#onSkipped(tick);
  }

  #onSkipped({ scheduledAtMs }: Pick<Unfinished, 'scheduledAtMs'>): void {
    const tick = this.#store.timeline.text(scheduledAtMs);
    this.#plan.notify('info', 'job_skipped', `an operator skipped ${tick}`);
  }

  /**
   * Makes an attempt. After a crash, it may first wait for other jobs (see `isolation.ts`). A
   * change of the requests ends that wait.
   */
  async #attemptWhenFree(
    tick: Unfinished,
    request: JobRequest | undefined,
    maxCrashes: number,
  ): Promise<void> {
    const attempt = isolationOf(
      { name: this.#plan.name, maxCrashes },
      tick,
      this.#store.record.last,
    );
    if (attempt === undefined || this.#retries.has(tick.scheduledAtMs))
      return this.#attempt(tick, request);
    this.#freeSlot?.();
    const { timers, random } = this.#host.ports;
    await pause(timers, random() * ORDER_JITTER_MS, [this.#leadership.signal]);
    const isolation = Isolation.of(this.#host);
    const blocker = isolation.blockerOf(attempt);
    if (blocker !== undefined) {
      const text = `waits for job '${blocker}', because one of them may be crashing the worker`;
      this.#plan.notify('warn', 'job_isolated', text);
    }
    using entered = await withEitherSignal(this.#wake.signal, this.#leadership.signal, (signal) =>
      isolation.enter(attempt, timers, signal),
    );
    if (entered !== undefined) await this.#attempt(tick, request);
  }

  /** Records the attempt before it starts, so that the next leader can detect an interruption. */
  async #attempt(tick: Unfinished, request: JobRequest | undefined): Promise<void> {
    const { clock } = this.#host.ports;
    const store = this.#store;
    const { attempt } = tick;
    const running = this.#start(tick, request, Math.floor(await this.#clock.now()));
    const startMs = clock.monotonicMs();
    const leader = { host: this.#host, plan: this.#plan };
    const mayBlock = this.#plan.limitsBlocking && tick.crashes > 0;
    using _connected = mayBlock ? await blocking.showConnection(leader, running) : undefined;
    const repeating = repeatingText(store.record, tick);
    if (repeating !== undefined) this.#plan.notify('warn', 'job_repeating', repeating);
    this.#leadership.signal.throwIfAborted();
    using outage = new OutageWatch(this.#host, this.#leadership);
    this.#fairness = { ...this.#fairness, prefersRequest: request === undefined };
    const duplicateAttempts = store.record.duplicateAttempts + Number(attempt > 1);
    await store.save({
      record: { ...withRetryPending(store.record, tick), duplicateAttempts, running },
    });
    if (attempt > 1) this.#host.metrics.duplicateJobAttempts += 1;
    this.#freeSlot?.();
    const end = await this.#run(tick, running);
    if (isInvoluntary(this.#leadership.loss?.reason) && (mayBlock || outage.wasBlocked))
      void blocking.noteLateEnd(leader, running, end, outage.wasBlocked);
    if (end.type === 'stopped' && end.abandoned !== undefined) {
      await this.#abandon(end.tick.idempotencyKey, end.abandoned);
      throw end.error;
    }
    const endedAtMs = running.startedAtMs + Math.round(clock.monotonicMs() - startMs);
    const isReported = ['failed', 'timed-out', 'busy'].includes(end.type);
    // The job may have been fenced by a newer leader that this worker does not know of yet. Then
    // the write of the result is refused, and the error is no failure of the job.
    const mayBeDeposed = hasCode(end.error, 'FENCED');
    if (isReported && !mayBeDeposed) this.#plan.onError(end.error, end.tick);
    const stop = outage.explains(end.error) ? 'outage' : this.#leadership.loss?.reason;
    const frame = end.type === 'failed' ? ownFrameOf(end.error) : undefined;
    const run = { type: 'run', ...running, result: RESULTS[end.type], endedAtMs, frame } as const;
    try {
      await this.#record(tick, end, run, stop);
    } finally {
      if (end.abandoned !== undefined) await this.#abandon(end.tick.idempotencyKey, end.abandoned);
    }
    if (isReported && mayBeDeposed) this.#plan.onError(end.error, end.tick);
    if (end.type === 'skipped') this.#onSkipped(tick);
    if (end.type === 'stopped') throw end.error;
  }

  /** Calls the job's function for one attempt, and returns how the attempt ended. */
  async #run(tick: Unfinished, running: RunStart): Promise<AttemptEnd> {
    const leadership = this.#leadership;
    let marking: Promise<void> | undefined;
    // Record a shutdown at once, so that a kill before the job ends does not count as a crash.
    const unlisten = whenAborted(leadership.signal, () => {
      if (!isRequested(leadership.loss?.reason)) return;
      const { isCrash } = this.#interruption(leadership.loss?.reason);
      if (isCrash) this.#host.holdings.explainCrash(this.#host.ports.log, this.#plan.name);
      const stopping = { running: { ...running, stopping: isCrash ? 'crashed' : true } } as const;
      // A program that closes its client while it exits has still crashed.
      marking = new Promise<void>((resolve) => this.#host.ports.timers.defer(resolve))
        .then(() => this.#store.save({ record: stopping }))
        .catch(() => undefined);
    });
    this.#running = tick;
    const ending = this.#attempts.run(running, this.#store.timeline.dateOf(tick.scheduledAtMs));
    if (this.#skipOf(tick, this.#watched) !== undefined) this.#attempts.skip();
    const end = await ending;
    this.#running = undefined;
    unlisten();
    await marking;
    return end;
  }

  /** Saves the result of an attempt, and sets the earliest time for a retry. */
  async #record(
    tick: Unfinished,
    end: AttemptEnd,
    run: Omit<JobRun, 'id'>,
    stop: EndingFacts['stop'],
  ): Promise<void> {
    const skip = this.#skipOf(tick, this.#watched);
    const isStopping = isRequested(this.#leadership.loss?.reason);
    const ended = { ...end, ...this.#interruption(stop), isStopping, skip };
    const verdict = verdictOn(tick, ended, this.#plan);
    const { details } = verdict;
    const count = (this.#retries.get(tick.scheduledAtMs)?.count ?? 0) + 1;
    const change = this.#changeAfter(tick, verdict, run.endedAtMs);
    await this.#store.save(change, [{ ...run, ...details }]);
    if (details.result === 'failed')
      this.#plan.notify('warn', 'job_crashed', `${end.tick.idempotencyKey}: ${details.error}`);
    const atMs = this.#host.ports.clock.monotonicMs() + retryDelayMs(count - 1);
    this.#retries.set(tick.scheduledAtMs, { count, atMs });
    if (tick.request === undefined) return;
    this.#fairness = {
      ...this.#fairness,
      failedRequestId: verdict.type === 'open' ? tick.request : 0,
    };
  }

  /** Decides how an unfinished attempt counts if it was stopped for the reason `stop`. */
  #interruption(stop: EndingFacts['stop']): Ending {
    return howWorkEnds({ kind: 'job', body: 'unfinished', stop, exit: this.#host.holdings.exit });
  }

  /** The change to the record that follows from the verdict on an attempt. */
  #changeAfter(tick: Unfinished, verdict: Verdict, endedAtMs: number | undefined): Change {
    if (verdict.type === 'open')
      return { record: withRetryPending(this.#store.record, verdict.tick) };
    if (verdict.type === 'skipped') return this.#finished(tick);
    const change = this.#finished(tick, verdict.type);
    if (verdict.type === 'failed') return change;
    let { clearedMs } = this.#store.record;
    if (this.#plan.clearOnSuccess) clearedMs = Math.max(clearedMs ?? 0, tick.scheduledAtMs);
    return { ...change, record: { ...change.record, succeededAtMs: endedAtMs, clearedMs } };
  }

  /** Gives up the token that a job still uses, so that fenced stores can refuse its writes. */
  async #abandon(idempotencyKey: string, working: Promise<unknown>): Promise<void> {
    const text = `${idempotencyKey} ignores its signal and is still running; this worker resigns`;
    this.#plan.notify('warn', 'job_run_abandoned', text);
    if (this.#leadership.held) await this.#leadership.resign().catch(() => undefined);
    // `onStuck: 'exit'` ends the process only if the leadership's callback is still running.
    if (this.#plan.run.onStuck === 'exit') await working;
  }
}

function skipped(start: RunStart, { user, reason }: Origin): Omit<JobRun, 'id'> {
  return { type: 'run', ...start, user, reason, result: 'skipped', endedAtMs: start.startedAtMs };
}

/** Implements `client.schedule()`: campaigns for the job, and runs its ticks while leading. */
export async function schedule(
  host: RecipeHost,
  name: string,
  options: ScheduleOptions,
  job: Job,
): Promise<void> {
  const plan = makePlan(host, name, options, job);
  using reporter = new JobReporter(host, plan);
  await host.client.election(name).run(plan.run, (leadership) => {
    reporter.onElected();
    leadership.on('lost', (loss) => reporter.onLost(loss));
    const leader = new JobLeader(host, plan, leadership);
    const atExit = { causesExit: () => leader.isInAttempt(), stop: () => leader.noteExit() };
    return leader.lead().finally(host.holdings.add(atExit));
  });
}
