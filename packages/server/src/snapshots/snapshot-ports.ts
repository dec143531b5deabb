import type { LogPosition, Snapshot } from '@raftd/raft';

/**
 * Snapshot storage, implemented in `@raftd/storage`. Each reader or writer allows one call at a
 * time.
 */
export interface SnapshotStore {
  /** Starts a snapshot of the local state. */
  create(snapshot: Snapshot): SnapshotWriter;
  /** Starts or resumes a download. */
  resume(
    snapshot: Snapshot,
    done: (error: Error | undefined, writer: SnapshotWriter | undefined) => void,
  ): void;
  /** Opens a finished snapshot. If there is none, `done` gets neither an error nor a reader. */
  open(
    position: LogPosition,
    done: (error: Error | undefined, reader: SnapshotReader | undefined) => void,
  ): void;
}

export interface SnapshotWriter {
  /** The number of parts written so far. */
  readonly parts: number;
  /** A running checksum that covers all parts so far. */
  readonly checksum: number;
  write(part: Uint8Array, done: (error: Error | undefined) => void): void;
  /** Appends several parts in one write. */
  writeAll(parts: readonly Uint8Array[], done: (error: Error | undefined) => void): void;
  /** Makes the snapshot durable, so that the log can be compacted. */
  finish(done: (error: Error | undefined) => void): void;
  abort(): void;
}

export interface SnapshotReader {
  /** The total number of parts. */
  readonly parts: number;
  readonly checksum: number;
  skipTo(part: number): void;
  /** Reads the next part, or undefined after the last. A damaged part is an error. */
  next(done: (error: Error | undefined, part: Uint8Array | undefined) => void): void;
  close(): void;
}

/** The state at one index, readable in parts while entries are applied. */
export interface StateSnapshot {
  readonly index: number;
  /** Returns the next part, or undefined after the last. */
  next(): Uint8Array | undefined;
  /** Frees the old record versions that this snapshot keeps in memory. */
  release(): void;
}

/**
 * Rebuilds the state from snapshot parts. The current state is replaced only on `finish`. Both
 * methods throw on invalid or missing parts.
 */
export interface StateRestore {
  add(part: Uint8Array): void;
  finish(): void;
}
