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
   * The last index on disk after the write in flight. If it exceeds `writtenIndex`, the next write
   * must truncate.
   */
  diskLastIndex: LogIndex;
  /** The hard state on disk after the write in flight. */
  submittedHardState: HardState;
  /** Where the log on disk begins after the write in flight. */
  submittedStart: LogStart | undefined;
  inFlight: WriteInFlight | undefined;
  /** Messages to send once the write in flight is durable. */
  afterWriteInFlight: Message[];
  /** Messages that depend on hard state that has not been submitted yet. */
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
