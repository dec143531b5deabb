import type { LeaseContext } from '../core/contexts.js';
import { invalidArgument } from '../base/errors.js';
import { type Cancel, timerDelayMs } from '../base/ports.js';
import type { Grant } from '../elections/grant.js';

/** What to do if a `run()` callback keeps running after its leadership or lock has ended. */
export type StuckPolicy = 'leave-to-expire' | 'exit';

export interface KillSwitchOptions {
  /**
   * What to do if the `run()` callback keeps running after the leadership or lock is lost.
   * `leave-to-expire` (default) lets the lease expire while the callback runs on. `exit` exits the
   * process with code 120 as soon as the lease may have expired. A blocked event loop delays the
   * exit, unless the client uses `keepAlive: 'worker'`.
   */
  readonly onStuck?: StuckPolicy | undefined;
  /**
   * With `onStuck: 'exit'`, delays the exit by this long past the earliest time at which the lease
   * can expire. Default: 0.
   */
  readonly exitAfterMs?: number | undefined;
}

/**
 * How many times per TTL the lease is checked. Polling is needed because a jump of the wall clock
 * can shorten the lease without any event.
 */
const CHECKS_PER_TTL = 20;

/** Throws INVALID_ARGUMENT if this client cannot enforce the policy. */
export function checkKillSwitch(core: LeaseContext, options: KillSwitchOptions): void {
  if (options.onStuck !== 'exit') return;
  if (core.ports.endProcess === undefined) {
    throw invalidArgument(
      'onStuck',
      'cannot be "exit", because this client cannot end the process',
    );
  }
  if (core.worker !== undefined && 'onLease' in options && options.onLease) {
    throw invalidArgument('onStuck', "cannot be 'exit' with both onLease and keepAlive: 'worker'");
  }
  if (core.worker?.canKill === false) {
    const remedy = 'start the program under an init process, such as docker run --init';
    throw invalidArgument('onStuck', `cannot be 'exit' as PID 1 on this runtime: ${remedy}`);
  }
}

/**
 * Ends the process if the work is still running after the lease may have expired, as `onStuck:
 * 'exit'` requires. Returns a function that cancels this.
 */
export function armKillSwitch(
  core: LeaseContext,
  grant: Grant,
  options: KillSwitchOptions,
): Cancel {
  const { onStuck, exitAfterMs = 0 } = options;
  const { endProcess, log, timers } = core.ports;
  if (onStuck !== 'exit' || endProcess === undefined) return () => undefined;
  const refresh = (): void => {
    const untilExitMs = grant.lease.untilPassedMs + exitAfterMs;
    if (untilExitMs > 0) {
      const delayMs = Math.min(untilExitMs, grant.lease.ttlMs / CHECKS_PER_TTL);
      cancel = timers.after(timerDelayMs(delayMs), refresh, { ref: true });
      return;
    }
    const { election, token } = grant.facts;
    log.error(
      { event: 'kill_switch', election, token: token.toString() },
      'the work is still running after its lease expired; exiting',
    );
    endProcess();
  };
  let cancel: Cancel = () => undefined;
  refresh();
  const unguard = core.keepAlive.guard(grant.lease, exitAfterMs);
  const unbind = grant.bind();
  return () => {
    cancel();
    unguard();
    unbind();
  };
}
