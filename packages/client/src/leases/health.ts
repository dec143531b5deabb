import { timeoutOfAnswer } from '../calls/deadline-sweep.js';
import type { WaitLimit } from '../calls/wait-limit.js';
import type { CallContext } from '../core/contexts.js';
import { RaftdError } from '../base/errors.js';
import { timerDelayMs } from '../base/ports.js';
import { pause } from '../time/waiting.js';
import { reportLateError, warnLimited, warnOfError } from '../warnings/unhandled-errors.js';

/** The check fails if it returns false, throws or times out. `signal` aborts on a timeout. */
export type HealthCheck = (options: {
  readonly signal: AbortSignal;
}) => Promise<boolean | void> | boolean | void;

export interface HealthOptions {
  /**
   * Checks that this process can do its work. The check runs before the process gets a lease, and
   * then every quarter of the TTL. On the first failure, renewals stop and the signal of the lease
   * or leadership aborts. `election.run()` campaigns again once the check passes.
   */
  readonly health?: HealthCheck | undefined;
  /** Timeout of each health check. Default: a quarter of the TTL. */
  readonly healthTimeoutMs?: number | undefined;
}

/** A lease, leadership or lock that the client gives up if the health check fails. */
export interface HealthCheckTarget {
  readonly name: string;
  readonly ttlMs: number;
  /** Aborts when the lease, leadership or lock ends. */
  readonly signal: AbortSignal;
  /** Ends the lease, leadership or lock. `failure` is the error of the health check. */
  giveUp(failure: unknown): void;
}

interface HealthCheckRun {
  readonly check: HealthCheck;
  readonly timeoutMs: number;
  /** Cancels the check without reporting a failure. */
  readonly ended: AbortSignal;
}

/** Waits until the health check passes. */
export async function untilHealthy(
  core: CallContext,
  { health: check, healthTimeoutMs }: HealthOptions,
  ttlMs: number,
  stop: WaitLimit,
): Promise<void> {
  if (check === undefined) return;
  const ended = stop.signal;
  const timeoutMs = healthTimeoutMs ?? timerDelayMs(ttlMs / 4);
  for (;;) {
    const failure = await runHealthCheck(core, { check, timeoutMs, ended });
    ended.throwIfAborted();
    if (failure === undefined) return;
    core.ports.log.warn(
      { event: 'waiting_for_health', err: failure },
      'health check failed; waiting for it to pass before requesting a lease',
    );
    // A timeout of 0 means "do not wait". In that case, `onQueued` aborts the call.
    stop.onQueued();
    await pause(core.ports.timers, timerDelayMs(ttlMs / 4), [ended]);
    ended.throwIfAborted();
  }
}

/** Repeats the health check until it fails or the signal aborts. Never rejects. */
export async function keepHealthy(
  core: CallContext,
  { health: check, healthTimeoutMs }: HealthOptions,
  { name, ttlMs, signal: ended, giveUp }: HealthCheckTarget,
): Promise<void> {
  if (check === undefined) return;
  const timeoutMs = healthTimeoutMs ?? timerDelayMs(ttlMs / 4);
  while (!ended.aborted) {
    const failure = await runHealthCheck(core, { check, timeoutMs, ended });
    if (failure !== undefined) {
      core.ports.log.warn(
        { event: 'unhealthy', err: failure, name },
        'health check failed; giving up the lease',
      );
      return giveUp(failure);
    }
    await pause(core.ports.timers, timerDelayMs(ttlMs / 4), [ended]);
  }
}

/** Runs one check. Resolves with its error, or undefined if it passed. */
function runHealthCheck(
  core: CallContext,
  { check, timeoutMs, ended }: HealthCheckRun,
): Promise<unknown> {
  return new Promise((resolve) => {
    const controller = new AbortController();
    const finish = (failure: unknown): void => {
      cancel();
      ended.removeEventListener('abort', onEnded);
      resolve(failure);
    };
    const fail = (error: unknown): void => {
      warnOfError(core.ports.clock, 'the health check failed', error);
      finish(error);
    };
    const onEnded = (): void => {
      controller.abort(ended.reason);
      finish(undefined);
    };
    const onTimeout = (): void => {
      const late = new RaftdError('TIMEOUT', `the health check timed out after ${timeoutMs} ms`);
      controller.abort(late);
      fail(late);
    };
    const cancel = timeoutOfAnswer(core.ports, timeoutMs, onTimeout);
    ended.addEventListener('abort', onEnded, { once: true });
    const checking = async (): Promise<boolean | void> => check({ signal: controller.signal });
    checking().then(
      (healthy) => {
        if (healthy !== false || controller.signal.aborted) return finish(undefined);
        const message = 'the health check returned false, so this worker takes no work';
        warnLimited(core.ports.clock, 'RAFTD_UNHEALTHY', message);
        finish(new Error('health check returned false'));
      },
      (error: unknown) => {
        const { signal } = controller;
        if (signal.aborted) reportLateError(core.ports, 'the health check', error, signal);
        else fail(error ?? new Error('the health check failed'));
      },
    );
  });
}
