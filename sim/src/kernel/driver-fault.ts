/**
 * Deliberate bugs in the code that drives `Raft` (its storage, sending and applying). The tests
 * must detect each one.
 */
export type DriverFault =
  /** The disk acknowledges writes before they are durable, as if fsync were off. */
  | 'lying-disk'
  /** Votes and acknowledgements are sent before the write that they depend on completes. */
  | 'messages-before-write'
  /** The driver calls `persisted` before the write has completed. */
  | 'persisted-early'
  /** A restart keeps the term and forgets the vote. */
  | 'vote-forgotten'
  /** A restart forgets the last entry. */
  | 'tail-forgotten'
  /** A restart forgets the node's promise not to vote during a leader lease. */
  | 'promise-forgotten'
  /** Committed entries are applied a second time. */
  | 'applied-twice'
  /** Reads are answered before a quorum confirmed them. */
  | 'read-unconfirmed'
  /** Lease reads are served without checking that the leader lease is still valid. */
  | 'lease-unchecked';
