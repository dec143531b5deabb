import type {
  CampaignId,
  CampaignState,
  ClientCommand,
  LeaderRecord,
  LeaseId,
  Revision,
} from '@raftd/protocol';
import type { CallOptions, SubmitOptions } from '../calls/call.js';
import type { LeaseContext } from '../core/contexts.js';
import type { HeldLease } from '../leases/held-lease.js';
import { type CandidacyName, own } from '../leases/lease-commands.js';

export type CampaignCommand = Extract<ClientCommand, { readonly type: 'campaign' }>;

export interface CampaignStatus {
  readonly revision: Revision;
  readonly state:
    | Exclude<CampaignState, { readonly state: 'granted' }>
    | { readonly state: 'granted'; readonly leader: Pick<LeaderRecord, 'token' | 'ending'> };
}

/** A campaign's claim in the cluster, and the lease that it depends on. */
export interface Claimed {
  readonly claim: Claim;
  readonly lease: HeldLease;
}

/** A class, for the reason in `sent-command.ts`. */
class ClaimName implements CandidacyName {
  readonly election: string;
  readonly lease: LeaseId;
  readonly campaignId: CampaignId;

  constructor({ election, lease, campaignId }: CandidacyName) {
    this.election = election;
    this.lease = lease;
    this.campaignId = campaignId;
  }
}

/**
 * What one attempt to campaign has put in the cluster: a campaign, and usually a lease of its own.
 * Whether the attempt failed, or won and was then lost or resigned, `end()` is the only way to
 * remove them. Call it only after the work has stopped, because the next holder starts at once.
 */
export abstract class Claim {
  /** The election, lease id and campaign id that identify the campaign. */
  readonly name: CandidacyName;
  protected readonly core: LeaseContext;
  #isCleaningUp = false;

  constructor(core: LeaseContext, name: CandidacyName) {
    this.core = core;
    this.name = new ClaimName(name);
  }

  /** Resolves with undefined if the campaign started, but the cluster no longer has its reply. */
  abstract start(signal: AbortSignal): Promise<CampaignStatus | undefined>;

  /**
   * Ends the campaign, and resolves once the cluster confirms. Whatever is left, even after a
   * failure, is removed in the background. It is safe to call again. Leave out `options` if a
   * failure does not reach the user: the client then tries again when the cluster is back.
   */
  end(options?: CallOptions): Promise<unknown> {
    const ending = this.withdraw(own(this.core, options, options === undefined));
    if (this.#isCleaningUp) return ending;
    this.#isCleaningUp = true;
    this.core.background(this.cleanUp(ending));
    return ending;
  }

  /** Sends the command that ends the campaign. */
  protected abstract withdraw(options: SubmitOptions): Promise<unknown>;
  /** Removes whatever the withdrawal leaves in the cluster, whether it succeeds or fails. */
  protected abstract cleanUp(withdrawal: Promise<unknown>): Promise<unknown>;
}
