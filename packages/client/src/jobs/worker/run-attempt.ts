import { iso, type RunStart } from '@raftd/jobs';
import { isUnanswered } from '../../base/error-classes.js';
import { howWorkEnds, isRequested, thrown } from '../../base/endings.js';
import { RaftdError } from '../../base/errors.js';
import { noteChecksOf, stopChecksOf } from '../../base/stop-checks.js';
import { raiseFirst } from '../../elections/raise-first.js';
import { type TracedOperation, tracedOutcome } from '../../telemetry/tracing.js';
import { whenAborted } from '../../time/waiting.js';
import { reportError } from '../../warnings/unhandled-errors.js';
import { RunningBody, STUCK_AFTER_MS } from '../../work/running-body.js';
import { JobWrites } from './job-writes.js';
import type { LeaderContext } from './leader-context.js';
import type { Tick } from './options.js';

/**
 * A job that keeps running after its leadership is lost is abandoned this long before
 * `stuckAfterMs` has passed. After `stuckAfterMs`, `election.run()` would fail and end the worker.
 */
const ABANDON_EARLIER_MS = 50;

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

/** Calls the job of one leadership, one attempt at a time, and limits how long it runs. */
export class Attempts {
  readonly #context: LeaderContext;
  /** The latest attempt's controller. It aborts with the leadership, even after the job returns. */
  #controller: AbortController | undefined;
  /** Ends the running attempt early, as timed out or skipped. */
  #cutShort: ((type: 'timed-out' | 'skipped', error: Error) => void) | undefined;

  constructor(context: LeaderContext) {
    this.#context = context;
    const { signal } = context.leadership;
    whenAborted(signal, () => this.#controller?.abort(signal.reason));
    if (context.plan.run.signal !== undefined) noteChecksOf(context.plan.run.signal);
  }

  /** Tells the running job, if there is one, to stop because an operator skipped its tick. */
  skip(): void {
    this.#cutShort?.('skipped', new DOMException('an operator skipped the tick', 'AbortError'));
  }

  /** Runs one attempt, and returns how it ended. Never rejects. */
  run(start: RunStart, date: string): Promise<AttemptEnd> {
    const { election, token } = this.#context.leadership;
    const { attempt, scheduledAtMs } = start;
    const idempotencyKey = `${election}@${iso(scheduledAtMs)}`;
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
    const tick: Tick = {
      scheduledAt: new Date(scheduledAtMs),
      date,
      cause,
      idempotencyKey,
      attempt,
      token: leadership.token,
      get leadership() {
        stopChecksOf(leadership).count += 1;
        return leadership;
      },
      get signal() {
        stopChecksOf(leadership).count += 1;
        return controller.signal;
      },
    };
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
    const working = this.#call(tick, limit);
    // Abandon a stuck job before `election.run()` fails as stuck, which would end the worker.
    const onLost = (): void => {
      if (isRequested(leadership.loss?.reason) || onStuck === 'exit') return;
      running.limit(Math.max(0, stuckAfterMs - ABANDON_EARLIER_MS));
    };
    running.defer(whenAborted(leadership.signal, onLost));
    if ((await running.follow(working)) === 'stuck')
      return { ...(cut ?? { type: 'stopped', error: leadership.loss, tick }), abandoned: working };
    const end = cut ?? (await working);
    if (end.type !== 'failed') return end;
    const isDeployed = await deployment.explains(plan.name, end.error, leadership.signal);
    return isDeployed ? { type: 'stopped', error: leadership.loss, tick } : end;
  }

  /** Runs the job once the leadership is held, and returns how the attempt ended. */
  async #call(tick: Tick, onStart: () => void): Promise<AttemptEnd> {
    const { host, plan, leadership } = this.#context;
    const { signal } = tick;
    const checks = stopChecksOf(leadership);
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
      checks.count = 0;
      using writes = new JobWrites(leadership, (error) =>
        reportError(host.ports, `a write that job '${plan.name}' did not await failed`, error),
      );
      await plan.job(tick);
      await writes.awaitForgotten();
      const hasReturned = !sawAbort;
      // Nothing shows who has used a signal, so any job that has taken it may have ended early.
      if (checks.count === 0 || !signal.aborted) return { type: 'succeeded', tick, hasReturned };
      return { ...this.#endAfter(signal.reason, tick), hasReturned };
    } catch (error) {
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
