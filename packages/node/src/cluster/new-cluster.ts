import { type Coordinator, tokenBaseAt } from '@raftd/coordinator';
import type { MemberAddress } from '@raftd/protocol';
import {
  Bootstrap,
  type ClusterIdentity,
  type Configuration,
  type LogIndex,
  NO_INDEX,
  type Term,
} from '@raftd/raft';
import { seedDirectory } from '@raftd/storage';
import { addRecovery, type Recovery, knownRecoveries } from './markers.js';
import { clusterHash, drawIncarnation } from '../host/system.js';
import { UsageError } from '../settings/usage-error.js';

/**
 * Prepares the state for a restore or `--force-new-cluster`: ends all leases, locks, leaderships
 * and sessions. Returns the number above which new fencing tokens start. That number is the highest
 * of `above`, a value derived from the clock, and the highest token that may have been issued since
 * an earlier recovery of `directory`.
 */
export function resetForNewCluster(
  machine: Coordinator,
  directory: string,
  above: bigint | undefined,
): bigint {
  const byClock = tokenBaseAt(Date.now());
  const bases = [byClock, above ?? 0n, ...knownRecoveries(directory).map(highestSince)];
  const tokenBase = bases.reduce((highest, base) => (base > highest ? base : highest));
  const refusal = machine.beginNewCluster({ tokenBase: tokenBase as typeof byClock });
  if (refusal === undefined) return tokenBase;
  const reason = refusal.code === 'INVALID_ARGUMENT' ? `${refusal.field} ${refusal.reason}` : '';
  if (!machine.initialized) throw new UsageError('TOKEN_TOO_LOW', reason);
  let remedy = 'correct the clock, or pass --fence-above with a token above all issued ones';
  if (tokenBase > machine.state.token) {
    remedy = tokenBase === above ? 'pass a lower value for --fence-above' : 'correct the clock';
  }
  const message =
    `${reason}. New fencing tokens start above tokenBase, which is ${tokenBase} here. By default ` +
    `it is derived from this machine's clock (${new Date().toISOString()}). To continue, ${remedy}`;
  throw new UsageError('TOKEN_TOO_LOW', message);
}

/**
 * Returns an upper bound for the fencing tokens issued since a recovery. It assumes that the
 * cluster issued fewer tokens per millisecond than `tokenBaseAt` adds per millisecond.
 */
function highestSince({ tokenBase, atMs }: Recovery): bigint {
  const now = Date.now();
  return BigInt(tokenBase) + (tokenBaseAt(now) - tokenBaseAt(Math.min(atMs, now)));
}

export interface NewClusterOptions {
  readonly directory: string;
  /** The only initial member. */
  readonly member: MemberAddress;
  readonly machine: Coordinator;
  readonly term: Term;
  readonly by: Recovery['by'];
  /** The id of the cluster that this one replaces. */
  readonly supersedes?: string | undefined;
  readonly tokenBase: bigint;
  readonly onPart?: (part: Uint8Array) => void;
  /** Called with the path to which existing data was moved. */
  readonly onRetired?: (path: string) => void;
}

/**
 * Writes a data directory for a one-node cluster with the given state. Existing data is moved aside
 * only after the new data is durable.
 */
export async function seedNewCluster(options: NewClusterOptions): Promise<ClusterIdentity> {
  const { directory, member, machine, term } = options;
  const incarnation = drawIncarnation();
  const identity = bootstrapSingleNode(member, incarnation);
  const configuration: Configuration = {
    members: [{ ...member, incarnation, role: 'voter', replaces: undefined }],
  };
  const recovery: Recovery = {
    cluster: identity.clusterId,
    by: options.by,
    tokenBase: options.tokenBase.toString(),
    atMs: Date.now(),
    supersedes: options.supersedes,
  };
  const retired = await seedDirectory({
    directory,
    nodeId: member.id,
    incarnation,
    identity,
    snapshot: {
      index: machine.appliedIndex as LogIndex,
      term,
      clusterTimeMs: machine.clusterTimeMs,
      configuration,
      configurationIndex: NO_INDEX,
    },
    parts: partsOf(machine, options.onPart),
    // Record this recovery in `begun.json` once the new cluster's data is durable, just before it
    // replaces the old data.
    onWhole: () => addRecovery(directory, recovery),
  });
  if (retired !== undefined) options.onRetired?.(retired);
  return identity;
}

function bootstrapSingleNode({ id }: MemberAddress, incarnation: string): ClusterIdentity {
  const bootstrap = new Bootstrap({ self: { id, incarnation }, listed: [id], hash: clusterHash });
  const { outcome } = bootstrap;
  if (outcome.type !== 'formed')
    throw new Error(`could not create the single-node cluster; bootstrap result: ${outcome.type}`);
  return outcome.identity;
}

function* partsOf(
  machine: Coordinator,
  onPart: NewClusterOptions['onPart'],
): Generator<Uint8Array, void> {
  const state = machine.snapshot();
  try {
    for (let part = state.next(); part !== undefined; part = state.next()) {
      yield part;
      onPart?.(part);
    }
  } finally {
    state.release();
  }
}
