import type { HeldLease } from '../leases/held-lease.js';

/**
 * The key of the `Leadership` property that holds its `GrantView`. `@raftd/fencing` uses it too.
 */
export const GRANT_VIEW: symbol = Symbol.for('raftd.standing');

interface Successor {
  readonly token: bigint;
  readonly holder: string;
}

/** The last change of a shard count. Its token is between those of the old and new holders. */
export interface CountChange extends Successor {
  /** The lock that issued the token. */
  readonly lock: string;
  /** The locks of the shards of all earlier counts. */
  readonly shards: readonly string[];
}

/** What a fencing guard must know of a grant besides its token. */
export interface GrantView {
  readonly isShared: boolean;
  readonly lease: HeldLease;
  /** If this lock was acquired together with others, all locks of that set. */
  set?: readonly object[];
  countChange?: CountChange | undefined;
  /** Set for the leadership of a job. Returns the promise that the writer must get. */
  onWrite?: (<T>(writing: Promise<T>) => Promise<T>) | undefined;
  /** For the leadership of a job, the object that its function gets. */
  forJob?: object;
  isHeld(): boolean;
  isLost(): boolean;
  /** Marks the grant as lost, because a guard cannot accept its writes. */
  lose(): void;
  /** Whether this process also has a client of another cluster. */
  usesOtherCluster(): boolean;
  /**
   * Asks the cluster for the holders. If this grant is not among them, marks it as lost and returns
   * the newest holder with a higher token, if there is one.
   */
  successor(): Promise<Successor | undefined>;
}

/** The view that guards read from a `Leadership`. */
export function viewIn(leadership: object): GrantView {
  return Reflect.get(leadership, GRANT_VIEW) as GrantView;
}
