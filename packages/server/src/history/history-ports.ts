/** A stored piece of history. It holds the changes of the revisions in (after, through]. */
export interface HistoryBlock {
  readonly after: number;
  readonly through: number;
  /** The number of events in the block. */
  readonly events: number;
  /** The encoded size. */
  readonly bytes: number;
}

/** History storage, implemented in `@raftd/storage`. Calls may complete in any order. */
export interface HistoryStore {
  /** The blocks that existed at startup. A crash may have left gaps between them. */
  readonly found: readonly HistoryBlock[];
  /** Stores a block. After a crash, the block is either whole or missing. */
  write(block: HistoryBlock, bytes: Uint8Array, done: (error: Error | undefined) => void): void;
  /** Reads a block. Passes an error to `done` if the block is damaged. */
  read(
    block: HistoryBlock,
    done: (error: Error | undefined, bytes: Uint8Array | undefined) => void,
  ): void;
  /** Makes the completed writes survive a power failure. */
  sync(done: (error: Error | undefined) => void): void;
  remove(block: HistoryBlock): void;
}
