import { campaign, type GrantOptions } from './campaign.js';
import type { LeaseContext } from '../contexts.js';
import type { Grant } from './grant.js';
import { whenAborted } from '../when-aborted.js';

/**
 * Campaigns and returns the leadership or lock (a `Grant`), which the caller must release. If
 * `options.signal` aborts after the win, the grant's own signal aborts and renewals stop, but the
 * grant is not released.
 */
export function win(core: LeaseContext, election: string, options: GrantOptions): Promise<Grant> {
  return core.untilClosed(won(core, election, options));
}

async function won(core: LeaseContext, election: string, options: GrantOptions): Promise<Grant> {
  const grant = await campaign(core, election, options);
  const { signal } = options;
  if (core.closing.aborted) {
    grant.stop('closed', { renew: false });
    core.background(grant.resign());
    throw core.ended(false);
  }
  if (signal?.aborted) {
    grant.stop('aborted', { renew: false, cause: signal.reason });
    core.background(grant.resign());
    throw signal.reason;
  }
  bind(core, grant, signal);
  return grant;
}

function bind(core: LeaseContext, grant: Grant, signal: AbortSignal | undefined): void {
  const onAbort = (): void => grant.stop('aborted', { renew: false, cause: signal?.reason });
  const unlisten = whenAborted(signal, onAbort);
  const untrack = core.track({ close: () => grant.lose('closed') });
  const unbind = (): void => {
    unlisten();
    untrack();
  };
  grant.whenEnded(unbind);
}
