import { query } from '../calls/caller.js';
import type { LeaseContext } from '../core/contexts.js';
import type { LeadershipLostError } from '../base/errors.js';
import type { Grant } from './grant.js';

interface Successor {
  readonly token: bigint;
  readonly holder: string;
}

/** Tells a guard whether a token that its store does not know yet may be stored. */
export interface Standing {
  isLost(): boolean;
  /** Asks the cluster, and ends the grant if it is no longer held there. */
  successor(): Promise<Successor | undefined>;
}

/** Whether a leadership expired or was taken away, rather than given up. */
export function isInvoluntary(loss: LeadershipLostError | undefined): boolean {
  return loss !== undefined && !['aborted', 'closed', 'resigned'].includes(loss.reason);
}

export function standingOf(core: LeaseContext, grant: Grant): Standing {
  return {
    isLost: () => isInvoluntary(grant.loss),
    async successor() {
      const { election, token } = grant.facts;
      const asked = { type: 'election-show', election } as const;
      const options = grant.held ? { signal: grant.signal } : { keepsAlive: false };
      const shown = await query(core.requests, 'election-show', asked, options);
      const holders = shown.election?.holders ?? [];
      if (holders.some((it) => it.token === token)) return undefined;
      if (grant.held) grant.onFenced();
      const newer = holders.findLast((it) => it.token > token);
      return newer && { token: newer.token, holder: newer.holder };
    },
  };
}
