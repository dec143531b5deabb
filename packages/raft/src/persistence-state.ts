import type { Message } from './messages.js';
import type { HardState, LogIndex, LogStart, Term } from './types.js';

/**
 * What the disk holds, and what it will hold once the write in flight is done.
 * `durableIndex ≤ writtenIndex ≤ last index of the log`.
 */
export interface Persistence {
  /** The logs on disk and in memory match up to this index. */
  durableIndex: LogIndex;
  durableHardState: HardState;
  /** Like `durableIndex`, but including the write in flight. */
  writtenIndex: LogIndex;
  /**
   * The last index on disk once the write in flight completes. If it exceeds `writtenIndex`, the
   * disk has entries that were removed from the in-memory log, so the next write must truncate
   * them.
   */
  diskLastIndex: LogIndex;
  /** The hard state that will be on disk once the write in flight completes. */
  submittedHardState: HardState;
  /** Where the log on disk will begin once the write in flight completes. */
  submittedStart: LogStart | undefined;
  inFlight: WriteInFlight | undefined;
  /** Messages to send once the write in flight is durable. */
  afterWriteInFlight: Message[];
  /**
   * Messages to send once the next write is durable, because they depend on hard state that no
   * write has included yet.
   */
  afterNextWrite: Message[];
}

export interface WriteInFlight {
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  /**
   * The index that is durable once this write completes. It is `lastIndex`, unless the log was
   * truncated after the write started.
   */
  claimIndex: LogIndex;
  readonly hardState: HardState;
}

export function makePersistence(
  hardState: HardState,
  start: LogStart | undefined,
  lastIndex: LogIndex,
): Persistence {
  return {
    durableIndex: lastIndex,
    durableHardState: hardState,
    writtenIndex: lastIndex,
    diskLastIndex: lastIndex,
    submittedHardState: hardState,
    submittedStart: start,
    inFlight: undefined,
    afterWriteInFlight: [],
    afterNextWrite: [],
  };
}

export function forkPersistence(persistence: Persistence): Persistence {
  return {
    ...persistence,
    inFlight: persistence.inFlight && { ...persistence.inFlight },
    afterWriteInFlight: persistence.afterWriteInFlight.slice(),
    afterNextWrite: persistence.afterNextWrite.slice(),
  };
}
