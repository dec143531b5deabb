import type { CommandCodec, Coordinator } from '@raftd/coordinator';

/** What the search asks of the replicated state machine. */
export type LeaseMachine = Pick<
  Coordinator,
  'apply' | 'query' | 'due' | 'needsTime' | 'stateHash' | 'checkInvariants' | 'revision'
>;

/** A mistake outside the state machine and the client, to see that the search would find it. */
export type LeaseMistake =
  /** The client counts its lease from the reply's arrival instead of the request's send time. */
  | 'deadline-from-receipt'
  /** The outside resource takes every write. */
  | 'resource-unguarded'
  /** The next leader's cluster time starts ahead of the log's last stamp. */
  | 'leader-clock-ahead'
  /** Clients' clocks run at half the rate, and nobody takes L4 for not promised. */
  | 'slow-clock-unnoticed';

/** Bounds of the search: how often each thing may happen, in all unless it says otherwise. */
export interface LeaseConfig {
  readonly clients: number;
  /** One TTL, in steps of time. */
  readonly ttlSteps: number;
  /** The last step of time. */
  readonly horizon: number;
  /** Clients request no leases after this step. */
  readonly asksUntil: number;
  /** Clients that renew, from the first one on. */
  readonly renewers: number;
  /** Renewals per renewing client. */
  readonly renewalsMax: number;
  /** Clients that write, from the first one on: one write each, to any target. */
  readonly writers: number;
  /** Clients that may resign, from the first one on. */
  readonly resigners: number;
  /** Requests that reach the log a second time. */
  readonly duplicatesMax: number;
  /** Suspensions of the first client, of any length; clients are alike. */
  readonly pausesMax: number;
  readonly leaderChangesMax: number;
  /** Revocations and withdrawals by another session. */
  readonly foreignEndsMax: number;
  /** `beyond`: a client's clock runs at half the rate; then L4 is not promised. */
  readonly clocks: 'within-bound' | 'beyond';
  /** `neither`: a suspension that no clock shows; then L4 is not promised. */
  readonly pauseShowsOn: 'wall-clock' | 'neither';
  readonly mistake: LeaseMistake | undefined;
  /** The real one by default. */
  readonly createMachine: ((codec: CommandCodec) => LeaseMachine) | undefined;
}

/** The base of every variant, with only network faults. */
export const LEASE_CONFIG: LeaseConfig = {
  clients: 2,
  ttlSteps: 2,
  horizon: 4,
  asksUntil: 2,
  renewers: 1,
  renewalsMax: 1,
  writers: 0,
  resigners: 0,
  duplicatesMax: 0,
  pausesMax: 0,
  leaderChangesMax: 0,
  foreignEndsMax: 0,
  clocks: 'within-bound',
  pauseShowsOn: 'wall-clock',
  mistake: undefined,
  createMachine: undefined,
};

/**
 * The variants that CI runs and golden.ts counts. Each combines a few faults.
 * `LEASE_VARIANTS_LARGE` combines all of them.
 */
export const LEASE_VARIANTS: readonly Partial<LeaseConfig>[] = [
  // A leader change, with delayed commands from the old leader.
  { leaderChangesMax: 1, horizon: 5 },
  // A holder that is suspended, and its write that comes too late.
  { pausesMax: 1, writers: 1 },
  // Another session ends the grant while the holder renews, writes and resigns.
  { foreignEndsMax: 1, asksUntil: 1, resigners: 1, horizon: 3 },
  { foreignEndsMax: 1, asksUntil: 1, writers: 1, horizon: 3 },
  // Duplicates, and renewals that overtake one another.
  { duplicatesMax: 1, renewalsMax: 2, asksUntil: 1 },
  // L4 does not apply here, but tokens and guards must still hold.
  { clocks: 'beyond', writers: 2, renewers: 0 },
  { pauseShowsOn: 'neither', pausesMax: 1, writers: 2, renewers: 0 },
];

/** These take hours. */
export const LEASE_VARIANTS_LARGE: readonly Partial<LeaseConfig>[] = [
  { leaderChangesMax: 1, pausesMax: 1, writers: 1, horizon: 6 },
  { leaderChangesMax: 1, foreignEndsMax: 1, renewers: 2, resigners: 1, horizon: 5 },
  { duplicatesMax: 1, renewers: 2, renewalsMax: 2, horizon: 6 },
  { clients: 3, renewalsMax: 1, horizon: 5 },
];

/** One step of cluster time, ms: a TTL of one step is the shortest that is granted. */
export const STEP_MS = 500;

/**
 * The documented drift bound ρ. It is not imported, so that a wrong value in the code is detected.
 */
const PROMISED_RATE_BOUND = 0.01;

/** A clock rate far outside the bound, at which two steps look like one. */
const BEYOND_RATE = 0.5;

/**
 * Milliseconds per step on a client's clock. This is the worst case within the drift bound: the
 * leader's clock is fast and the client's is slow.
 */
export function clientStepMs(config: LeaseConfig): number {
  const trueMs = STEP_MS / (1 + PROMISED_RATE_BOUND);
  const isBeyond = config.clocks === 'beyond' || config.mistake === 'slow-clock-unnoticed';
  return trueMs * (isBeyond ? BEYOND_RATE : 1 - PROMISED_RATE_BOUND);
}

/** What stays unused of a TTL for granularity, after drift was subtracted. */
export function marginMs(ttlMs: number): number {
  return Math.max(20, 0.02 * ttlMs);
}

/** Whether L4 applies. L1 and L3 always do. */
export function promisesExclusion(config: LeaseConfig): boolean {
  return config.clocks === 'within-bound' && config.pauseShowsOn === 'wall-clock';
}
