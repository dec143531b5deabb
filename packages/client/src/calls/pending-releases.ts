import type { Timers } from '../base/ports.js';
import type { Router } from './router.js';

const CHECK_EVERY_MS = 500;

/**
 * The releases that got no answer in time, to be sent again when the cluster is back. Leases do not
 * expire during an outage, so the next holder would otherwise wait for the rest of the TTL.
 *
 * They are not calls while they wait, so they neither keep the process alive nor delay `close()`.
 */
export function pendingReleases(timers: Timers, router: Router): (send: () => void) => void {
  const pending: (() => void)[] = [];
  const check = (): void => {
    if (router.leader() !== undefined) for (const send of pending.splice(0)) send();
    else if (router.tryOnce()) timers.after(CHECK_EVERY_MS, check, { ref: false });
  };
  return (send) => {
    if (pending.push(send) === 1) timers.after(CHECK_EVERY_MS, check, { ref: false });
  };
}
