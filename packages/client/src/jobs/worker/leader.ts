import {
  isDateSkipped,
  type JobRequest,
  neverRanText,
  unfinishedTicks,
  type StoredRequest,
  type Unfinished,
  whyPeriodIsTaken,
} from '@raftd/jobs';
import { retryDelayMs } from '../../calls/back-off.js';
import type { Leadership } from '../../elections/leadership.js';
import { asOwn } from '../../work/own.js';
import { pause, withEitherSignal } from '../../time/waiting.js';
import { ClusterClock } from '../timing/cluster-clock.js';
import { type RecipeHost, retryTransient } from '../../calls/recipe-host.js';
import { AttemptRecorder, type StartedAttempt } from './attempt-recorder.js';
import * as blocking from './blocked-attempts.js';
import { DeploymentWatch } from './deployment.js';
import { Isolation, isolationOf } from './crash-isolation.js';
import { leaveOut, passOver, runStart, type SkipOrigin } from './history-entries.js';
import type { LeaderContext } from './leader-context.js';
import {
  chooseTick,
  dueTicks,
  earlierAttempts,
  type Fairness,
  isSettled,
  newTick,
} from './next-tick.js';
import { type Job, makePlan, type ScheduleOptions } from './options.js';
import { readHistory } from '../operators/read.js';
import { JobReporter } from './not-running-warnings.js';
import { RequestTracker } from './request-tracker.js';
import { JobStore, RecordChanged } from './record-store.js';
import { takeOver } from './take-over.js';

/** Varies the order of interrupted ticks, so that a job that crashes does not always go first. */
const ORDER_JITTER_MS = 100;

/**
 * What follows a step: the next step, the end of the leader's work, or something that takes long,
 * such as a sleep or the job itself. Only a step needs a slot (see `start-slots.ts`).
 */
type AfterStep = 'continue' | 'end' | (() => Promise<void>);

/**
 * Runs a job's ticks, one at a time, during one leadership. The schedule and each request go
 * through their ticks in order. While one of them waits to retry a tick, the others continue.
 */
class JobLeader {
  readonly #context: LeaderContext;
  readonly #requests: RequestTracker;
  readonly #attempts: AttemptRecorder;
  /** What `chooseTick` needs to let the schedule and operators' requests take turns. */
  #fairness: Fairness = { prefersRequest: false, failedRequestId: 0 };
  /** By unfinished tick, its attempts in this leadership and the monotonic time of its next one. */
  readonly #retries = new Map<number, { readonly count: number; readonly atMs: number }>();

  constructor(parts: Omit<LeaderContext, 'clock' | 'store'>) {
    const { host, plan, leadership } = parts;
    const clock = new ClusterClock(host, leadership.signal);
    this.#context = { ...parts, clock, store: new JobStore(host, plan, leadership) };
    this.#requests = new RequestTracker(this.#context);
    this.#attempts = new AttemptRecorder(this.#context, this.#requests);
  }

  /** Resolves when the leadership ends or no tick is left. */
  lead(): Promise<void> {
    const attempts = this.#attempts;
    // Without the watch, requests are still read before each tick and once a minute.
    this.#requests.watch(() => attempts.stopIfSkipped()).catch(() => undefined);
    const atExit = { causesExit: () => attempts.isInAttempt(), stop: () => attempts.noteExit() };
    return this.#takeSteps().finally(this.#context.host.holdings.add(atExit));
  }

