import { RaftdError } from '@raftd/client';
import { ListenFailure } from '@raftd/node/internal';
import { UsageError } from '@raftd/node/internal/values';
import { InvalidOption } from '@raftd/raft';
import { NodeFault } from '@raftd/server';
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

export function exitReason(error: unknown): ExitReason {
  if (error instanceof UsageError) return reason(EXIT.usage, error.code, error);
  if (error instanceof InvalidOption) return reason(EXIT.usage, error.code, error);
  if (error instanceof StorageError) return reason(STORAGE_EXITS[error.code], error.code, error);
  if (error instanceof NodeFault) return faultReason(error);
  // A `RaftdError` here means that the cluster refused this node's request to join.
  if (error instanceof RaftdError) return reason(EXIT.wrongIdentity, error.code, error);
  if (error instanceof ListenFailure) return reason(LISTEN_EXITS[error.code], error.code, error);
  if (error instanceof Error) return reason(EXIT.internal, 'INTERNAL', error);
  return { exitCode: EXIT.internal, name: 'INTERNAL', message: String(error) };
}

/** Formats the reason as a single line. */
export function describeExit({ name, message }: ExitReason): string {
  return `raftd: ${name}: ${message.replace(/\s*\n\s*/g, ' ')}\n`;
}

function faultReason(fault: NodeFault): ExitReason {
  switch (fault.code) {
    case 'WRONG_IDENTITY':
      return reason(EXIT.wrongIdentity, fault.code, fault);
    case 'REMOVED':
      return reason(EXIT.wrongIdentity, fault.code, fault);
    case 'SNAPSHOT_UNUSABLE':
    case 'DATA_ROLLED_BACK':
    case 'STATE_DIVERGED':
      return reason(EXIT.damaged, fault.code, fault);
    case 'APPLY_FAILED':
      return reason(EXIT.internal, fault.code, fault);
    case 'STORAGE_FAILED':
      return fault.cause instanceof StorageError
        ? exitReason(fault.cause)
        : reason(EXIT.diskFailed, fault.code, fault);
  }
}

function reason(exitCode: number, name: string, error: Error): ExitReason {
  return { exitCode, name, message: error.message };
}
