import {
  type Change,
  type JobRecord,
  type JobRequest,
  type JobRun,
  repeatingText,
  type RunResult,
  type RunStart,
  type Unfinished,
  withRetryPending,
} from '@raftd/jobs';
import { type EndingFacts, howWorkEnds, isInvoluntary, isRequested } from '../../base/endings.js';
import { ownFrameOf } from '../../base/error-text.js';
import { withoutSecrets } from '../../security/secrets.js';
import { hasCode } from '../../base/errors.js';
import { viewIn } from '../../keys/grant-view.js';
import type { KeptAttempt } from '../../keep-alive-thread/attempt-keep-alive.js';
import { whenAborted } from '../../time/waiting.js';
import { isInside } from '../../base/scopes.js';
import { type AttemptEnd, Attempts } from './run-attempt.js';
import * as blocking from './blocked-attempts.js';
import { notifySkipped, runStart } from './history-entries.js';
import type { LeaderContext } from './leader-context.js';
import { OutageWatch } from './outage.js';
import type { RequestTracker } from './request-tracker.js';
import { type Verdict, verdictOn } from './verdict.js';

const RESULTS: Readonly<Record<AttemptEnd['type'], RunResult>> = {
  succeeded: 'succeeded',
  failed: 'failed',
  'timed-out': 'timed-out',
  skipped: 'skipped',
  stopped: 'interrupted',
  busy: 'interrupted',
};

/** An attempt whose start is stored. It must be passed to `complete`, which frees its resources. */
export interface StartedAttempt {
  readonly tick: Unfinished;
  readonly running: RunStart;
  /** The start on the monotonic clock. */
  readonly startMs: number;
  /** Whether an earlier attempt may have blocked its worker (see `blocked-attempts.ts`). */
  readonly mayBlock: boolean;
  readonly connection: Disposable | undefined;
  readonly outage: OutageWatch;
  /** Set if the keep-alive thread renews the lease during a block. */
  readonly kept: KeptAttempt | undefined;
}

/** Stores the start and the result of each attempt of one leadership, and calls the job between. */
export class AttemptRecorder {
  readonly #context: LeaderContext;
  readonly #requests: RequestTracker;
  readonly #job: Attempts;
  /** The tick for which the job's function is being called. */
  #currentTick: Unfinished | undefined;

  constructor(context: LeaderContext, requests: RequestTracker) {
    this.#context = context;
    this.#requests = requests;
    this.#job = new Attempts(context);
    context.host.attempts?.lead(viewIn(context.leadership).lease);
  }

