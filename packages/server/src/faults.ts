/** Why a node must exit. The CLI maps each code to an exit code. */
export type FaultCode =
  /** A write or sync failed, so the state on disk is unknown. */
  | 'STORAGE_FAILED'
  /** A committed entry could not be applied. Continuing would make replicas diverge. */
  | 'APPLY_FAILED'
  /** This data directory does not belong to the cluster that the peers form. */
  | 'WRONG_IDENTITY'
  /** This node was removed from the cluster. */
  | 'REMOVED'
  /** A snapshot that the log relies on cannot be read back. */
  | 'SNAPSHOT_UNUSABLE'
  /** The data directory lacks entries that this node has acknowledged. */
  | 'DATA_ROLLED_BACK'
  /** This node's state checksum differs from that of a majority. */
  | 'STATE_DIVERGED';

/** A fatal error. The node stops after passing it to `Ports.fatal`. */
export class NodeFault extends Error {
  readonly code: FaultCode;

  constructor(code: FaultCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.name = 'NodeFault';
    this.code = code;
  }
}

/** Whether the fault was caused by a full disk. */
export function isDiskFull({ cause }: NodeFault): boolean {
  return cause instanceof Error && 'code' in cause && cause.code === 'DISK_FULL';
}
