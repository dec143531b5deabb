import type { Settings } from '@raftd/coordinator';
import { DEFAULT_LIMITS, type RaftLimits } from '@raftd/raft';
import { DEFAULT_SERVER_LIMITS, type ServerLimits } from '@raftd/server';
import type { FaultKind } from './fault-kind.js';

/**
 * A storm's settings, chosen per seed so that faults do not mask each other (swarm testing). Times
 * are true milliseconds, and probabilities are percentages.
 */
export interface StormProfile {
  /** Those that form the cluster: 1 to 7, even sizes too. */
  readonly nodeCount: number;
  /** Additional hosts for new members. Default: 0. */
  readonly spareCount?: number;
  /** 1 to 8. */
  readonly clientCount: number;
  /** How many clients, from the first, reach the nodes only through a load balancer. Default: 0. */
  readonly balancedCount?: number;
  /** The duration of the fault phase, before the liveness phase. */
  readonly stormMs: number;
  /** The enabled fault kinds. */
  readonly faults: readonly FaultKind[];
  readonly heartbeatMs: number;
  readonly electionTimeoutMs: number;
  readonly reads: 'quorum' | 'lease';
  readonly latencyMs: readonly [low: number, high: number];
  /** `delay`: chance that a message takes up to `slowMs` instead. */
  readonly slowPercent: number;
  readonly slowMs: number;
  /** Peer messages: without `reorder` a link keeps their order, as a connection does. */
  readonly lossPercent: number;
  readonly duplicatePercent: number;
  /** How long a synced write takes. */
  readonly writeMs: readonly [low: number, high: number];
  /** The delay of deferred callbacks, during which batches form. */
  readonly turnMs: readonly [low: number, high: number];
  /**
   * Each clock's drift as a fraction of the 1% bound, normally from −1 to 1, and 0 without
   * `clock-rate`. Beyond that range, S23, S24 and L4 are not required, and only tokens give safety.
   */
  readonly nodeSkews: readonly number[];
  readonly clientSkews: readonly number[];
  /** Frames cross the codec as bytes, as in production; false: the objects themselves, faster. */
  readonly encoded: boolean;
  /** Gives all nodes the same election timeouts, to cause split votes. */
  readonly equalTimeouts: boolean;
  /** Overrides of the server's limits, small enough to be reached. */
  readonly windowEventsMax: number;
  readonly pipelinedRequestsMax: number;
  /** If absent, no snapshots are taken. */
  readonly snapshots?: SnapshotProfile;
  /** Limits below the production values, to cause rejections. */
  readonly tight?: TightLimits;
}

/** Snapshot sizes in bytes, small enough for a storm's short log. */
export interface SnapshotProfile {
  /** A snapshot is made once the log has grown by as much as the state takes, within these. */
  readonly logBytesMin: number;
  readonly logBytesMax: number;
  readonly partBytesMax: number;
  /** The sender's flow control window. */
  readonly windowBytes: number;
}

export interface TightLimits {
  /** The cluster is initialized with these. */
  readonly settings: Partial<Settings>;
  /** Every core runs with these. */
  readonly core: Partial<RaftLimits>;
}

export function machineCountOf({
  nodeCount,
  spareCount = 0,
}: Pick<StormProfile, 'nodeCount' | 'spareCount'>): number {
  return nodeCount + spareCount;
}

/** The Raft limits of this storm. The server sets the log tail itself. */
export function coreLimitsOf({ tight, snapshots }: StormProfile): RaftLimits {
  const { snapshotLogBytesMin } = { ...DEFAULT_SERVER_LIMITS, ...serverLimitsOf(snapshots) };
  const logTailBytesMax = Math.ceil(snapshotLogBytesMin / 4);
  return { ...DEFAULT_LIMITS, logTailBytesMax, ...tight?.core };
}

export function serverLimitsOf(snapshots: SnapshotProfile | undefined): Partial<ServerLimits> {
  if (snapshots === undefined) return {};
  const { logBytesMin, logBytesMax } = snapshots;
  return { snapshotLogBytesMin: logBytesMin, snapshotLogBytesMax: logBytesMax };
}
