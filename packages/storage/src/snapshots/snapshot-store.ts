import type { LogPosition, Snapshot } from '@raftd/raft';
import type { StorageError } from '../storage-error.js';

/**
 * Stores snapshots as sequences of opaque parts. Equal states must produce equal parts, so that the
 * checksum identifies the state on every node.
 *
 * A snapshot becomes current once a durable log write refers to it; older ones are then deleted. A
 * write error discards only that file and does not stop the node.
 */
export interface SnapshotStore {
  /** Starts a snapshot of the local state, discarding any unfinished one. */
  create(snapshot: Snapshot): SnapshotWriter;
  /**
   * Starts or resumes a download. Parts that were already received are kept, even across a restart.
   * Discards a partial download of any other snapshot. The previous writer must no longer be used.
   */
  resume(
    snapshot: Snapshot,
    done: (error: StorageError | undefined, writer: SnapshotWriter | undefined) => void,
  ): void;
  /**
   * Opens a finished snapshot. It stays readable until closed, even if a newer one replaces it
   * . If it does not exist, `done` gets neither an error nor a reader.
   */
  open(
    position: LogPosition,
    done: (error: StorageError | undefined, reader: SnapshotReader | undefined) => void,
  ): void;
}

/** Allows one call at a time. `done` is called exactly once, asynchronously. */
export interface SnapshotWriter {
  /** The number of parts written so far. */
  readonly parts: number;
  /** The running CRC-32 of all parts written so far, or 0 before the first. */
  readonly checksum: number;
  /** Appends a part. Its bytes must not change before `done` is called. */
  write(part: Uint8Array, done: (error: StorageError | undefined) => void): void;
  /** Appends several parts in one write. */
  writeAll(parts: readonly Uint8Array[], done: (error: StorageError | undefined) => void): void;
  /** Makes the snapshot durable, so that a log write may refer to it. */
  finish(done: (error: StorageError | undefined) => void): void;
  /** Discards an unfinished snapshot. A pending call still completes. */
  abort(): void;
}

/**
 * Reads a snapshot part by part. Only one call may be in progress at a time. Each call's `done`
 * callback runs exactly once, asynchronously.
 */
export interface SnapshotReader {
  /** The total number of parts. */
  readonly parts: number;
  readonly checksum: number;
  /** Seeks forward to the zero-based part number. */
  skipTo(part: number): void;
  /**
   * Reads the next part, which the caller may keep, or undefined after the last. A damaged part is
   * an error.
   */
  next(done: (error: StorageError | undefined, part: Uint8Array | undefined) => void): void;
  close(): void;
}

/** The maximum size of a snapshot part, which must fit in one network frame. */
export const PART_BYTES_MAX: number = 4 * 1024 * 1024;
