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
  /** Machines beside those, which nobody has started yet: new members run there. Absent: none. */
  readonly spareCount?: number;
  /** 1 to 8. */
  readonly clientCount: number;
  /** How many clients, from the first, reach the nodes only through a load balancer. Default: 0. */
  readonly balancedCount?: number;
  /** How long the storm rages before liveness mode. */
  readonly stormMs: number;
  /** What exists in this run. */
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
  /** How long a process takes to come round to what it deferred: where batches form. */
  readonly turnMs: readonly [low: number, high: number];
  /**
   * By process, how far its clock's rate is off as a share of the bound (1 %): −1 to 1. Without
   * `clock-rate` all are 0. Beyond 1 the clocks break the assumption of leases: neither that
   * reads by the leader's lease are fresh (S23, S24) nor that two clients never hold at once (L4)
   * is demanded then; tokens must do.
   */
  readonly nodeSkews: readonly number[];
  readonly clientSkews: readonly number[];
  /** Frames cross the codec as bytes, as in production; false: the objects themselves, faster. */
  readonly encoded: boolean;
  /** Every node draws the same election time-outs: split votes (BUGGIFY). */
  readonly equalTimeouts: boolean;
  /** Overrides of the server's limits: small windows and pipelines make their edges happen. */
  readonly windowEventsMax: number;
  readonly pipelinedRequestsMax: number;
  /** Absent: logs are kept from their beginning, as production would keep ones so short. */
  readonly snapshots?: SnapshotProfile;
  /** What is bounded more tightly than in production: refusals happen. Absent: nothing. */
  readonly tight?: TightLimits;
}

/** Logs of a storm are short, so that all of this happens often; bytes. */
export interface SnapshotProfile {
  /** A snapshot is made once the log has grown by as much as the state takes, within these. */
  readonly logBytesMin: number;
  readonly logBytesMax: number;
  readonly partBytesMax: number;
  /** What a sender has under way at once. */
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

/** What every core of this storm runs with; the tail of a log is for the server to say. */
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
