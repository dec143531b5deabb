import { parseToken, TOKEN_MAX } from './token.js';
import { UsageError } from './usage-error.js';

/**
 * Recovery actions. They can be set only by flags, so that a config file or environment variable
 * cannot repeat them at every start.
 */
export interface Repair {
  /** Joins as a new member if the data is unusable or the node was removed. */
  readonly rejoin: boolean;
  /** Starts a one-node cluster from this node's state. */
  readonly forceNewCluster: boolean;
  /** With `forceNewCluster`: new fencing tokens start above this one. */
  readonly fenceAbove: bigint | undefined;
}

export const NO_REPAIR: Repair = {
  rejoin: false,
  forceNewCluster: false,
  fenceAbove: undefined,
};

/** @throws {UsageError} */
export function checkRepair(
  rejoin: boolean,
  forceNewCluster: boolean,
  fenceAboveText: string | undefined,
): Repair {
  const fenceAbove = parseFenceAbove(fenceAboveText);
  if (fenceAbove !== undefined && !forceNewCluster) {
    throw new UsageError('INVALID_VALUE', '--fence-above requires --force-new-cluster');
  }
  return { rejoin, forceNewCluster, fenceAbove };
}

/** Parses the decimal token of `--fence-above`. */
export function parseFenceAbove(text: string | undefined): bigint | undefined {
  if (text === undefined) return undefined;
  const token = parseToken(text);
  if (token !== undefined) return token;
  const rule = `a whole number up to ${TOKEN_MAX}`;
  throw new UsageError(
    'INVALID_VALUE',
    `--fence-above: "${text}" must be a fencing token: ${rule}`,
  );
}
