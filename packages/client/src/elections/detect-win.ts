import type { Changes, EndReason, FencingToken, LiveGrant, Revision } from '@raftd/protocol';
import { backOffMs, type BackOffOptions } from '../calls/back-off.js';
import { query } from '../calls/typed-calls.js';
import type { LeaseContext } from '../core/contexts.js';
import { type LossReason, RaftdError } from '../base/errors.js';
import type { HeldLease } from '../leases/held-lease.js';
import type { Cancel } from '../base/ports.js';
import { WatchStream } from '../watches/watch-stream.js';
import type { CampaignTerms } from './campaign-terms.js';
import type { CampaignStatus, Claim, Claimed } from './claim.js';
import { GrantFacts } from './grant-parts.js';
import { Grant } from './grant.js';

/**
 * The backoff for reopening a failed watch. In the meantime, the client still learns of a win from
 * its lease renewal replies.
 */
const REWATCH_BACK_OFF: BackOffOptions = { floorMs: 10, baseMs: 25, capMs: 10_000 };

/**
 * A campaign that wins at once starts its watch after this time, so that a short lock needs none.
 * The watch replays what happened in between, so an eviction is noticed at most this much later.
 */
const WATCH_AFTER_MS = 50;

/** Called whenever the campaign is seen in the queue. The position may be unknown. */
type OnQueued = (position?: number) => void;

/**
 * Tracks one campaign until it wins. The client learns of the win from the reply to the campaign
 * command, a watch event or the reply to a lease renewal.
 */
export class Candidacy {
  readonly #core: LeaseContext;
  readonly #lease: HeldLease;
  readonly #claim: Claim;
  /** Cleared once the campaign is granted, to free the state that was needed only for waiting. */
  #onQueued: OnQueued | undefined;
  #terms: CampaignTerms | undefined;
  #unlisten: Cancel | undefined;
  #resolve!: (grant: Grant) => void;
  #reject!: (error: unknown) => void;
  /** Resolves when the campaign wins, and rejects if it fails first. */
  readonly outcome: Promise<Grant> = new Promise((resolve, reject) => {
    this.#resolve = resolve;
    this.#reject = reject;
  });
  #stream: WatchStream | undefined;
  /** How often the campaign's watch has opened. */
  #opened = 0;
  /** Consecutive watch failures. */
  #failures = 0;
  #cancelPause: Cancel | undefined;
  #grant: Grant | undefined;
  #isOver = false;

