import { inspect } from 'node:util';
import type { Leadership } from '../../elections/leadership.js';
import { hasCode, RaftdError } from '../../errors.js';
import type { Cancel } from '../../ports.js';
import { whenAborted } from '../../waiting.js';
import type { RecipeHost } from '../host.js';
import type { Plan, Tick } from './plan.js';
import { iso, type RunStart } from './records.js';

const STUCK_AFTER_MS = 30_000;
const CAUSES_MAX = 5;

export interface AttemptEnd {
  /**
   * `stopped`: the leadership is ending or in doubt. `busy`: a fencing guard is blocked by an older
   * leader. Neither is a failure of the job.
   */
  readonly type: 'succeeded' | 'failed' | 'timed-out' | 'skipped' | 'stopped' | 'busy';
  readonly error?: unknown;
  readonly tick: Tick;
  /** Set if the job ignored its signal and is still running. Resolves when the job ends. */
  readonly abandoned?: Promise<unknown>;
}

/** Calls the job of one leadership, one attempt at a time, and limits how long it runs. */
export class Attempts {
  readonly #host: RecipeHost;
  readonly #plan: Plan;
  readonly #leadership: Leadership;
  /** Shared by all attempts until one is cut short, so that it also aborts after a job returned. */
  #controller = new AbortController();
  #cutShort: ((type: 'timed-out' | 'skipped', error: Error) => void) | undefined;

  constructor(host: RecipeHost, plan: Plan, leadership: Leadership) {
    this.#host = host;
    this.#plan = plan;
    this.#leadership = leadership;
    const { signal } = leadership;
    whenAborted(signal, () => this.#controller.abort(signal.reason));
  }

  /** Tells the running job, if there is one, to stop because an operator skipped its tick. */
  skip(): void {
    this.#cutShort?.('skipped', new DOMException('an operator skipped the tick', 'AbortError'));
  }

  /** Never rejects. */
  async run({ scheduledAtMs, attempt }: RunStart): Promise<AttemptEnd> {
    const leadership = this.#leadership;
    const { timers } = this.#host.ports;
    const {
      runTimeoutMs,
      run: { stuckAfterMs = STUCK_AFTER_MS },
    } = this.#plan;
    if (this.#controller.signal.aborted && leadership.held)
      this.#controller = new AbortController();
    const controller = this.#controller;
    const tick: Tick = {
      scheduledAt: new Date(scheduledAtMs),
      idempotencyKey: `${leadership.election}@${iso(scheduledAtMs)}`,
      attempt,
      token: leadership.token,
      leadership,
      signal: controller.signal,
    };
    const timeouts: Cancel[] = [];
    let cut: AttemptEnd | undefined;
    const end = await new Promise<AttemptEnd>((resolve) => {
      this.#cutShort = (type, error) => {
        if (cut !== undefined || !leadership.held) return;
        cut = { type, error, tick };
        const abandon = (): void => resolve({ type, error, tick, abandoned: working });
        timeouts.push(timers.after(stuckAfterMs, abandon, { ref: true }));
        controller.abort(error);
      };
      const limit = (): void => {
        if (runTimeoutMs === undefined) return;
        const message = `the run took longer than ${runTimeoutMs} ms`;
        const timeOut = (): void =>
          this.#cutShort?.('timed-out', new RaftdError('TIMEOUT', message));
        timeouts.push(timers.after(runTimeoutMs, timeOut, { ref: false }));
      };
      const working = this.#call(tick, limit).then((called) => resolve(cut ?? called));
    });
    this.#cutShort = undefined;
    for (const cancel of timeouts) cancel();
    return end;
  }

  async #call(tick: Tick, onStart: () => void): Promise<AttemptEnd> {
    try {
      await this.#leadership.untilHeld();
      tick.signal.throwIfAborted();
      onStart();
      await this.#plan.job(tick);
      return { type: 'succeeded', tick };
    } catch (error) {
      const { signal } = this.#leadership;
      if (signal.aborted) return { type: 'stopped', error: signal.reason, tick };
      // The job's `assertHeld()` calls throw LEADERSHIP_SUSPECT while lease renewals are
      // unacknowledged, as during a Raft failover.
      if (error instanceof RaftdError && error.code === 'LEADERSHIP_SUSPECT')
        return { type: 'stopped', error, tick };
      return { type: hasCode(error, 'FENCE_BUSY') ? 'busy' : 'failed', error, tick };
    }
  }
}

/** The messages of an error and its causes, and the exit code if the error is a command's. */
export function errorFields(error: unknown): { error: string; exitCode: number | undefined } {
  const texts: string[] = [];
  let link = error;
  for (; link instanceof Error && texts.length < CAUSES_MAX; link = link.cause)
    texts.push(typeof link.message === 'string' && link.message !== '' ? link.message : link.name);
  if (texts.length === 0) texts.push(typeof error === 'string' ? error : inspect(error));
  const exitCode = error instanceof Error && 'exitCode' in error ? error.exitCode : undefined;
  return {
    error: texts.filter((text, at) => texts[at - 1]?.includes(text) !== true).join(': '),
    exitCode: Number.isSafeInteger(exitCode) ? (exitCode as number) : undefined,
  };
}
