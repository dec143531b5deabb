import type { CampaignId, FencingToken, QueuedCandidate } from '@raftd/protocol';
import type { LossReason } from './errors.js';
import type { Grant, LeadershipState } from './elections/grant.js';
import type { Clock } from './ports.js';

/** Renewals of all leases of a client; one attempt renews them together. */
export interface RenewalMetrics {
  readonly acknowledged: number;
  /** Attempts that failed, or were followed by another after a sixth of the TTL in vain. */
  readonly missed: number;
  /** From the send of the last acknowledged attempt to its answer; undefined: none yet. */
  readonly roundTripMs: number | undefined;
  readonly roundTripMaxMs: number;
}

/** One leadership or lock that is held. */
export interface LeadershipMetrics {
  readonly election: string;
  readonly candidate: string;
  readonly token: FencingToken;
  readonly state: LeadershipState;
  readonly remainingMs: number;
}

/** One campaign that is not decided. */
export interface CampaignMetrics {
  readonly election: string;
  readonly candidate: string;
  readonly waitingMs: number;
  /** 1: the next one. Undefined: the cluster has not given it a place yet. */
  readonly position: number | undefined;
  /** Candidates in that queue, this one included; undefined until it has been looked up. */
  readonly queueLength: number | undefined;
}

/** A campaign as `Metrics` follows it; `place`: what the cluster said last. */
export interface WaitingCampaign {
  readonly election: string;
  readonly candidate: string;
  readonly sinceMs: number;
  place:
    | {
        readonly campaignId: CampaignId;
        readonly position: number;
        readonly queueLength?: number;
      }
    | undefined;
}

/** A snapshot; what counts, counts since the client was connected. Durations in ms. */
export interface ClientMetrics {
  readonly leaderships: readonly LeadershipMetrics[];
  readonly campaigns: readonly CampaignMetrics[];
  readonly renewals: RenewalMetrics;
  /** Leaderships won, and how long the last of them took from its campaign on. */
  readonly acquired: number;
  readonly acquireMs: number | undefined;
  /** How often a leadership came into doubt, and for how long in all, as far as it has ended. */
  readonly suspects: number;
  readonly suspectMs: number;
  /** Leaderships that ended, by reason: `resigned` among them. */
  readonly ended: Readonly<Partial<Record<LossReason, number>>>;
  /** Guarded writes that the cluster refused. */
  readonly fencedWrites: number;
  /** Attempts by `schedule()` at a tick that had been started before. */
  readonly duplicateJobAttempts: number;
  /** The longest that the event loop stood still while a lease was held. */
  readonly loopLagMaxMs: number;
}

const HELD: readonly LeadershipState[] = ['leading', 'suspect'];

/** What operators want to see of a client (rule 19). */
export class Metrics {
  readonly #clock: Clock;
  readonly #held = new Set<Grant>();
  readonly #waiting = new Set<WaitingCampaign>();
  readonly #ended: Partial<Record<LossReason, number>> = {};
  /** Written as a whole by whoever renews, in this thread or another. */
  renewals: RenewalMetrics = {
    acknowledged: 0,
    missed: 0,
    roundTripMs: undefined,
    roundTripMaxMs: 0,
  };
  fencedWrites = 0;
  duplicateJobAttempts = 0;
  #acquired = 0;
  #acquireMs: number | undefined;
  #suspects = 0;
  #suspectMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  renewed(roundTripMs: number): void {
    const { renewals } = this;
    const acknowledged = renewals.acknowledged + 1;
    const roundTripMaxMs = Math.max(renewals.roundTripMaxMs, roundTripMs);
    this.renewals = { ...renewals, acknowledged, roundTripMs, roundTripMaxMs };
  }

  missed(): void {
    this.renewals = { ...this.renewals, missed: this.renewals.missed + 1 };
  }

  /** From its beginning to `waited()`. */
  wait(campaign: Pick<WaitingCampaign, 'election' | 'candidate'>): WaitingCampaign {
    const sinceMs = this.#clock.monotonicMs();
    const waiting: WaitingCampaign = { ...campaign, sinceMs, place: undefined };
    this.#waiting.add(waiting);
    return waiting;
  }

  waited(waiting: WaitingCampaign): void {
    this.#waiting.delete(waiting);
  }

  /** Elections in whose queues a campaign of this client stands. */
  get queues(): ReadonlySet<string> {
    const standing = [...this.#waiting].filter(({ place }) => place !== undefined);
    return new Set(standing.map(({ election }) => election));
  }

  onQueue(election: string, queue: readonly QueuedCandidate[]): void {
    for (const waiting of this.#waiting) {
      const { place } = waiting;
      if (waiting.election !== election || place === undefined) continue;
      const { campaignId } = place;
      const position = queue.find((one) => one.campaignId === campaignId)?.position;
      // Otherwise it has been granted or lost meanwhile, of which others tell.
      if (position !== undefined) waiting.place = { ...place, position, queueLength: queue.length };
    }
  }

  /** From the win to the end of a leadership. */
  follow(grant: Grant, acquireMs: number): void {
    this.#acquired += 1;
    this.#acquireMs = acquireMs;
    this.#held.add(grant);
    let last: LeadershipState = 'leading';
    let sinceMs = this.#clock.monotonicMs();
    const look = (): void => {
      const { state } = grant;
      if (state === last) return;
      const nowMs = this.#clock.monotonicMs();
      if (last === 'suspect') this.#suspectMs += nowMs - sinceMs;
      if (state === 'suspect') this.#suspects += 1;
      last = state;
      sinceMs = nowMs;
      if (HELD.includes(state)) return;
      stop();
      this.#held.delete(grant);
      const reason = grant.loss?.reason ?? 'resigned';
      this.#ended[reason] = (this.#ended[reason] ?? 0) + 1;
    };
    const stop = grant.onChange(look);
    look();
  }

  snapshot(loopLagMaxMs: number): ClientMetrics {
    const leaderships = [...this.#held].map((grant) => {
      const { election, candidate, token } = grant.facts;
      const { state, remainingMs } = grant;
      return { election, candidate, token, state, remainingMs };
    });
    return {
      // Whoever asked may have been the first to see that one is over.
      leaderships: leaderships.filter(({ state }) => HELD.includes(state)),
      campaigns: [...this.#waiting].map(({ election, candidate, sinceMs, place }) => ({
        election,
        candidate,
        waitingMs: this.#clock.monotonicMs() - sinceMs,
        position: place?.position,
        queueLength: place?.queueLength,
      })),
      renewals: this.renewals,
      acquired: this.#acquired,
      acquireMs: this.#acquireMs,
      suspects: this.#suspects,
      suspectMs: this.#suspectMs,
      ended: { ...this.#ended },
      fencedWrites: this.fencedWrites,
      duplicateJobAttempts: this.duplicateJobAttempts,
      loopLagMaxMs,
    };
  }
}