  constructor(core: LeaseContext, terms: CampaignTerms, claimed: Claimed, onQueued: OnQueued) {
    const { lease, claim } = claimed;
    this.#claim = claim;
    this.#core = core;
    this.#terms = terms;
    this.#lease = lease;
    this.#onQueued = onQueued;
    this.#unlisten = lease.listen({
      onGrants: (grants) => this.#onGrants(grants),
      onLost: (reason) => this.#onLeaseLost(reason),
    });
  }

  async start(signal: AbortSignal): Promise<void> {
    try {
      const status = await this.#claim.start(signal);
      signal.throwIfAborted();
      if (this.#lease.lost !== undefined) this.#onLeaseLost(this.#lease.lost);
      else if (status === undefined) this.#ask();
      else this.#onState(status.state, status.revision);
    } catch (error) {
      this.fail(error);
    }
  }

  /** Stops tracking the campaign and rejects `outcome`, unless that has already settled. */
  fail(error: unknown): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#unfollow();
    this.#reject(error);
  }

  /** Handles the campaign's state at `revision`. Later changes arrive through the watch. */
  #onState(state: CampaignStatus['state'], revision: Revision): void {
    if (this.#isOver) return;
    switch (state.state) {
      case 'granted':
        return this.#win(state.leader.token, revision, state.leader.ending);
      case 'queued':
        this.#lease.isQueued = true;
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
    const hasFailed = this.#isOver && this.#grant === undefined;
    if (hasFailed || this.#stream !== undefined) return;
    const { election, campaignId } = this.#claim.name;
    const target = { type: 'campaign', election, campaignId } as const;
    this.#stream = new WatchStream(this.#core, target, fromRevision, {
      onChanges: (changes) => this.#onChanges(changes),
      onOpened: () => {
        this.#opened += 1;
        this.#failures = 0;
        // Query the queue position again after a reconnect (K-049).
        if (this.#opened > 1 && !this.#isOver) this.#ask();
      },
      onFailed: () => {
        // The watch cannot resume. After a delay, query the campaign's state and open a new watch.
        this.#stream = undefined;
        this.#askLater();
      },
    });
  }

  #askLater(): void {
    const { ports, idle } = this.#core;
    const delayMs = backOffMs(this.#failures, ports.random, REWATCH_BACK_OFF);
    this.#failures += 1;
    this.#cancelPause = ports.timers.after(delayMs, () => this.#ask(), idle);
  }

  /** Closes the campaign's watch, and cancels its timer. */
  #unfollow(): void {
    this.#cancelPause?.();
    this.#stream?.close();
  }

  /** Queries the state of the campaign. */
  #ask(): void {
    // If the campaign has already won, only reopen the watch. No query is needed, because lease
    // renewal replies report whether the leadership is still held.
    if (this.#isOver) return this.#follow(undefined);
    const { election, campaignId } = this.#claim.name;
    const asked = { type: 'campaign-show', election, campaignId } as const;
    query(this.#core.requests, 'campaign-show', asked, {}).then(
      ({ state, revision }) => this.#onState(state, revision),
      // Ignore a failed query, because renewal replies and watch events also report a win.
      () => {
        if (this.#isOver) return;
        this.#onQueued?.();
        this.#follow(undefined);
      },
    );
  }

  #onChanges({ revision, events }: Changes): void {
    const { campaignId } = this.#claim.name;
    for (const event of events) {
      if (this.#grant !== undefined) this.#grant.onWatchEvent(event);
      else if (this.#isOver) return;
      else if (event.type === 'granted' && event.leader.holder === campaignId) {
        this.#win(event.leader.token, revision, event.leader.ending);
      } else if (event.type === 'left' && event.campaignId === campaignId) {
        this.#onLeft(event.reason);
      }
    }
  }

  #onGrants(grants: readonly LiveGrant[]): void {
    const mine = grants.find((live) => live.campaignId === this.#claim.name.campaignId);
    if (mine !== undefined) this.#win(mine.token, undefined, mine.ending);
  }

  #onLeft(reason: EndReason): void {
    switch (reason) {
      case 'lease-expired':
        return this.#failAsLost('expired');
      case 'lease-revoked':
        return this.#failAsLost('revoked');
      case 'user': {
        const { campaignId } = this.#claim.name;
        const message = `campaign ${campaignId} was withdrawn`;
        return this.fail(
          new RaftdError('CAMPAIGN_WITHDRAWN', message, { details: { campaignId } }),
        );
      }
      default:
        return reason satisfies never;
    }
  }

  #onLeaseLost(reason: LossReason): void {
    if (this.#isOver) return;
    const message = `the lease of this campaign is lost: ${reason}`;
    this.fail(new RaftdError('LEASE_LOST', message, { details: { reason } }));
  }

  #failAsLost(reason: 'expired' | 'revoked'): void {
    const { election } = this.#claim.name;
    const message = `this campaign is no longer queued in ${election}`;
    this.fail(new RaftdError('LEASE_LOST', message, { details: { election, reason } }));
  }

  /** Resolves `outcome` with a new `Grant`, unless it is too late to start work. */
  #win(token: FencingToken, revision: Revision | undefined, ending: boolean): void {
    const terms = this.#terms;
    if (this.#isOver || terms === undefined) return;
    // The campaign won, but it is too late to start work if the leadership is already being revoked
    // or its lease has run out (K-052, K-054).
    if (ending) return this.#failAsLost('revoked');
    if (!this.#lease.check()) return;
    this.#isOver = true;
    this.#lease.isQueued = false;
    this.#unlisten?.();
    this.#unlisten = undefined;
    this.#onQueued = undefined;
    this.#terms = undefined;
    const { onSuspect, calmMs } = terms;
    const facts = new GrantFacts(terms, this.#claim.name.campaignId, token);
    const stopWatch = (): void => this.#unfollow();
    const options = { claim: this.#claim, onSuspect, calmMs, stopWatch };
    this.#grant = new Grant(this.#core, facts, this.#lease, options);
    if (revision === undefined) this.#follow(undefined);
    else if (this.#stream === undefined) this.#followLater(revision);
    this.#resolve(this.#grant);
  }

  /** Watches from the revision after the win, so that the grant's end cannot be missed. */
  #followLater(wonAt: Revision): void {
    const { timers } = this.#core.ports;
    const follow = (): void => this.#follow(((wonAt as number) + 1) as Revision);
    this.#cancelPause?.();
    this.#cancelPause = (timers.shared ?? timers).after(WATCH_AFTER_MS, follow, { ref: true });
  }
}
