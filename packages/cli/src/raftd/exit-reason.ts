import { RaftdError } from '@raftd/protocol';
import { describeFailure, ListenFailure } from '@raftd/node/internal';
import { UsageError } from '@raftd/node/internal/values';
import { InvalidOption } from '@raftd/raft';
import { type FaultCode, NodeFault } from '@raftd/server';
import { StorageError } from '@raftd/storage';
import { EXIT } from '../exit-codes.js';
import { STORAGE_EXITS } from '../storage-exits.js';

/** Why the process exits: the exit code, and the error name and message to print. */
export interface ExitReason {
  readonly exitCode: number;
  readonly name: string;
  readonly message: string;
}

const LISTEN_EXITS: Readonly<Record<ListenFailure['code'], number>> = {
  ADDRESS_IN_USE: EXIT.inUse,
  ADDRESS_NOT_AVAILABLE: EXIT.usage,
  NOT_PERMITTED: EXIT.usage,
  LISTEN_FAILED: EXIT.internal,
};

const FAULT_EXITS: Readonly<Record<FaultCode, number>> = {
  WRONG_IDENTITY: EXIT.wrongIdentity,
  REMOVED: EXIT.wrongIdentity,
  SNAPSHOT_UNUSABLE: EXIT.damaged,
  DATA_ROLLED_BACK: EXIT.damaged,
  STATE_DIVERGED: EXIT.damaged,
  APPLY_FAILED: EXIT.internal,
  STORAGE_FAILED: EXIT.diskFailed,
};

export function exitReason(error: unknown): ExitReason {
  const { code, message } = describeFailure(error);
  return { exitCode: exitCodeOf(error), name: code, message };
}

/** Formats the reason as a single line. */
export function describeExit({ name, message }: ExitReason): string {
  return `raftd: ${name}: ${message.replace(/\s*\n\s*/g, ' ')}\n`;
}

function exitCodeOf(error: unknown): number {
  if (error instanceof UsageError || error instanceof InvalidOption) return EXIT.usage;
  if (error instanceof StorageError) return STORAGE_EXITS[error.code];
  if (error instanceof NodeFault) {
    const isWrapper = error.code === 'STORAGE_FAILED' && error.cause instanceof StorageError;
    return isWrapper ? exitCodeOf(error.cause) : FAULT_EXITS[error.code];
  }
  // A `RaftdError` here means that the cluster refused this node's request to join.
  if (error instanceof RaftdError) return EXIT.wrongIdentity;
  return error instanceof ListenFailure ? LISTEN_EXITS[error.code] : EXIT.internal;
}
