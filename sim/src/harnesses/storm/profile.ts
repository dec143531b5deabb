import type { Settings } from '@raftd/coordinator';
import { DEFAULT_LIMITS, type RaftLimits } from '@raftd/raft';
import { DEFAULT_SERVER_LIMITS, type ServerLimits } from '@raftd/server';
import type { FaultKind } from './fault-kind.js';

/**
 * The settings of one storm, which is a simulation with random faults. Each seed gets different
 * settings (swarm testing), because one kind of fault can hide the bugs that another would expose.
 * Times are simulated milliseconds without clock drift. Probabilities are percentages.
 */
export interface StormProfile {
  /** The number of initial members, from 1 to 7, including even numbers. */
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
  /** With the `delay` fault, the chance that a message takes up to `slowMs` longer. */
  readonly slowPercent: number;
  readonly slowMs: number;
  /** The chance that a peer message is lost. Without `reorder`, a link keeps the message order. */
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
  /** Whether frames are encoded and decoded as in production. Passing the objects is faster. */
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
  /** A node takes a snapshot once its log has grown by the state size, clamped to this range. */
  readonly logBytesMin: number;
  readonly logBytesMax: number;
  readonly partBytesMax: number;
  /** The sender's flow control window. */
  readonly windowBytes: number;
}

export interface TightLimits {
  /** The settings with which the cluster is initialized. */
  readonly settings: Partial<Settings>;
  /** The limits of every Raft core. */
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
