import type { Violation } from '../scope.js';

/**
 * An immutable state of the whole cluster. Node states and messages are interned, and stored here
 * as numeric ids.
 */
export interface ClusterState {
  /** The id of each node's state, by position. */
  readonly nodes: readonly number[];
  /** Messages that may still arrive, in the order of sending. */
  readonly sent: readonly number[];
  /** At `term · nodes + position`: the position of the node voted for plus 1, or 0. */
  readonly votes: readonly number[];
  /** By term: the leader's position plus 1, or 0. */
  readonly leaders: readonly number[];
  /** The entries that any node has reported as committed, from index 1 on. */
  readonly committed: readonly CommittedEntry[];
  /** The number of crashes of each node, by position. */
  readonly crashes: readonly number[];
  readonly slowWrites: number;
  readonly campaigns: number;
  readonly values: number;
  readonly changes: number;
  readonly snapshots: number;
  readonly beats: number;
  readonly silences: number;
  readonly broken: Violation | undefined;
}

export interface CommittedEntry {
  readonly code: number;
  /** The term of the node that reported it first. */
  readonly committedIn: number;
}