  /**
   * Prepares an attempt. The keep-alive thread keeps its lease from before its start is stored
   * until its result is, because another job of this process can block at any time in between.
   */
  async start(tick: Unfinished, request: JobRequest | undefined): Promise<StartedAttempt> {
    const { host, leadership } = this.#context;
    const kept = await host.attempts?.begin(leadership, viewIn(leadership).lease);
    try {
      return { ...(await this.#saveStart(tick, request)), kept };
    } catch (error) {
      kept?.[Symbol.dispose]();
      throw error;
    }
  }

  /** Stores the attempt before it starts, so that the next leader can detect an interruption. */
  async #saveStart(
    tick: Unfinished,
    request: JobRequest | undefined,
  ): Promise<Omit<StartedAttempt, 'kept'>> {
    const context = this.#context;
    const { host, plan, leadership, clock, store } = context;
    const running = runStart(context, tick, request, Math.floor(await clock.now()));
    const startMs = host.ports.clock.monotonicMs();
    const mayBlock = plan.limitsBlocking && tick.crashes > 0;
    const connection = mayBlock ? await blocking.showConnection(context, running) : undefined;
    let outage: OutageWatch | undefined;
    try {
      const repeating = repeatingText(store.record, tick);
      if (repeating !== undefined) plan.notify('warn', 'job_repeating', repeating);
      leadership.signal.throwIfAborted();
      outage = new OutageWatch(host, leadership);
      const duplicateAttempts = store.record.duplicateAttempts + Number(tick.attempt > 1);
      await store.save({
        record: { ...withRetryPending(store.record, tick), duplicateAttempts, running },
      });
    } catch (error) {
      outage?.[Symbol.dispose]();
      connection?.[Symbol.dispose]();
      throw error;
    }
    if (tick.attempt > 1) host.metrics.duplicateJobAttempts += 1;
    return { tick, running, startMs, mayBlock, connection, outage };
  }

  /** Calls the job and stores its result. Throws if the end of the leadership stopped the job. */
  async complete(started: StartedAttempt): Promise<Verdict> {
    const { host, plan, leadership } = this.#context;
    const { tick, running, startMs, mayBlock } = started;
    using _connection = started.connection;
    using outage = started.outage;
    using kept = started.kept;
    kept?.limit(host.ports.clock.monotonicMs() + (plan.runTimeoutMs ?? Number.POSITIVE_INFINITY));
    const called = await this.#callJob(tick, running);
    const end = outage.hasJustStalled() ? blocking.afterBlock(called, tick) : called;
    kept?.limit(Number.POSITIVE_INFINITY);
    if (isInvoluntary(leadership.loss?.reason) && (mayBlock || outage.wasBlocked))
      void blocking.noteLateEnd(this.#context, running, end, outage.wasBlocked);
    if (end.type === 'stopped' && end.abandoned !== undefined) {
      await this.#abandon(end.tick.idempotencyKey, end.abandoned);
      throw end.error;
    }
    const endedAtMs = running.startedAtMs + Math.round(host.ports.clock.monotonicMs() - startMs);
    const isReported = ['failed', 'timed-out', 'busy'].includes(end.type);
    // The job may have been fenced by a newer leader that this worker does not know of yet. Then
    // the write of the result is refused, and the error is no failure of the job.
    const mayBeDeposed = hasCode(end.error, 'FENCED');
    if (isReported && !mayBeDeposed) plan.onError(end.error, end.tick);
    const stop = outage.explains(end.error) ? 'outage' : leadership.loss?.reason;
    const ownFrame = end.type === 'failed' ? ownFrameOf(end.error) : undefined;
    const frame = ownFrame && withoutSecrets(ownFrame);
    const run = { type: 'run', ...running, result: RESULTS[end.type], endedAtMs, frame } as const;
    let verdict: Verdict;
    try {
      verdict = await this.#saveResult(tick, end, run, stop);
    } finally {
      if (end.abandoned !== undefined) await this.#abandon(end.tick.idempotencyKey, end.abandoned);
    }
    if (isReported && mayBeDeposed) plan.onError(end.error, end.tick);
    if (end.type === 'skipped') notifySkipped(this.#context, tick.scheduledAtMs);
    if (end.type === 'stopped') throw end.error;
    return verdict;
  }

  /** Tells the job to stop if an operator has skipped its tick. */
  stopIfSkipped(): void {
    if (this.#currentTick && this.#requests.watchedSkipOf(this.#currentTick)) this.#job.skip();
  }

  /** Whether the caller is part of this leader's attempt. */
  isInAttempt(): boolean {
    return this.#storedStart !== undefined && isInside(this.#context.leadership);
  }

  /** Notes in the job's record how the process ends, for the next leader to read. */
  noteExit(): void {
    const { deployment, store } = this.#context;
    const running = this.#storedStart;
    if (running === undefined || running.stopping === true) return;
    const stopping = this.#isCrash('aborted') ? 'crashed' : 'exited';
    const error = deployment.interruption;
    store.save({ record: { running: { ...running, stopping, error } } }).catch(() => undefined);
  }

  /** The record's entry for this leader's attempt. Undefined once the result is stored. */
  get #storedStart(): JobRecord['running'] {
    const { leadership, store } = this.#context;
    const { running } = store.record;
    return running?.token === String(leadership.token) ? running : undefined;
  }

  /** Calls the job's function for one attempt, and returns how the attempt ended. */
  async #callJob(tick: Unfinished, running: RunStart): Promise<AttemptEnd> {
    const { host, plan, deployment, leadership, store } = this.#context;
    let marking: Promise<void> | undefined;
    // Record a shutdown at once, so that a kill before the job ends does not count as a crash.
    const unlisten = whenAborted(leadership.signal, () => {
      if (!isRequested(leadership.loss?.reason)) return;
      const isCrash = this.#isCrash(leadership.loss?.reason);
      if (isCrash) host.holdings.explainCrash(host.ports.log, plan.name);
      const stopping = {
        stopping: isCrash ? 'crashed' : true,
        error: deployment.interruption,
      } as const;
      // A program that closes its client while it exits has still crashed.
      marking = new Promise<void>((resolve) => host.ports.timers.defer(resolve))
        .then(() => store.save({ record: { running: { ...running, ...stopping } } }))
        .catch(() => undefined);
    });
    this.#currentTick = tick;
    const ending = this.#job.run(running, store.timeline.dateOf(tick.scheduledAtMs));
    this.stopIfSkipped();
    const end = await ending;
    this.#currentTick = undefined;
    unlisten();
    await marking;
    return end;
  }

  async #saveResult(
    tick: Unfinished,
    end: AttemptEnd,
    run: Omit<JobRun, 'id'>,
    stop: EndingFacts['stop'],
  ): Promise<Verdict> {
    const { plan, deployment, leadership, store } = this.#context;
    const skip = this.#requests.watchedSkipOf(tick);
    const isCrash = this.#isCrash(stop);
    const isStopped = end.type === 'stopped' && isRequested(leadership.loss?.reason);
    const stopped = isCrash ? 'the worker shut down after an error' : 'the worker was stopped';
    const error = deployment.interruption ?? (isStopped ? stopped : end.error);
    const ended = { type: end.type, error, isCrash, skip };
    const verdict = verdictOn(tick, ended, plan);
    const { details } = verdict;
    const change = this.#changeAfter(tick, verdict, run.endedAtMs);
    await store.save(change, [{ ...run, ...details }]);
    if (details.result === 'failed')
      plan.notify('warn', 'job_crashed', `${end.tick.idempotencyKey}: ${details.error}`);
    return verdict;
  }

  /** Whether an unfinished attempt counts as a crash if it was stopped for the reason `stop`. */
  #isCrash(stop: EndingFacts['stop']): boolean {
    const { host, deployment } = this.#context;
    // The job itself may have caused the signal, and would then restart its worker forever.
    if (deployment.interruption !== undefined) return true;
    return howWorkEnds({ kind: 'job', body: 'unfinished', stop, exit: host.holdings.exit }).isCrash;
  }

