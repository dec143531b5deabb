import type {
  CampaignId,
  CampaignState,
  Changes,
  EndReason,
  FencingToken,
  LiveGrant,
  Revision,
} from '@raftd/protocol';
import { type BackOffOptions, backOffMs } from '../calls/back-off.js';
import { command, controlCommand, query } from '../calls/caller.js';
import type { LeaseContext } from '../contexts.js';
import { mayHaveHappened, RaftdError } from '../errors.js';
import { Grant, type SuspectPolicy } from './grant.js';
import type { HeldLease } from '../leases/held-lease.js';
import type { Cancel } from '../ports.js';
import { WatchStream } from '../watches/watch-stream.js';

export interface CandidacyFacts {
  readonly election: string;
  readonly candidate: string;
  readonly campaignId: CampaignId;
  readonly metadata: Uint8Array;
  readonly shared: boolean;
  readonly priority: number;
  readonly onSuspect: SuspectPolicy;
  readonly calmMs: number;
  /** A lost leadership or lock to try to regain. The work that ran under it has stopped. */
  readonly reclaims: Grant | undefined;
}

/** Backoff for reopening a failed watch. Renewal replies still report grants meanwhile. */
const WITHOUT_PUSHES: BackOffOptions = { floorMs: 10, baseMs: 25, capMs: 10_000 };

interface Standing {
  readonly revision: Revision;
  readonly state: CampaignState;
}

export interface CandidacyPorts {
  readonly lease: HeldLease;
  /** Called whenever the campaign is seen in the queue. The position may be unknown. */
  onQueued(position?: number): void;
}

/**
 * Tracks one campaign until it wins. The client learns of the win from the command's reply, a watch
 * event or a renewal reply.
 */
export class Candidacy {
  readonly #core: LeaseContext;
  readonly #facts: CandidacyFacts;
  readonly #lease: HeldLease;
  /** Cleared once the campaign is granted, to free the state that was needed only for waiting. */
  #onQueued: ((position?: number) => void) | undefined;
  #unlisten: Cancel | undefined;
  readonly #settle: (outcome: Grant | { readonly error: unknown }) => void;
  readonly outcome: Promise<Grant>;
  #stream: WatchStream | undefined;
  #opened = 0;
  /** Consecutive watch failures. */
  #failures = 0;
  #cancelPause: Cancel | undefined;
  #grant: Grant | undefined;
  #over = false;

