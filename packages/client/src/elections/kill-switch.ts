import type { ClientCore } from '../core.js';
import { invalidArgument } from '../errors.js';
import type { Grant } from './grant.js';
import { checkWait } from '../calls/patience.js';
import { type Cancel, timerDelayMs } from '../ports.js';

/** What becomes of a body that works on after its grant is over. */
export type StuckPolicy = 'leave-to-expire' | 'exit';

export interface KillSwitchOptions {
  /**
   * `leave-to-expire` (default): the body may outlive the lease; guards and `assertHeld()` refuse
   * it. `exit`: the process may not. It ends, with code 120, when the lease may be another's and
   * the body has not settled. A blocked event loop ends late, unless with `keepAlive: 'worker'`.
   */
  readonly onStuck?: StuckPolicy | undefined;
  /** With `exit`: how long the process may outlive the lease, ms; default 0. */
  readonly exitAfterMs?: number | undefined;
}

/** Looks within one TTL: a clock that leaps, as after a suspend, shortens a lease unannounced. */
const LOOKS = 20;

/** Throws INVALID_ARGUMENT before anybody campaigns for what could not be kept. */
export function checkKillSwitch(core: ClientCore, options: KillSwitchOptions): void {
  const { onStuck = 'leave-to-expire', exitAfterMs } = options;
  if (onStuck !== 'leave-to-expire' && onStuck !== 'exit') {
    throw invalidArgument('onStuck', `is neither leave-to-expire nor exit: ${String(onStuck)}`);
  }
  checkWait('exitAfterMs', exitAfterMs);
  if (onStuck === 'exit' && core.ports.endProcess === undefined) {
    throw invalidArgument('onStuck', 'cannot be exit: the ports of this client have no endProcess');
  }
  if (onStuck === 'exit' && core.keeper !== undefined && 'onLease' in options && options.onLease) {
    throw invalidArgument('onStuck', "cannot be exit on a shared lease with keepAlive: 'worker'");
  }
  if (onStuck === 'exit' && core.keeper?.canKill === false) {
    const remedy = 'start the program under an init process, such as docker run --init';
    throw invalidArgument('onStuck', `cannot be exit as PID 1 on this runtime: ${remedy}`);
  }
}

/** Armed while a body works; returns how to disarm it once that has settled (rule 18). */
export function armKillSwitch(core: ClientCore, grant: Grant, options: KillSwitchOptions): Cancel {
  const { onStuck, exitAfterMs = 0 } = options;
  const { endProcess, log, timers } = core.ports;
  if (onStuck !== 'exit' || endProcess === undefined) return () => undefined;
  const look = (): void => {
    const untilExitMs = grant.lease.untilPassedMs + exitAfterMs;
    if (untilExitMs > 0) {
      const delayMs = Math.min(untilExitMs, grant.lease.ttlMs / LOOKS);
      cancel = timers.after(timerDelayMs(delayMs), look, { ref: true });
      return;
    }
    const { election, token } = grant.facts;
    log.error({ election, token: token.toString() }, 'work outlives its lease: the process ends');
    endProcess();
  };
  let cancel: Cancel = () => undefined;
  look();
  const unguard = core.keepAlive.guard(grant.lease, exitAfterMs);
  const unbind = grant.bind();
  return () => {
    cancel();
    unguard();
    unbind();
  };
}