  /** The change to the record that follows from the verdict on an attempt. */
  #changeAfter(tick: Unfinished, verdict: Verdict, endedAtMs: number | undefined): Change {
    const { plan, store } = this.#context;
    if (verdict.type === 'again') return { record: withRetryPending(store.record, verdict.tick) };
    if (verdict.type === 'skipped') return this.#requests.movePast(tick);
    const change = this.#requests.movePast(tick, verdict.type);
    if (verdict.type === 'failed') return change;
    let { clearedMs } = store.record;
    if (plan.clearOnSuccess) clearedMs = Math.max(clearedMs ?? 0, tick.scheduledAtMs);
    return { ...change, record: { ...change.record, succeededAtMs: endedAtMs, clearedMs } };
  }

  /** Gives up the token that a job still uses, so that fenced stores can refuse its writes. */
  async #abandon(idempotencyKey: string, working: Promise<unknown>): Promise<void> {
    const { plan, leadership } = this.#context;
    const text = `${idempotencyKey} ignores its signal and is still running; this worker resigns`;
    plan.notify('warn', 'job_run_abandoned', text);
    if (leadership.held) await leadership.resign().catch(() => undefined);
    // `onStuck: 'exit'` ends the process only if the leadership's callback is still running.
    if (plan.run.onStuck === 'exit') await working;
  }
}
