import type { CommandCodec, Coordinator } from '@raftd/coordinator';

/** The part of the replicated state machine that the model checker for leases uses. */
export type LeaseMachine = Pick<
  Coordinator,
  'apply' | 'query' | 'due' | 'needsTime' | 'stateHash' | 'checkInvariants' | 'revision'
>;

/** A deliberate bug outside the state machine and the client library, to test the search. */
export type PlantedLeaseBug =
  /** The client counts its lease from the reply's arrival instead of the request's send time. */
  | 'deadline-from-receipt'
  /** The external resource accepts every write. */
  | 'resource-unguarded'
  /** The next leader's cluster time starts ahead of the last entry's time. */
  | 'leader-clock-ahead'
  /** Client clocks run at half speed, but L4 is still checked. */
  | 'slow-clock-unnoticed';

/** The bounds of the search. Limits are totals per run unless noted otherwise. */
export interface LeaseConfig {
  readonly clients: number;
  /** The length of a TTL in time steps. */
  readonly ttlSteps: number;
  /** The last time step. */
  readonly lastStep: number;
  /** Clients request no leases after this step. */
  readonly lastRequestStep: number;
  /** The number of clients that renew their lease, starting with client 0. */
  readonly renewers: number;
  /** Renewals per renewing client. */
  readonly renewalsMax: number;
  /** The number of clients that write, starting with client 0. Each writes once, to any target. */
  readonly writers: number;
  /** The number of clients that may resign, starting with client 0. */
  readonly resigners: number;
  /** The most requests that may reach the log a second time. */
  readonly duplicatesMax: number;
  /**
   * The most suspensions, each of any length. Clients are symmetric, so only the first client is
   * suspended.
   */
  readonly pausesMax: number;
  readonly leaderChangesMax: number;
  /** The most lease revocations and campaign withdrawals by a session other than the owner. */
  readonly foreignEndsMax: number;
  /**
   * Whether clients send `acquire` and `release` in place of separate lease and campaign commands.
   * Those that may resign may then also give up before they have a reply.
   */
  readonly acquires: boolean;
  /**
   * Whether the clocks stay within the drift bound. With `beyond`, client clocks run at half speed,
   * and invariant L4 does not apply.
   */
  readonly clocks: 'within-bound' | 'beyond';
  /**
   * Which of a client's clocks keeps running while it is suspended. With `neither`, the client
   * cannot notice a suspension, and invariant L4 does not apply.
   */
  readonly pauseShowsOn: 'wall-clock' | 'neither';
  readonly plantedBug: PlantedLeaseBug | undefined;
  /** Creates the state machine. Default: the real coordinator. */
  readonly createMachine: ((codec: CommandCodec) => LeaseMachine) | undefined;
}

/** The base of every variant, with only network faults. */
export const LEASE_CONFIG: LeaseConfig = {
  clients: 2,
  ttlSteps: 2,
  lastStep: 4,
  lastRequestStep: 2,
  renewers: 1,
  renewalsMax: 1,
  writers: 0,
  resigners: 0,
  duplicatesMax: 0,
  pausesMax: 0,
  leaderChangesMax: 0,
  foreignEndsMax: 0,
  acquires: false,
  clocks: 'within-bound',
  pauseShowsOn: 'wall-clock',
  plantedBug: undefined,
  createMachine: undefined,
};

/**
 * The variants that `explore` runs and scopes.ts counts. Each combines a few faults.
 * `LEASE_VARIANTS_LARGE` combines all of them.
 */
export const LEASE_VARIANTS: readonly Partial<LeaseConfig>[] = [
  // A leader change, with delayed commands from the old leader.
  { leaderChangesMax: 1, lastStep: 5 },
  // A holder is suspended, and its write arrives too late.
  { pausesMax: 1, writers: 1 },
  // Another session ends the grant while the holder renews, writes and resigns.
  { foreignEndsMax: 1, lastRequestStep: 1, resigners: 1, lastStep: 3 },
  { foreignEndsMax: 1, lastRequestStep: 1, writers: 1, lastStep: 3 },
  // Duplicate requests and reordered renewals.
  { duplicatesMax: 1, renewalsMax: 2, lastRequestStep: 1 },
  // L4 does not apply here, but tokens and guards must still hold.
  { clocks: 'beyond', writers: 2, renewers: 0 },
  { pauseShowsOn: 'neither', pausesMax: 1, writers: 2, renewers: 0 },
];

/** The variants of the `lock` scope. */
export const LOCK_VARIANTS: readonly Partial<LeaseConfig>[] = [
  // A release overtakes its acquire, or a duplicate of either arrives late.
  { acquires: true, resigners: 2, duplicatesMax: 1, lastStep: 3, lastRequestStep: 1 },
  { acquires: true, leaderChangesMax: 1, lastStep: 5 },
  { acquires: true, pausesMax: 1, writers: 1 },
  { acquires: true, foreignEndsMax: 1, lastRequestStep: 1, resigners: 1, lastStep: 3 },
];

/** Variants that combine all faults. They take hours. */
export const LEASE_VARIANTS_LARGE: readonly Partial<LeaseConfig>[] = [
  { leaderChangesMax: 1, pausesMax: 1, writers: 1, lastStep: 6 },
  { leaderChangesMax: 1, foreignEndsMax: 1, renewers: 2, resigners: 1, lastStep: 5 },
  { duplicatesMax: 1, renewers: 2, renewalsMax: 2, lastStep: 6 },
  { clients: 3, renewalsMax: 1, lastStep: 5 },
];

/** The cluster time per step. It equals the shortest TTL that the cluster grants. */
export const STEP_MS = 500;

/**
 * The documented clock drift bound ρ. It is not imported from the code under test, so that the
 * search detects a wrong value there.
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
  const isBeyond = config.clocks === 'beyond' || config.plantedBug === 'slow-clock-unnoticed';
  return trueMs * (isBeyond ? BEYOND_RATE : 1 - PROMISED_RATE_BOUND);
}

/** The part of a TTL that is reserved for timer granularity, in addition to clock drift. */
export function marginMs(ttlMs: number): number {
  return Math.max(20, 0.02 * ttlMs);
}

/**
 * Whether invariant L4 (no two clients act as the holder at once) applies. L1 and L3 always apply.
 */
export function promisesExclusion(config: LeaseConfig): boolean {
  return config.clocks === 'within-bound' && config.pauseShowsOn === 'wall-clock';
}
