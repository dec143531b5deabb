/**
 * Situations that must occur in a large run for it to be meaningful (Antithesis calls these
 * "sometimes" properties). They are listed here so that a count of zero can be reported.
 */
export const SOMETIMES = [
  // elections
  'split vote',
  'candidate meets a leader of its own term',
  'leader meets a term two above its own',
  'two leaders of different terms at once',
  'vote refused for the log',
  'vote reply lost after it was durable',
  'crash between persist and send',
  'pre-vote granted',
  'pre-vote refused',
  'leader steps down without a quorum',
  'leader cut off one way',
  'crashed leader reported down',
  'running leader reported down',
  // replication
  'follower truncates three or more',
  'old-term entry on a majority, not committed',
  'commit by the smallest quorum',
  'duplicate append arrives',
  'message of an older term discarded',
  'append refused with a hint',
  // snapshots
  'log begins with a snapshot',
  'snapshot sent',
  'snapshot resumed after a part',
  'snapshot interrupted by a crash',
  'snapshot came in vain, the log has it',
  'snapshot installed',
  'damaged snapshot refused at a restore',
  'grant after a restore',
  // members
  'learner promoted',
  'voter replaced in a joint change',
  'joint change finished by another leader',
  'change of members rolled back',
  'leader dies during a change of members',
  'leader removes itself',
  'removed node ends',
  'node comes back with an empty disk',
  'states compared',
  // hand-overs
  'transfer done',
  'transfer failed',
  'leader told to stop hands over',
  // disk
  'unsynced write lost',
  'torn tail cut at start',
  'damaged record refused at start',
  'wiped node refused by its peers',
  'full disk ends a node',
  'write refused for want of room',
  'failed write ends a node',
  // reads and clients
  'read waits for a quorum round',
  'read ends with its leader',
  'lease read served',
  'lease read refused',
  'retry answered from the kept reply',
  'unknown outcome, effect there',
  'unknown outcome, effect not there',
  'watch ends because the window moved on',
  // leases and fencing
  'lease expires while its holder is frozen',
  'two clients believe to lead',
  'stale token refused by the resource',
  'guarded write fenced',
  'renewal too late',
  'leader change within a TTL',
  'grace begins with the end of a connection',
  'lease renewed within its grace',
  'grant ended by a stranger',
  // locks and operators
  'several share a lock',
  'leadership handed to a candidate by name',
  'grant follows a pause',
  'grant follows a lock delay',
  'two overlap because an operator did not wait',
  'leadership taken back',
  'work taken over at a checkpoint',
  'clock jumps forward',
  'clock jumps back',
  // cluster
  'no majority, no progress',
  'all nodes down at once',
  'cluster of one',
  'cluster of even size',
] as const;

export type Sometimes = (typeof SOMETIMES)[number];

/** The number of times that each situation occurred. */
export class SometimesTally {
  readonly #counts: Record<Sometimes, number>;

  constructor() {
    const counts: Partial<Record<Sometimes, number>> = {};
    for (const name of SOMETIMES) counts[name] = 0;
    this.#counts = counts as Record<Sometimes, number>;
  }

  count(name: Sometimes): void {
    this.#counts[name] += 1;
  }

  get counts(): Readonly<Record<Sometimes, number>> {
    return this.#counts;
  }
}
