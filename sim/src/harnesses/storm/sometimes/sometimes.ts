/** The queues, budgets and refusals that protect against overload. */
const PROTECTIONS = [
  'command waits in the leader',
  'leader queue full during a leader change',
  'leader queue full',
  'user backlog full',
  'uncommitted entries at their limit',
  'log full until a snapshot',
  'too many pending queries',
  'too many requests on a connection',
  'write refused until an earlier one arrives',
  'late write refused after a later one',
  'leader refuses a new lease',
  'client delays a new lease',
  'request for a lease waits for an earlier one',
  'write waits in its client',
  'too many calls in a client',
  'renewal on its own connection',
  'turn budget spent on entries',
  'turn budget spent on replies',
  'turn budget spent on watches',
  'leader hands over for its slow disk',
] as const;

/** The name of a situation in which an overload protection took effect. */
export type Protection = (typeof PROTECTIONS)[number];

/**
 * Situations that must occur in a large run for it to be meaningful (Antithesis calls these
 * "sometimes" properties). They are listed here so that a count of zero can be reported.
 */
const SITUATIONS = [
  // elections
  'split vote',
  'candidate hears from a leader of the same term',
  'leader sees a term at least two higher',
  'two leaders of different terms at once',
  'vote refused because the candidate log is behind',
  'vote reply lost after it was durable',
  'crash between persist and send',
  'pre-vote granted',
  'pre-vote refused',
  'leader steps down without a quorum',
  'leader isolated by a one-way partition',
  'crashed leader reported down',
  'running leader reported down',
  // replication
  'follower truncates three or more entries',
  'old-term entry on a majority, not committed',
  'commit by the smallest quorum',
  'duplicate append arrives',
  'message of an older term discarded',
  'append refused with a hint',
  // snapshots
  'log begins with a snapshot',
  'snapshot sent',
  'snapshot download resumed',
  'snapshot interrupted by a crash',
  'snapshot ignored because the log already has its entries',
  'snapshot installed',
  'corrupt snapshot detected during a restore',
  'grant after a restore',
  // members
  'learner promoted',
  'voter replaced in a joint change',
  'joint change finished by another leader',
  'membership change rolled back',
  'leader crashes during a membership change',
  'leader removes itself',
  'removed node exits',
  'node rejoins with an empty disk',
  'replica states compared',
  // leadership transfers
  'leadership transfer completed',
  'leadership transfer failed',
  'leader transfers leadership on shutdown',
  // disk
  'unsynced write lost',
  'torn write truncated at startup',
  'corrupt record detected at startup',
  'wiped node refused by its peers',
  'node exits on a full disk',
  'write refused by the state quota',
  'node exits after a failed write',
  // reads and clients
  'read waits for a quorum round',
  'pending read aborted by loss of leadership',
  'lease read served',
  'lease read refused',
  'retry answered from the reply cache',
  'unknown outcome, write applied',
  'unknown outcome, write not applied',
  'watch fails with COMPACTED',
  // leases and fencing
  'lease expires while its holder is frozen',
  'two clients both consider themselves leader',
  'stale token refused by the resource',
  'guarded write fenced',
  'renewal arrives after the lease ended',
  'leader change within a TTL',
  'lease grace period starts after a disconnect',
  'lease renewed within its grace period',
  'grant revoked by another client',
  // locks and operators
  'several clients share a lock',
  'leadership transferred to a named candidate',
  'grant follows a pause',
  'grant follows a lock delay',
  'two holders overlap after an operator used --now',
  'leadership reclaimed by its previous holder',
  'new leader resumes from a checkpoint',
  'clock jumps forward',
  'clock jumps back',
  // users, the quota and the etcd API
  'command denied after a permission change',
  'read denied after a permission change',
  'state quota reached',
  'state trimmed',
  'etcd transaction applied',
  'past revision read from the disk',
  'past revision compacted',
  'lease id reused',
  'renewal finds a later lease with its id',
  'semaphore stores its permits',
  'unused semaphore removed',
  // cluster
  'request fails without a quorum',
  'all nodes down at once',
  'single-node cluster',
  'cluster of even size',
] as const;

/** The name of a situation that the coverage report counts. */
export type Sometimes = (typeof SITUATIONS)[number] | Protection;

/** All situations that the coverage report counts. */
export const SOMETIMES: readonly Sometimes[] = [...SITUATIONS, ...PROTECTIONS];

/** The number of times that each situation occurred. */
export class SometimesTally {
  readonly counts: Record<Sometimes, number> = zeroCounts(SOMETIMES);

  /** Counts one occurrence of a situation. */
  count(name: Sometimes): void {
    this.counts[name] += 1;
  }
}

export function zeroCounts<Name extends string>(names: readonly Name[]): Record<Name, number> {
  return Object.fromEntries(names.map((name) => [name, 0])) as Record<Name, number>;
}
