import { iso, type RunStart } from '@raftd/jobs';
import { isUnanswered } from '../../base/error-classes.js';
import { howWorkEnds, isRequested, thrown } from '../../base/endings.js';
import { RaftdError } from '../../base/errors.js';
import { noteChecksOf, runningAttempt } from '../../base/running-attempt.js';
import type { Leadership } from '../../elections/leadership.js';
import { viewIn } from '../../keys/grant-view.js';
import { raiseFirst } from '../../elections/raise-first.js';
import { type TracedOperation, tracedOutcome } from '../../telemetry/tracing.js';
import { whenAborted } from '../../time/waiting.js';
import { reportError } from '../../warnings/unhandled-errors.js';
import { RunningBody, STUCK_AFTER_MS } from '../../work/running-body.js';
import { AttemptWatch } from './attempt-watch.js';
import type { LeaderContext } from './leader-context.js';
import type { Tick } from './options.js';

/**
 * A job that keeps running after its leadership is lost is abandoned this long before
 * `stuckAfterMs` has passed. After `stuckAfterMs`, `election.run()` would fail and end the worker.
 */
const ABANDON_EARLIER_MS = 50;

/** The members of a leadership from which a job can learn that it must stop. */
const CHECKS: readonly PropertyKey[] = [
  ...(['signal', 'held', 'state', 'loss', 'remainingMs'] as const),
  ...(['assertHeld', 'untilHeld', 'resume', 'on', 'onChange'] as const),
] satisfies (keyof Leadership)[];

export interface AttemptEnd {
  /**
   * `stopped`: the leadership is ending or in doubt. `busy`: a fencing guard is blocked by an older
   * leader, or a call has failed during an outage. Neither is a failure of the job.
   */
  readonly type: 'succeeded' | 'failed' | 'timed-out' | 'skipped' | 'stopped' | 'busy';
  readonly error?: unknown;
  readonly tick: Tick;
  /** Whether the job has returned, without having found `signal.aborted` set. */
  readonly hasReturned?: boolean;
  /** Set if the job ignored its signal and is still running. Resolves with the job's own end. */
  readonly abandoned?: Promise<AttemptEnd>;
}

/** Its closures must not refer to the job, which the ended leadership would keep in memory. */
function watched(original: Leadership, latest: { readonly watch?: AttemptWatch }): Leadership {
  const forJob = new Proxy(original, {
    get: (leadership, member) => {
      if (CHECKS.includes(member)) latest.watch?.noteCheck();
      const value: unknown = Reflect.get(leadership, member);
      const isMethod = typeof value === 'function' && member !== 'constructor';
      return isMethod ? (value.bind(leadership) as unknown) : value;
    },
  });
  viewIn(original).forJob = forJob;
  viewIn(original).onWrite = (writing) => latest.watch?.onWrite(writing) ?? writing;
  return forJob;
}

/** Calls the job of one leadership, one attempt at a time, and limits how long it runs. */
export class Attempts {
  readonly #context: LeaderContext;
  /** The latest attempt's controller. It aborts with the leadership, even after the job returns. */
  #controller: AbortController | undefined;
  readonly #latest: { watch?: AttemptWatch } = {};
  /** The leadership as the job sees it. The worker's own checks must not count as the job's. */
  readonly #forJob: Leadership;
  /** Ends the running attempt early, as timed out or skipped. */
  #cutShort: ((type: 'timed-out' | 'skipped', error: Error) => void) | undefined;

