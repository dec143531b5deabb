import { RaftdError } from '@raftd/protocol';
import { InvalidOption } from '@raftd/raft';
import { NodeFault } from '@raftd/server';
import { StorageError } from '@raftd/storage';
import { UsageError } from '../settings/usage-error.js';
import { ListenFailure } from './listen-failure.js';

const EXPECTED = [UsageError, InvalidOption, StorageError, NodeFault, RaftdError, ListenFailure];

/** The code and the message to report for an error that ended a node or its start. */
export function describeFailure(error: unknown): { code: string; message: string } {
  const isWrapper = error instanceof NodeFault && error.code === 'STORAGE_FAILED';
  if (isWrapper && error.cause instanceof StorageError) return describeFailure(error.cause);
  for (const type of EXPECTED) {
    if (error instanceof type) return { code: error.code, message: error.message };
  }
  return { code: 'INTERNAL', message: error instanceof Error ? error.message : String(error) };
}
