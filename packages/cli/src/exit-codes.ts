/** The exit codes of `raftd` and `raftctl`. They are part of the public API. */
export const EXIT: ExitCodes = {
  ok: 0,
  internal: 1,
  usage: 2,
  notFound: 3,
  refused: 4,
  unavailable: 5,
  outcomeUnknown: 6,
  notPermitted: 7,
  inUse: 10,
  damaged: 11,
  diskFailed: 12,
  wrongIdentity: 13,
  grantLost: 120,
  waitLimitPassed: 121,
  unreachable: 122,
};

export interface ExitCodes {
  readonly ok: number;
  /** A bug in the program. */
  readonly internal: number;
  /** The command line or the configuration is invalid. */
  readonly usage: number;
  readonly notFound: number;
  /** The request was refused, for example for an outdated fencing token or a failed comparison. */
  readonly refused: number;
  /** The request had no effect because the cluster is unavailable. */
  readonly unavailable: number;
  /** The request may or may not have taken effect. */
  readonly outcomeUnknown: number;
  /** A login, a certificate or a permission check failed. */
  readonly notPermitted: number;
  /** `raftd`: address or data directory in use. */
  readonly inUse: number;
  /** The stored data or a backup is damaged, or the nodes' states differ. */
  readonly damaged: number;
  /** The disk is full, a write failed, or the data directory is not writable. */
  readonly diskFailed: number;
  /** `raftd`: the data belongs to another node or cluster, or the cluster refused this node. */
  readonly wrongIdentity: number;
  /** `elect`, `lock`: the leadership or lock was lost, and the command was stopped. */
  readonly grantLost: number;
  /** `elect`, `lock`: `--wait` expired before the leadership or lock was acquired. */
  readonly waitLimitPassed: number;
  /** `elect`, `lock`, `cron`: the cluster could not be reached. */
  readonly unreachable: number;
}