  constructor(context: LeaderContext) {
    this.#context = context;
    const { signal } = context.leadership;
    whenAborted(signal, () => this.#controller?.abort(signal.reason));
    if (context.plan.run.signal !== undefined) noteChecksOf(context.plan.run.signal);
    this.#forJob = watched(context.leadership, this.#latest);
  }

  /** Tells the running job, if there is one, to stop because an operator skipped its tick. */
  skip(): void {
    this.#cutShort?.('skipped', new DOMException('an operator skipped the tick', 'AbortError'));
  }

  /** Runs one attempt, and returns how it ended. Never rejects. */
  run(start: RunStart, date: string): Promise<AttemptEnd> {
    const { election, token } = this.#context.leadership;
    const { attempt, scheduledAtMs } = start;
    const idempotencyKey = `${this.#context.host.prefix}${election}@${iso(scheduledAtMs)}`;
    const describe = (): TracedOperation => ({
      operation: 'attempt',
      election,
      token,
      idempotencyKey,
      attempt,
    });
    const check = ({ type, error }: AttemptEnd): void => {
      if (type !== 'succeeded') throw error;
    };
    return tracedOutcome('job', describe, () => this.#run(start, date, idempotencyKey), check);
  }

  async #run(start: RunStart, date: string, idempotencyKey: string): Promise<AttemptEnd> {
    const { scheduledAtMs, attempt, cause } = start;
    const { host, plan, leadership, deployment } = this.#context;
    const { timers } = host.ports;
    const { runTimeoutMs } = plan;
    const { stuckAfterMs = STUCK_AFTER_MS, onStuck } = plan.run;
    const controller = new AbortController();
    this.#controller = controller;
    if (leadership.signal.aborted) controller.abort(leadership.signal.reason);
    const { signal } = controller;
    const watch = new AttemptWatch(() => signal.reason !== undefined || deployment.isSignalled);
    this.#latest.watch = watch;
    const facts = { scheduledAt: new Date(scheduledAtMs), date, cause, idempotencyKey, attempt };
    const tick: Tick = {
      ...facts,
      token: leadership.token,
      leadership: this.#forJob,
      // Nothing shows who has used a signal, so any job that has taken it may end early.
      get signal() {
        watch.noteCheck();
        return signal;
      },
    };
    const toJSON = (): object => ({ ...facts, token: String(leadership.token) });
    Object.defineProperty(tick, 'toJSON', { value: toJSON });
    deployment.beginAttempt();
    const running = new RunningBody<AttemptEnd>(timers);
    let cut: AttemptEnd | undefined;
    this.#cutShort = (type, error) => {
      if (cut !== undefined || !leadership.held) return;
      cut = { type, error, tick };
      running.limit(stuckAfterMs);
      controller.abort(error);
    };
    running.defer(() => (this.#cutShort = undefined));
    const limit = (): void => {
      if (runTimeoutMs === undefined) return;
      const message = `the run took longer than ${runTimeoutMs} ms`;
      const timeOut = (): void => this.#cutShort?.('timed-out', new RaftdError('TIMEOUT', message));
      running.defer(timers.after(runTimeoutMs, timeOut, { ref: false }));
    };
    const working = this.#call(tick, watch, limit);
    // Abandon a stuck job before `election.run()` fails as stuck, which would end the worker.
    const onLost = (): void => {
      if (isRequested(leadership.loss?.reason) || onStuck === 'exit') return;
      running.limit(Math.max(0, stuckAfterMs - ABANDON_EARLIER_MS));
    };
    running.defer(whenAborted(leadership.signal, onLost));
    if ((await running.follow(working)) === 'stuck')
      return { ...(cut ?? { type: 'stopped', error: leadership.loss, tick }), abandoned: working };
    const end = cut ?? (await working);
    const failure = end.type === 'failed' ? end : end.type === 'succeeded' && watch.failure;
    if (!failure) return end;
    const what = failure === end ? 'threw' : 'caught an error';
    const isDeployed = await deployment.explains(plan.name, what, failure.error, leadership.signal);
    return isDeployed ? { type: 'stopped', error: leadership.loss, tick } : end;
  }

  /** Runs the job once the leadership is held, and returns how the attempt ended. */
  async #call(tick: Tick, watch: AttemptWatch, onStart: () => void): Promise<AttemptEnd> {
    const { host, plan, leadership } = this.#context;
    const { signal } = tick;
    const reportAll = (errors: unknown[]): void => {
      const what = `a write that job '${plan.name}' did not await failed`;
      for (const error of errors) reportError(host.ports, what, error);
    };
    let sawAbort = false;
    const get = (): boolean => (sawAbort = true);
    whenAborted(signal, () => Object.defineProperty(signal, 'aborted', { get }));
    try {
      await leadership.untilHeld();
      signal.throwIfAborted();
      onStart();
      const raising = raiseFirst(leadership);
      if (raising !== undefined) {
        await raising.then(() => leadership.untilHeld());
        signal.throwIfAborted();
      }
      watch.wasChecked = false;
      await runningAttempt.run(watch, () => plan.job(tick));
      const unhandled = await watch.end(host.ports.timers);
      reportAll(unhandled.slice(1));
      if (unhandled.length > 0) throw unhandled[0];
      const hasReturned = !sawAbort;
      const mayBeUnfinished = watch.wasChecked || watch.failure !== undefined;
      if (!mayBeUnfinished || !signal.aborted) return { type: 'succeeded', tick, hasReturned };
      return { ...this.#endAfter(signal.reason, tick), hasReturned };
    } catch (error) {
      // The attempt has failed, so a write that hangs must not delay it.
      void watch.end(host.ports.timers).then(reportAll);
      return this.#endAfter(error, tick);
    }
  }

  /** How an attempt ends whose job has thrown. */
  #endAfter(error: unknown, tick: Tick): AttemptEnd {
    const { host, plan, leadership } = this.#context;
    const { loss } = leadership;
    const { aborted, reason } = tick.signal;
    // With a long TTL, an outage can fail the job's calls before it ends the leadership.
    const body = thrown(error, reason, (it) => !host.hasLeader() && isUnanswered(it));
    const stop = loss?.reason ?? (aborted ? 'aborted' : undefined);
    const { next } = howWorkEnds({ kind: 'job', body, stop });
    const what = `job '${plan.name}' failed after its signal had aborted`;
    if (next === 'warn') reportError(host.ports, what, error);
    const type = next === 'fail' ? 'failed' : next === 'report' ? 'busy' : 'stopped';
    return { type, error: loss ?? error, tick };
  }
}
