import type { NodeId } from './types.js';

/** Limits on what a node buffers or sends. Each is a positive integer. */
export interface RaftLimits {
  /**
   * The limit on unacknowledged appends per peer. Replication stalls if the leader sends more than
   * this in the time of one round trip plus one fsync.
   */
  readonly inflightMessagesMax: number;
  /**
   * The limit on unacknowledged bytes per peer. It should cover the bandwidth-delay product. It
   * also limits what a follower with a slow disk buffers. One message may exceed the limit, so that
   * large entries can be sent.
   */
  readonly inflightBytesMax: number;
  /** Bytes of entries in one append, unless a single entry is larger (default 256 KiB). */
  readonly appendBytesMax: number;
  /**
   * Uncommitted bytes above which the leader returns OVERLOADED. Proposals marked `urgent` may
   * exceed this limit by 25% and `logBytesMax` by 12.5%. No-op entries are exempt.
   */
  readonly uncommittedBytesMax: number;
  /**
   * The limit on the log after the last snapshot. Above it, the leader returns
   * OVERLOADED, and at 12.5% above it followers stop accepting entries. No-ops are exempt, because
   * a new leader must commit one. `limitLog` changes the limit at run time.
   */
  readonly logBytesMax: number;
  /** Bytes of log kept before the snapshot index, for lagging followers. */
  readonly logTailBytesMax: number;
  /**
   * The limit on reads that wait for quorum confirmation. Once it is reached, `readIndex` returns
   * OVERLOADED.
   */
  readonly pendingReadsMax: number;
  /**
   * The longest time for which this node promises a leader not to vote for others, so that a
   * misconfigured leader cannot block elections. With lease reads, `electionTimeoutMs` must not
   * exceed it.
   */
  readonly promiseMsMax: number;
}

/** Startup options. All except `id` and `random` have defaults. */
export interface RaftOptions {
  readonly id: NodeId;
  /**
   * The random id of this node's data directory. When the node replays the log, this id
   * distinguishes it from an earlier member with the same node id. With the default, '', only node
   * ids are compared.
   */
  readonly incarnation: string;
  /**
   * Time between two heartbeats, ms. Default 50. At most half of `electionTimeoutMs`, or a single
   * lost heartbeat deposes the leader.
   */
  readonly heartbeatMs: number;
  /**
   * The base election timeout. Default 300; each timer is drawn from [base, 2 · base). It is also
   * the CheckQuorum period, the time for which a follower ignores vote requests after hearing from
   * the leader, and the basis of the leader lease. Use the same value on all nodes.
   */
  readonly electionTimeoutMs: number;
  /**
   * Serve reads from the leader lease. This affects only leaders: a follower always honors a
   * leader's lease by not voting for other nodes.
   */
  readonly leaseReads: boolean;
  /** Maximum drift rate of a monotonic clock, as a fraction below 0.1. Default 0.01. */
  readonly clockRateBound: number;
  /** Returns a uniform number in [0, 1). Each node needs an independent stream. */
  readonly random: () => number;
  readonly limits: RaftLimits;
}

const KIB = 1024;
const MIB = 1024 * KIB;

export const DEFAULT_LIMITS: RaftLimits = {
  inflightMessagesMax: 256,
  inflightBytesMax: 8 * MIB,
  appendBytesMax: 256 * KIB,
  uncommittedBytesMax: 64 * MIB,
  logBytesMax: 512 * MIB,
  logTailBytesMax: 16 * MIB,
  pendingReadsMax: 100_000,
  promiseMsMax: 60_000,
};

export const DEFAULT_OPTIONS: Omit<RaftOptions, 'id' | 'random'> = {
  incarnation: '',
  heartbeatMs: 50,
  electionTimeoutMs: 300,
  leaseReads: false,
  clockRateBound: 0.01,
  limits: DEFAULT_LIMITS,
};

/** The message names the invalid option and its value. */
export class InvalidOption extends Error {
  override readonly name: string = 'InvalidOption';
  readonly code: string = 'INVALID_OPTION';
  readonly option: string;

  constructor(option: string, rule: string) {
    super(`${option} ${rule}`);
    this.option = option;
  }
}

/** @throws {InvalidOption} for the first invalid option. */
export function validateOptions(options: RaftOptions): void {
  const { heartbeatMs, electionTimeoutMs, clockRateBound, limits } = options;
  if (options.id === '') throw new InvalidOption('id', 'must not be empty');
  requirePositive('heartbeatMs', heartbeatMs);
  requirePositive('electionTimeoutMs', electionTimeoutMs);
  if (electionTimeoutMs < 2 * heartbeatMs) {
    const rule = `is ${electionTimeoutMs}, below twice heartbeatMs (${heartbeatMs})`;
    throw new InvalidOption('electionTimeoutMs', rule);
  }
  if (!(clockRateBound >= 0 && clockRateBound < 0.1)) {
    throw new InvalidOption('clockRateBound', `is ${clockRateBound}, not within [0, 0.1)`);
  }
  if (options.leaseReads && electionTimeoutMs > limits.promiseMsMax) {
    const rule = `is ${electionTimeoutMs}, above limits.promiseMsMax (${limits.promiseMsMax})`;
    throw new InvalidOption('electionTimeoutMs', rule);
  }
  for (const [name, value] of Object.entries(limits)) requirePositive(`limits.${name}`, value);
}

function requirePositive(option: string, value: number): void {
  if (Number.isSafeInteger(value) && value > 0) return;
  throw new InvalidOption(option, `is ${value}, not a positive integer`);
}
