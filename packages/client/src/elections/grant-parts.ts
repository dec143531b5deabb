// What lives as long as a grant. These are classes, for the reason in `calls/sent-command.ts`.

import type { CampaignId, FencingToken, LiveGrant } from '@raftd/protocol';
import type { Ending } from '../base/endings.js';
import type { LossReason } from '../base/errors.js';
import type { LeaseContext } from '../core/contexts.js';
import type { HeldLease, LeaseListener } from '../leases/held-lease.js';
import { revoke } from '../leases/lease-commands.js';
import { EXITING } from '../process/holdings.js';

/** The part of `Grant` that these classes use. */
interface Grant {
  readonly lease: HeldLease;
  onGrants(grants: readonly LiveGrant[], attempt: number): void;
  refresh(): void;
  lose(reason: LossReason, cause: unknown): void;
  stop(reason: LossReason, options: { readonly renew: boolean; readonly cause: unknown }): void;
  releaseInBackground(): void;
}

export class GrantFacts {
  readonly election: string;
  readonly candidate: string;
  readonly campaignId: CampaignId;
  /** The fencing token that the cluster issued. */
  readonly token: FencingToken;
  readonly metadata: Uint8Array;
  readonly shared: boolean;

  constructor(
    terms: Omit<GrantFacts, 'campaignId' | 'token'>,
    campaignId: CampaignId,
    token: FencingToken,
  ) {
    this.election = terms.election;
    this.candidate = terms.candidate;
    this.campaignId = campaignId;
    this.token = token;
    this.metadata = terms.metadata;
    this.shared = terms.shared;
  }
}

/** Tells a grant what happens to its lease. */
export class GrantListener implements LeaseListener {
  readonly #grant: Grant;

  constructor(grant: Grant) {
    this.#grant = grant;
  }

  onGrants(grants: readonly LiveGrant[], attempt: number): void {
    this.#grant.onGrants(grants, attempt);
  }

  onChange(): void {
    this.#grant.refresh();
  }

  onLost(reason: LossReason, cause: unknown): void {
    this.#grant.lose(reason, cause);
  }
}

/** Ends a grant when the process exits. */
export class GrantAtExit {
  readonly #core: LeaseContext;
  readonly #grant: Grant;
  readonly #how: (() => Ending['grant']) | undefined;

  constructor(core: LeaseContext, grant: Grant, how: (() => Ending['grant']) | undefined) {
    this.#core = core;
    this.#grant = grant;
    this.#how = how;
  }

  stop(): void {
    this.#grant.stop('resigned', { renew: true, cause: EXITING });
    // Mark the lease as lost, so that nothing on it is released, not even a group membership.
    if (this.#how?.() === 'expire') this.#grant.lease.whole.lose('resigned');
  }

  release(): void {
    const { lease } = this.#grant;
    if (!lease.check()) return;
    if (this.#how?.() !== 'revoke' || lease.whole !== lease) this.#grant.releaseInBackground();
    else this.#core.background(revoke(this.#core, lease));
  }
}
