import type { CampaignId, FencingToken, QueuedCandidate } from '@raftd/protocol';
import { Registry } from '@raftd/queues';
import type { LeadershipState } from '../elections/leadership-state.js';
import type { LossReason } from '../base/errors.js';
import type { RenewalMetrics } from '../leases/renewal-metrics.js';
import type { Cancel, Clock } from '../base/ports.js';

/** One leadership or lock that is held. */
export interface LeadershipMetrics {
  readonly election: string;
  readonly candidate: string;
  readonly token: FencingToken;
  readonly state: LeadershipState;
  /** How much longer the holder may act without another acknowledged renewal. */
  readonly remainingMs: number;
}

/** A campaign that is still waiting. */
export interface CampaignMetrics {
  readonly election: string;
  readonly candidate: string;
  readonly waitingMs: number;
  /** Position in the queue, where 1 is next. Undefined until the campaign is queued. */
  readonly position: number | undefined;
  /** Candidates in that queue, this one included; undefined until it has been looked up. */
  readonly queueLength: number | undefined;
}

/** A waiting campaign and its last known queue position. */
export interface WaitingCampaign {
  readonly election: string;
  readonly candidate: string;
  /** When the campaign began to wait, on the monotonic clock. */
  readonly sinceMs: number;
  /** The campaign's last known place in the queue. Undefined until the campaign is queued. */
  place:
    | {
        readonly campaignId: CampaignId;
        readonly position: number;
        readonly queueLength?: number;
      }
    | undefined;
}

/** A snapshot of the client's metrics. Counters start when the client connects. */
export interface ClientMetrics {
  readonly leaderships: readonly LeadershipMetrics[];
  readonly campaigns: readonly CampaignMetrics[];
  readonly renewals: RenewalMetrics;
  /** The number of leaderships and locks acquired. */
  readonly acquired: number;
  /** How long the latest acquisition took. Undefined before the first one. */
  readonly acquireMs: number | undefined;
  /**
   * The number of times that a leadership or lock became `suspect` because its renewals were not
   * acknowledged.
   */
  readonly suspects: number;
  /** The total time spent in the state `suspect`, without periods that are still in progress. */
  readonly suspectMs: number;
  /** The number of leaderships and locks that ended, by reason, including `resigned`. */
  readonly ended: Readonly<Partial<Record<LossReason, number>>>;
  /** Writes that the cluster refused because of an outdated fencing token. */
  readonly fencedWrites: number;
  /** How many times `schedule()` started a job again for the same scheduled time. */
  readonly duplicateJobAttempts: number;
  /** The longest event-loop stall while a lease was held. */
  readonly loopLagMaxMs: number;
}

/** The part of a leadership or lock that `Metrics` reads. */
interface MeasuredGrant extends Pick<LeadershipMetrics, 'state' | 'remainingMs'> {
  readonly facts: Pick<LeadershipMetrics, 'election' | 'candidate' | 'token'>;
  readonly lossReason: LossReason | undefined;
  onChange(listener: () => void): () => void;
}

const HELD: readonly LeadershipState[] = ['leading', 'suspect'];

/** Collects one client's counters, and tracks its held leaderships and waiting campaigns. */
export class Metrics {
  readonly #clock: Clock;
  readonly #held = new Registry<MeasuredGrant>();
  readonly #waiting = new Registry<WaitingCampaign>();
  /** The number of leaderships and locks that have ended, by reason. */
  readonly #ended: Partial<Record<LossReason, number>> = {};
  /** The renewal metrics. With `keepAlive: 'worker'`, they come from the keep-alive thread. */
  renewals: RenewalMetrics = {
    acknowledged: 0,
    missed: 0,
    roundTripMs: undefined,
    roundTripMaxMs: 0,
  };
  fencedWrites = 0;
  duplicateJobAttempts = 0;
  /** The number of leaderships and locks acquired. */
  #acquired = 0;
  #acquireMs: number | undefined;
  /** How often a leadership or lock has become suspect. */
  #suspects = 0;
  #suspectMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Counts an acknowledged renewal and records its round-trip time. */
  renewed(roundTripMs: number): void {
    const { renewals } = this;
    const acknowledged = renewals.acknowledged + 1;
    const roundTripMaxMs = Math.max(renewals.roundTripMaxMs, roundTripMs);
    this.renewals = { ...renewals, acknowledged, roundTripMs, roundTripMaxMs };
  }

  /** Counts a renewal that failed or got no reply before the next one. */
  missed(): void {
    this.renewals = { ...this.renewals, missed: this.renewals.missed + 1 };
  }

  /** Tracks a campaign until the returned function is called. */
  wait(campaign: WaitingCampaign): Cancel {
    return this.#waiting.add(campaign);
  }

  /** The elections in which this client is queued. */
  get queues(): ReadonlySet<string> {
    const queued = [...this.#waiting].filter(({ place }) => place !== undefined);
    return new Set(queued.map(({ election }) => election));
  }

  /** Updates the positions of this client's waiting campaigns from the election's current queue. */
  onQueue(election: string, queue: readonly QueuedCandidate[]): void {
    for (const waiting of this.#waiting) {
      const { place } = waiting;
      if (waiting.election !== election || place === undefined) continue;
      const { campaignId } = place;
      const position = queue.find((one) => one.campaignId === campaignId)?.position;
      // A campaign that has won or was withdrawn is missing from `queue`.
      if (position !== undefined) waiting.place = { ...place, position, queueLength: queue.length };
    }
  }

  /** Counts a newly won leadership or lock, and records its state changes until it ends. */
  follow(grant: MeasuredGrant, acquireMs: number): void {
    this.#acquired += 1;
    this.#acquireMs = acquireMs;
    const remove = this.#held.add(grant);
    let last: LeadershipState = 'leading';
    let sinceMs = this.#clock.monotonicMs();
    const refresh = (): void => {
      const { state } = grant;
      if (state === last) return;
      const nowMs = this.#clock.monotonicMs();
      if (last === 'suspect') this.#suspectMs += nowMs - sinceMs;
      if (state === 'suspect') this.#suspects += 1;
      last = state;
      sinceMs = nowMs;
      if (HELD.includes(state)) return;
      stop();
      remove();
      const reason = grant.lossReason ?? 'resigned';
      this.#ended[reason] = (this.#ended[reason] ?? 0) + 1;
    };
    const stop = grant.onChange(refresh);
    refresh();
  }

  /** Returns the current values. The caller measures `loopLagMaxMs`. */
  snapshot(loopLagMaxMs: number): ClientMetrics {
    const leaderships = [...this.#held].map((grant) => {
      const { election, candidate, token } = grant.facts;
      const { state, remainingMs } = grant;
      return { election, candidate, token, state, remainingMs };
    });
    return {
      // Omit leaderships and locks that turned out to have expired when their state was read above.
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
