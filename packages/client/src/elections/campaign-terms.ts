// What a campaign keeps while it waits. These are classes, for the reason in `sent-command.ts`.

import type { CampaignId, LeaseId } from '@raftd/protocol';
import type { LeaseContext } from '../core/contexts.js';
import { type Lease, TTL_DEFAULT_MS } from '../leases/lease.js';
import type { WaitingCampaign } from '../telemetry/metrics.js';
import { newCampaignId } from './campaign-id.js';
import type { Grant, SuspectPolicy } from './grant.js';
import { encodeMetadata, type Metadata } from './metadata.js';

type Given = Exclude<keyof CampaignTerms, 'election' | 'metadata' | 'sinceMs' | 'place'>;
type Options = { readonly [Name in Given]?: CampaignTerms[Name] | undefined } & {
  readonly metadata?: Metadata | undefined;
};

/** A campaign's options with their defaults. The caller may reuse its own object meanwhile. */
export class CampaignTerms implements WaitingCampaign {
  readonly election: string;
  readonly candidate: string;
  readonly metadata: Uint8Array;
  readonly ttlMs: number;
  readonly graceMs: number | undefined;
  readonly onLease: Lease | undefined;
  readonly shared: boolean;
  readonly priority: number;
  readonly permits: number | undefined;
  readonly reclaims: Grant | undefined;
  readonly onSuspect: SuspectPolicy;
  readonly calmMs: number;
  readonly onQueued: ((position: number) => void) | undefined;
  readonly sinceMs: number;
  place: WaitingCampaign['place'] = undefined;

  constructor(core: LeaseContext, election: string, options: Options) {
    const { onLease, ttlMs = onLease?.ttlMs ?? TTL_DEFAULT_MS } = options;
    const { candidate = core.options.label, onSuspect = 'pause' } = options;
    const { shared = false, priority = 0, calmMs = 0 } = options;
    this.election = election;
    this.candidate = candidate;
    this.metadata = encodeMetadata(options.metadata);
    this.ttlMs = ttlMs;
    this.graceMs = options.graceMs;
    this.onLease = onLease;
    this.shared = shared;
    this.priority = priority;
    this.permits = options.permits;
    this.reclaims = options.reclaims;
    this.onSuspect = onSuspect;
    this.calmMs = calmMs;
    this.onQueued = options.onQueued;
    this.sinceMs = core.ports.clock.monotonicMs();
  }
}

/** The command that creates a lease and campaigns on it. */
export class NewAcquire {
  readonly type = 'acquire';
  readonly election: string;
  readonly lease: LeaseId;
  readonly campaignId: CampaignId;
  readonly ttlMs: number;
  readonly graceMs: number | undefined;
  readonly candidate: string;
  readonly metadata: Uint8Array;
  readonly shared: boolean;
  readonly priority: number;
  readonly permits: number | undefined;

  constructor({ ports }: LeaseContext, terms: CampaignTerms) {
    this.election = terms.election;
    this.lease = ports.randomId() as LeaseId;
    this.campaignId = newCampaignId(ports);
    this.ttlMs = terms.ttlMs;
    this.graceMs = terms.graceMs;
    this.candidate = terms.candidate;
    this.metadata = terms.metadata;
    this.shared = terms.shared;
    this.priority = terms.priority;
    this.permits = terms.permits;
  }
}
