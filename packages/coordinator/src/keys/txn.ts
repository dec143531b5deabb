import { assertNever } from '../assert.js';
import type { ClientCommand, Guard, Operation } from '../commands/commands.js';
import { limitExceeded, refused } from '../commands/refusals.js';
import type { CommandResult, OperationResult, Refusal } from '../commands/results.js';
import { guardMissing } from '../elections/binds.js';
import { countIn } from '../etcd/ranges.js';
import { type Entry, revisionAfter } from '../state/entry.js';
import { recordBytes } from '../state/sizes.js';
import type { State } from '../state/state.js';
import type { ByteString, LeaseId, Settings } from '../types.js';
import { holds } from './compares.js';
import { deleteKey, deleteKeyRange, putKey, putRefusal } from './kv.js';

type Transaction = Extract<ClientCommand, { type: 'txn' }>;

/** Runs a transaction atomically at one revision. All validation precedes the first operation. */
export function onTxn(
  state: State,
  entry: Entry,
  settings: Settings,
  command: Transaction,
): CommandResult {
  const succeeded = command.compares.every((compare) => holds(state, compare));
  const operations = succeeded ? command.success : command.failure;
  const refusal =
    guardsMissing(state, command.guards, operations) ??
    operationsRefusal(state, settings, operations) ??
    replyRefusal(state, settings, operations);
  if (refusal !== undefined) return refused(refusal);
  const results = operations.map((operation) => execute(state, entry, settings, operation));
  return { type: 'txn', revision: revisionAfter(state, entry), succeeded, results };
}

/**
 * Returns a refusal if an operation writes under a prefix that requires a fencing token, and the
 * transaction does not include that token.
 */
function guardsMissing(
  state: State,
  guards: readonly Guard[],
  operations: readonly Operation[],
): Refusal | undefined {
  for (const operation of operations) {
    const refusal = guardMissing(state, guards, operation);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

/**
 * Validates the operations, and checks the limits on keys written per log entry and keys attached
 * per lease. Both counts are upper bounds: a key that is written twice counts twice, and detaching
 * a key from its lease does not lower the count.
 */
function operationsRefusal(
  state: State,
  settings: Settings,
  operations: readonly Operation[],
): Refusal | undefined {
  let touched = 0;
  const attaching = new Map<LeaseId, number>();
  for (const operation of operations) {
    if (operation.type === 'put') {
      const before = operation.lease === undefined ? 0 : (attaching.get(operation.lease) ?? 0);
      const refusal = putRefusal(state, settings, operation, before);
      if (refusal !== undefined) return refusal;
      if (operation.lease !== undefined) attaching.set(operation.lease, before + 1);
    }
    touched += operation.type === 'delete-range' ? countIn(state.keys, operation) : 1;
    if (touched > settings.keysPerEntryMax) return limitExceeded('keysPerEntryMax', settings);
  }
  return undefined;
}

/**
 * Returns a refusal if the total size of the `get` results would exceed the limit. A `get` of a key
 * that the transaction wrote earlier counts with the new size.
 */
function replyRefusal(
  state: State,
  settings: Settings,
  operations: readonly Operation[],
): Refusal | undefined {
  let bytes = 0;
  const changed = new Map<ByteString, number>();
  for (const operation of operations) {
    const { type } = operation;
    if (type === 'put') changed.set(operation.key, recordBytes(operation));
    else if (type === 'delete') changed.set(operation.key, 0);
    else if (type === 'get') {
      const record = state.keys.get(operation.key);
      const bytesNow = record === undefined ? 0 : recordBytes(record);
      bytes += changed.get(operation.key) ?? bytesNow;
    }
    if (bytes > settings.txnReplyBytesMax) return limitExceeded('txnReplyBytesMax', settings);
  }
  return undefined;
}

function execute(
  state: State,
  entry: Entry,
  settings: Settings,
  operation: Operation,
): OperationResult {
  switch (operation.type) {
    case 'put':
      return { type: 'put', version: putKey(state, entry, operation).version };
    case 'delete':
      return { type: 'delete', deleted: deleteKey(state, entry, operation.key, 'user') ? 1 : 0 };
    case 'delete-range': {
      const { deleted, more } = deleteKeyRange(state, entry, operation, settings.keysPerEntryMax);
      return { type: 'delete-range', deleted, more };
    }
    case 'get':
      return { type: 'get', record: state.keys.get(operation.key) };
    /* v8 ignore next */
    default:
      return assertNever(operation);
  }
}
