import { parseToken, TOKEN_MAX } from './token.js';
import { UsageError } from './usage-error.js';

/**
 * Recovery actions. They can be set only by flags, so that a config file or environment variable
 * cannot repeat them at every start.
 */
export interface Repair {
  /** Joins as a new member if the data is unusable or the node was removed. */
  readonly rejoin: boolean;
  /** With `rejoin`: the id of the cluster to join, which may be unrelated to the data. */
  readonly rejoinCluster?: string | undefined;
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

export const CLUSTER_ID: RegExp = /^[0-9a-f]{32}$/i;

/**
 * Validates the recovery flags. `rejoin` is a string if `--rejoin` was given a cluster id.
 *
 * @throws {UsageError}
 */
export function checkRepair(
  rejoin: boolean | string,
  forceNewCluster: boolean,
  fenceAboveText: string | undefined,
): Repair {
  const fenceAbove = parseFenceAbove(fenceAboveText);
  if (fenceAbove !== undefined && !forceNewCluster) {
    throw new UsageError('INVALID_VALUE', '--fence-above requires --force-new-cluster');
  }
  if (typeof rejoin === 'boolean') return { rejoin, forceNewCluster, fenceAbove };
  const rejoinCluster = rejoin.trim().toLowerCase();
  if (CLUSTER_ID.test(rejoinCluster))
    return { rejoin: true, rejoinCluster, forceNewCluster, fenceAbove };
  const rule = 'give no value, or a cluster id of 32 hexadecimal digits';
  throw new UsageError('INVALID_VALUE', `--rejoin: "${rejoin}" is not a cluster id; ${rule}`);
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