  constructor(core: LeaseContext, facts: CandidacyFacts, { lease, onQueued }: CandidacyPorts) {
    this.#core = core;
    this.#facts = facts;
    this.#lease = lease;
    this.#onQueued = onQueued;
    let settle: (outcome: Grant | { readonly error: unknown }) => void = () => undefined;
    this.outcome = new Promise((resolve, reject) => {
      settle = (outcome) => {
        if (outcome instanceof Grant) resolve(outcome);
        else reject(outcome.error);
      };
    });
    this.#settle = settle;
    this.#unlisten = lease.listen({
      onGrants: (grants) => this.#onGrants(grants),
      onLost: (reason) => {
        if (this.#over) return;
        const message = `the lease of this campaign is lost: ${reason}`;
        this.fail(new RaftdError('LEASE_LOST', message, { details: { reason } }));
      },
    });
  }

  async start(signal: AbortSignal): Promise<void> {
    try {
      const { revision, state } = (await this.#reclaim(signal)) ?? (await this.#campaign(signal));
      this.#onState(state, revision);
    } catch (error) {
      // The command was applied but its reply was dropped, so query the campaign's state.
      if (error instanceof RaftdError && error.code === 'REPLY_DROPPED') this.#ask();
      else this.fail(error);
    }
  }

  #campaign(signal: AbortSignal): Promise<Standing> {
    const { election, candidate, campaignId, metadata, shared, priority } = this.#facts;
    const named = { election, lease: this.#lease.id, candidate, campaignId, metadata };
    const asked = controlCommand({ type: 'campaign', ...named, shared, priority });
    return command(this.#core.requests, 'campaign', asked, { signal });
  }

  /**
   * Tries to regain the lost grant in `reclaims`. Returns undefined if there is none or the cluster
   * refuses.
   */
  async #reclaim(signal: AbortSignal): Promise<Standing | undefined> {
    const { election, campaignId, reclaims } = this.#facts;
    if (reclaims === undefined) return undefined;
    const named = { election, token: reclaims.facts.token, lease: this.#lease.id, campaignId };
    const asked = controlCommand({ type: 'reclaim', ...named });
    try {
      return await command(this.#core.requests, 'campaign', asked, { signal });
    } catch (error) {
      if (mayHaveHappened(error)) throw error;
      return undefined;
    } finally {
      // Release what remains of the old grant, so that no successor waits for it.
      reclaims.releaseInBackground();
    }
  }

  fail(error: unknown): void {
    if (this.#over) return;
    this.#over = true;
    this.#unfollow();
    this.#settle({ error });
  }

  /** Handles the campaign's state at `revision`. Later changes arrive through the watch. */
  #onState(state: CampaignState, revision: Revision): void {
    if (this.#over) return;
    switch (state.state) {
      case 'granted':
        return this.#win(state.leader.token, revision, state.leader.ending);
      case 'queued':
        this.#onQueued?.(state.position);
        return this.#follow(((revision as number) + 1) as Revision);
      case 'absent':
        // The campaign was withdrawn or its lease expired. Report an expiry, which is more likely.
        return this.#failAsLost('expired');
      default:
        return state satisfies never;
    }
  }

  /** Watches only this campaign, so that a release wakes one candidate instead of all. */
  #follow(fromRevision: Revision | undefined): void {
    const hasFailed = this.#over && this.#grant === undefined;
    if (hasFailed || this.#stream !== undefined) return;
    const { election, campaignId } = this.#facts;
    const target = { type: 'campaign', election, campaignId } as const;
    this.#stream = new WatchStream(this.#core, target, fromRevision, {
      onChanges: (changes) => this.#onChanges(changes),
      onOpened: () => {
        this.#opened += 1;
        this.#failures = 0;
        // Query the queue position again after a reconnect (K-049).
        if (this.#opened > 1 && !this.#over) this.#ask();
      },
      onFailed: () => {
        // The watch cannot resume, so query the state and open a new one.
        this.#stream = undefined;
        this.#askLater();
      },
    });
  }

  #askLater(): void {
    const { ports, idle } = this.#core;
    const delayMs = backOffMs(this.#failures, ports.random, WITHOUT_PUSHES);
    this.#failures += 1;
    this.#cancelPause = ports.timers.after(delayMs, () => this.#ask(), idle);
  }

  #unfollow(): void {
    this.#cancelPause?.();
    this.#stream?.close();
  }

  #ask(): void {
    // After the campaign has won, skip the query and only reopen the watch: renewal replies report
    // the grant's state.
    if (this.#over) return this.#follow(undefined);
    const { election, campaignId } = this.#facts;
    const asked = { type: 'campaign-show', election, campaignId } as const;
    query(this.#core.requests, 'campaign-show', asked, {}).then(
      ({ state, revision }) => this.#onState(state, revision),
      // The query failed, but renewal replies and watch events can still report the grant.
      () => {
        if (this.#over) return;
        this.#onQueued?.();
        this.#follow(undefined);
      },
    );
  }

  #onChanges({ revision, events }: Changes): void {
    const { campaignId } = this.#facts;
    for (const event of events) {
      if (this.#grant !== undefined) this.#grant.onPush(event);
      else if (this.#over) return;
      else if (event.type === 'granted' && event.leader.holder === campaignId) {
        this.#win(event.leader.token, revision, event.leader.ending);
      } else if (event.type === 'left' && event.campaignId === campaignId) {
        this.#onLeft(event.reason);
      }
    }
  }

  #onGrants(grants: readonly LiveGrant[]): void {
    const mine = grants.find((live) => live.campaignId === this.#facts.campaignId);
    if (mine !== undefined) this.#win(mine.token, undefined, mine.ending);
  }

  #onLeft(reason: EndReason): void {
    switch (reason) {
      case 'lease-expired':
        return this.#failAsLost('expired');
      case 'lease-revoked':
        return this.#failAsLost('revoked');
      case 'user': {
        const { campaignId } = this.#facts;
        const message = `campaign ${campaignId} was withdrawn`;
        return this.fail(
          new RaftdError('CAMPAIGN_WITHDRAWN', message, { details: { campaignId } }),
        );
      }
      default:
        return reason satisfies never;
    }
  }

  #failAsLost(reason: 'expired' | 'revoked'): void {
    const { election } = this.#facts;
    const message = `this campaign is no longer queued in ${election}`;
    this.fail(new RaftdError('LEASE_LOST', message, { details: { election, reason } }));
  }

  #win(token: FencingToken, revision: Revision | undefined, ending: boolean): void {
    if (this.#over) return;
    // Do not use a grant that is already ending or whose lease has run out (K-052, K-054).
    if (ending) return this.#failAsLost('revoked');
    if (!this.#lease.check()) return;
    this.#over = true;
    this.#unlisten?.();
    this.#unlisten = undefined;
    this.#onQueued = undefined;
    const { election, candidate, campaignId, metadata, onSuspect, calmMs } = this.#facts;
    const facts = { election, candidate, campaignId, token, metadata };
    const stopPushes = (): void => this.#unfollow();
    const options = { onSuspect, calmMs, stopPushes };
    this.#grant = new Grant(this.#core, facts, this.#lease, options);
    // Watch from the revision after the grant, so that its end cannot be missed.
    this.#follow(revision === undefined ? undefined : (((revision as number) + 1) as Revision));
    this.#settle(this.#grant);
  }
}