  async #takeSteps(): Promise<void> {
    const { host, leadership, clock } = this.#context;
    let knowsRecord = false;
    const step = async (): Promise<AfterStep> => {
      if (!leadership.held) return 'end';
      return knowsRecord ? this.#step() : this.#takeOver();
    };
    while (leadership.held) {
      // A node that does not answer makes reading the time slow, so do that without a slot.
      await clock.now();
      try {
        const freeSlot = await host.slots.take(leadership.signal);
        const after = await step().finally(freeSlot);
        if (after === 'end') return;
        if (after !== 'continue') await after();
        knowsRecord = true;
      } catch (error) {
        if (!(error instanceof RecordChanged)) throw error;
        knowsRecord = false;
      }
    }
  }

  async #takeOver(): Promise<AfterStep> {
    this.#retries.clear();
    await takeOver(this.#context, Math.floor(await this.#context.clock.now()));
    return 'continue';
  }

  /** Starts one attempt, skips ticks, or decides how long to wait. */
  async #step(): Promise<AfterStep> {
    const context = this.#context;
    const { clock, store } = context;
    const requests = this.#requests;
    await requests.refresh();
    const nowMs = Math.floor(await clock.now());
    const open = unfinishedTicks(store.record);
    for (const tickMs of this.#retries.keys())
      if (!open.some(({ scheduledAtMs }) => scheduledAtMs === tickMs)) this.#retries.delete(tickMs);
    if (await requests.tidy(nowMs)) return 'continue';
    const tick = await this.#nextTick(nowMs);
    if (tick === 'again') return 'continue';
    if (tick === undefined) return this.#idle(nowMs);
    const request = requests.all.find(({ id }) => id === tick.request);
    if (isSettled(store, tick.scheduledAtMs, request)) {
      await store.save(requests.movePast(tick));
      return 'continue';
    }
    const reason = this.#whyLeftOut(tick, request);
    if (reason === undefined) return this.#startUnlessBlocking(tick, request, nowMs);
    await leaveOut(
      context,
      runStart(context, tick, request, nowMs),
      reason,
      requests.movePast(tick),
    );
    return 'continue';
  }

  /** The operator's skip of this tick, or another reason why it must not run. */
  #whyLeftOut(tick: Unfinished, request?: JobRequest): SkipOrigin | string | undefined {
    const { store } = this.#context;
    const isGivenUp = request === undefined && isDateSkipped(store, tick.scheduledAtMs);
    return (
      this.#requests.skipOf(tick) ??
      (isGivenUp ? { reason: 'its date was skipped' } : undefined) ??
      (request?.force === true ? undefined : whyPeriodIsTaken(store, tick.scheduledAtMs))
    );
  }

  /** The time until an unfinished tick may have its next attempt. */
  #waitMs(tick: Unfinished): number {
    const retry = this.#retries.get(tick.scheduledAtMs);
    if (retry === undefined || this.#requests.skipOf(tick) !== undefined) return 0;
    return retry.atMs - this.#context.host.ports.clock.monotonicMs();
  }

  /** A sleep until the next tick or retry is due, or the end if there is none. */
  #idle(nowMs: number): AfterStep {
    const { plan, clock, store } = this.#context;
    const { record } = store;
    const times = unfinishedTicks(record).map((tick) => nowMs + this.#waitMs(tick));
    if (record.attempt === 0 && typeof record.nextMs === 'number') times.push(record.nextMs);
    if (times.length > 0) return () => clock.sleep(Math.min(...times), this.#requests.changed);
    const ended = `the schedule '${plan.calendar.cron}' has no future run, so it has ended`;
    plan.notify('warn', 'job_finished', neverRanText(record) ?? ended);
    return 'end';
  }

  /** Returns the tick to start now, if any. `again` means that the record has changed instead. */
  async #nextTick(nowMs: number): Promise<Unfinished | 'again' | undefined> {
    const { record } = this.#context.store;
    const requests = this.#requests.all;
    const mayRetry = (tick: Unfinished): boolean => this.#waitMs(tick) <= 0;
    const choice = chooseTick({ ...this.#fairness, record, requests, nowMs, mayRetry });
    if (choice.type === 'request') return this.#requested(choice.request, choice.tickMs);
    if (choice.type === 'schedule') return this.#scheduled(choice.tickMs, nowMs);
    return choice.type === 'retry' ? choice.tick : undefined;
  }

  /** The tick to run for a request, with its earlier attempts counted. */
  async #requested(request: StoredRequest, scheduledAtMs: number): Promise<Unfinished> {
    const { host, plan, leadership, store } = this.#context;
    const { signal } = leadership;
    const { history } = await retryTransient(host, () => readHistory(host, plan.name, { signal }));
    const attempt = earlierAttempts(store, history, request, scheduledAtMs);
    return { ...newTick(scheduledAtMs, attempt), request: request.id };
  }

  /** Records the due ticks that the `missed` policy skips, and returns the one to run. */
  async #scheduled(nextMs: number, nowMs: number): Promise<Unfinished | 'again'> {
    const { plan, store } = this.#context;
    const lateMs = plan.lateMs + store.inheritedDelayMs(nextMs);
    const isLeftOut = (tickMs: number): boolean => this.#whyLeftOut(newTick(tickMs)) !== undefined;
    const policy = { missed: plan.missed, lateMs, isLeftOut };
    const { tick = 'again', passed } = dueTicks(store, policy, nextMs, nowMs);
    if (passed !== undefined) await passOver(this.#context, nextMs, passed, nowMs);
    // Keep the chosen tick, because choosing again could skip a fast schedule forever.
    return tick;
  }

  /** Starts an attempt, unless earlier ones blocked their workers (see `blocked-attempts.ts`). */
  async #startUnlessBlocking(
    tick: Unfinished,
    request: JobRequest | undefined,
    nowMs: number,
  ): Promise<AfterStep> {
    const { plan, leadership, clock, store } = this.#context;
    const notes = await blocking.readNotes(this.#context, tick, leadership.signal);
    const { last, waitsAfter } = store.record;
    const facts = { notes, crashes: tick.crashes, lastEndedAtMs: last?.endedAtMs ?? 0, nowMs };
    const next = blocking.afterInterruptions(facts, plan);
    if (next.type === 'start')
      return this.#startWhenFree({ ...tick, attempt: tick.attempt + 1 }, request, next.maxCrashes);
    const [name, error] = [store.timeline.text(tick.scheduledAtMs), blocking.BLOCKED_TEXT];
    if (next.type === 'wait') {
      if (waitsAfter !== last?.id) await store.save({ record: { waitsAfter: last?.id } });
      plan.notify('warn', 'job_blocked', `${name} waits for its earlier attempts: ${error}`);
      return () => clock.sleep(next.untilMs, this.#requests.changed);
    }
    const run = {
      type: 'run',
      ...runStart(this.#context, tick, request, nowMs),
      endedAtMs: nowMs,
    } as const;
    await store.save(this.#requests.movePast(tick, 'failed'), [
      { ...run, result: 'failed', error },
    ]);
    plan.notify('warn', 'job_crashed', `${name} has failed: ${error}`);
    return 'continue';
  }

  /**
   * Starts an attempt. After a crash, it may first wait for other jobs (see `crash-isolation.ts`).
   * A change of the requests ends that wait.
   */
  async #startWhenFree(
    tick: Unfinished,
    request: JobRequest | undefined,
    maxCrashes: number,
  ): Promise<AfterStep> {
    const { host, plan, leadership, store } = this.#context;
    const attempt = isolationOf({ name: plan.name, maxCrashes }, tick, store.record.last);
    if (attempt === undefined || this.#retries.has(tick.scheduledAtMs)) {
      const started = await this.#start(tick, request);
      return () => this.#complete(started);
    }
    return async () => {
      const { timers, random } = host.ports;
      await pause(timers, random() * ORDER_JITTER_MS, [leadership.signal]);
      const isolation = Isolation.of(host);
      const blocker = isolation.blockerOf(attempt);
      if (blocker !== undefined) {
        const text = `waits for job '${blocker}', because one of them may be crashing the worker`;
        plan.notify('warn', 'job_isolated', text);
      }
      using entered = await withEitherSignal(this.#requests.changed, leadership.signal, (signal) =>
        isolation.enter(attempt, timers, signal),
      );
      if (entered !== undefined) await this.#complete(await this.#start(tick, request));
    };
  }

  #start(tick: Unfinished, request: JobRequest | undefined): Promise<StartedAttempt> {
    this.#fairness = { ...this.#fairness, prefersRequest: request === undefined };
    return this.#attempts.start(tick, request);
  }

  /** Completes an attempt, and sets the earliest time for a retry. */
  async #complete(started: StartedAttempt): Promise<void> {
    const { scheduledAtMs, request } = started.tick;
    const verdict = await this.#attempts.complete(started);
    const count = (this.#retries.get(scheduledAtMs)?.count ?? 0) + 1;
    const atMs = this.#context.host.ports.clock.monotonicMs() + retryDelayMs(count - 1);
    this.#retries.set(scheduledAtMs, { count, atMs });
    if (request === undefined) return;
    this.#fairness = { ...this.#fairness, failedRequestId: verdict.type === 'again' ? request : 0 };
  }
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
  using deployment = new DeploymentWatch(host.ports);
  const lead = (leadership: Leadership): Promise<void> => {
    reporter.onElected();
    leadership.on('lost', (loss) => reporter.onLost(loss));
    return new JobLeader({ host, plan, deployment, leadership }).lead();
  };
  await host.client.election(name).run(plan.run, asOwn(lead));
}
