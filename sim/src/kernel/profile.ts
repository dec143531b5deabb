import {
  DEFAULT_LIMITS,
  DEFAULT_OPTIONS,
  type NodeId,
  type RaftLimits,
  type RaftOptions,
} from '@raftd/raft';

/**
 * The settings of one simulation run. They vary between runs, because with fixed settings one kind
 * of fault could always hide the effects of another. Times are in milliseconds on the simulator's
 * global clock, and probabilities are percentages.
 */
export interface WorldProfile {
  /** The RNG seed for latencies, message losses and election timeouts. */
  readonly seed: number;
  readonly nodeCount: number;
  readonly heartbeatMs: number;
  readonly electionTimeoutMs: number;
  readonly leaseReads: boolean;
  readonly latencyMs: readonly [low: number, high: number];
  /** The probability that a message takes up to `slowMs` longer than the maximum latency. */
  readonly slowPercent: number;
  readonly slowMs: number;
  /** Whether a link keeps the order of its messages, as a connection does. */
  readonly inOrder: boolean;
  readonly lossPercent: number;
  readonly duplicatePercent: number;
  /** The range of the time that one disk write takes. */
  readonly writeMs: readonly [low: number, high: number];
  /** The maximum clock drift rate, as a fraction. The cores are configured with the same bound. */
  readonly clockRateBound: number;
  /**
   * Each node's clock drift as a fraction of the bound, from −1 (slowest) to 1 (fastest). Nodes
   * without a value do not drift. Values outside this range break the assumption behind leases.
   */
  readonly clockSkews: readonly number[];
  readonly appendBytesMax: number;
  readonly inflightMessagesMax: number;
  /** The number of extra nodes outside the initial configuration. They start only on command. */
  readonly spareCount: number;
  /** The time needed to write, fetch or restore a snapshot. */
  readonly snapshotMs: readonly [low: number, high: number];
  /** The bytes of entries that the log keeps although a snapshot covers them. */
  readonly logTailBytesMax: number;
}

/** Three nodes on a fault-free local network. Tests override the fields that they need. */
export const CALM_PROFILE: WorldProfile = {
  seed: 1,
  nodeCount: 3,
  heartbeatMs: 50,
  electionTimeoutMs: 300,
  leaseReads: false,
  latencyMs: [1, 3],
  slowPercent: 0,
  slowMs: 0,
  inOrder: true,
  lossPercent: 0,
  duplicatePercent: 0,
  writeMs: [1, 4],
  clockRateBound: 0.01,
  clockSkews: [],
  appendBytesMax: 262_144,
  inflightMessagesMax: 256,
  spareCount: 0,
  snapshotMs: [2, 10],
  logTailBytesMax: 1_024,
};

function limitsOf(profile: WorldProfile): RaftLimits {
  const { appendBytesMax, inflightMessagesMax, logTailBytesMax } = profile;
  return { ...DEFAULT_LIMITS, appendBytesMax, inflightMessagesMax, logTailBytesMax };
}

export function raftOptionsOf(
  profile: WorldProfile,
  { id, incarnation }: { readonly id: NodeId; readonly incarnation: string },
  random: () => number,
): RaftOptions {
  const { heartbeatMs, electionTimeoutMs, leaseReads, clockRateBound } = profile;
  const times = { heartbeatMs, electionTimeoutMs, leaseReads, clockRateBound };
  const limits = limitsOf(profile);
  return { ...DEFAULT_OPTIONS, ...times, id, incarnation, random, limits };
}

/** Returns the configured limits, which invariant S32 checks, and the drift bound for S24. */
export function boundsOf(profile: WorldProfile): RaftLimits & { readonly clockRateBound: number } {
  const { clockRateBound } = profile;
  return { ...limitsOf(profile), clockRateBound };
}
