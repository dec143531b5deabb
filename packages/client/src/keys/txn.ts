import {
  type Compare,
  type CompareOperator,
  DEFAULT_WIRE_LIMITS,
  type Operation,
  type OperationResult,
  type Revision,
} from '@raftd/protocol';
import { checkFields, checkOptions } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkList, checkObject } from '../arguments/values.js';
import { command, dataCommand } from '../calls/typed-calls.js';
import type { CallContext } from '../core/contexts.js';
import { invalidArgument, limitExceeded } from '../base/errors.js';
import { forLeases } from '../leases/instances.js';
import { type Guarded, toGuards } from './guards.js';
import { KeyValue } from './key-value.js';
import { type Bytes, type KeyRange, toKey, toValue } from './keys.js';
import { type LeaseRef, toDeletedRange, toLeaseId, type WriteOptions } from './kv.js';

/**
 * A condition on one key. For a missing key, the version and both revisions are 0, and a `value`
 * comparison is false with `=` and true with `!=`.
 */
export type TxnCompare =
  | {
      readonly key: Bytes;
      readonly target: 'value';
      readonly operator: CompareOperator;
      readonly operand: Bytes;
    }
  | {
      readonly key: Bytes;
      readonly target: 'version' | 'create-revision' | 'mod-revision';
      readonly operator: CompareOperator;
      readonly operand: number;
    };

export type TxnOperation =
  | { readonly type: 'put'; readonly key: Bytes; readonly value: Bytes; readonly lease?: LeaseRef }
  | { readonly type: 'get'; readonly key: Bytes }
  | { readonly type: 'delete'; readonly key: Bytes }
  | ({ readonly type: 'delete-range' } & KeyRange);

/** Runs `then` if all comparisons hold, and `else` otherwise, atomically. */
export interface Txn extends Guarded {
  readonly compare?: readonly TxnCompare[];
  readonly then?: readonly TxnOperation[];
  readonly else?: readonly TxnOperation[];
}

export type TxnOperationResult =
  | Exclude<OperationResult, { readonly type: 'get' }>
  | { readonly type: 'get'; readonly record: KeyValue | undefined };

export interface TxnResult {
  readonly revision: Revision;
  /** True if `then` ran, and false if `else` ran. */
  readonly succeeded: boolean;
  /** The results of the operations that ran, in order. */
  readonly results: readonly TxnOperationResult[];
}

export async function txn(
  core: CallContext,
  asked: Txn,
  options: WriteOptions,
): Promise<TxnResult> {
  checkObject('txn', asked);
  checkFields(shapes.TXN, asked);
  checkOptions(shapes.WRITE, options);
  const compares = listOf('compare', asked.compare).map((one) => toCompare(one));
  const success = listOf('then', asked.then).map((one) => toOperation('then', one));
  const failure = listOf('else', asked.else).map((one) => toOperation('else', one));
  const limit = DEFAULT_WIRE_LIMITS.txnOperationsMax;
  const count = compares.length + success.length + failure.length;
  if (count > limit) throw limitExceeded('txn', limit, 'comparisons and operations');
  const guards = toGuards(options, ...guardSourcesOf(asked));
  const leases = guardSourcesOf(asked).map((source) => 'lease' in source && source.lease);
  const body = dataCommand(forLeases({ type: 'txn', compares, success, failure, guards }, leases));
  const { revision, succeeded, results } = await command(core.requests, 'txn', body, options);
  return { revision, succeeded, results: results.map(toResult) };
}

/**
 * Returns the objects in which a caller may have put a `guard` property (a fencing token to check):
 * the transaction and each of its operations. Each such token is checked for the whole transaction,
 * whichever branch runs.
 */
export function guardSourcesOf(asked: Txn): readonly object[] {
  return [asked, ...(asked.then ?? []), ...(asked.else ?? [])];
}

function listOf<T>(field: string, list: readonly T[] = []): readonly T[] {
  for (const one of checkList(field, list)) checkObject(field, one);
  return list;
}

const OPERATORS: ReadonlySet<unknown> = new Set<CompareOperator>(['=', '!=', '<', '>']);
const TARGETS: ReadonlySet<unknown> = new Set<TxnCompare['target']>([
  'value',
  'version',
  'create-revision',
  'mod-revision',
]);

function toCompare(compare: TxnCompare): Compare {
  checkFields(shapes.COMPARISON, compare);
  const key = toKey(compare.key);
  const { operator, target } = compare;
  if (!OPERATORS.has(operator)) {
    throw invalidArgument('compare', unknownChoice('operator', operator, OPERATORS));
  }
  if (!TARGETS.has(target)) {
    throw invalidArgument('compare', unknownChoice('target', target, TARGETS));
  }
  if (compare.target === 'value') {
    return { target: 'value', key, operator, operand: toValue(compare.operand) };
  }
  if (!Number.isSafeInteger(compare.operand) || compare.operand < 0) {
    throw invalidArgument('compare', `${compare.target} must be an integer of at least 0`);
  }
  return { target: compare.target, key, operator, operand: compare.operand };
}

function unknownChoice(field: string, value: unknown, choices: ReadonlySet<unknown>): string {
  return `has an unknown ${field}: ${String(value)}; use one of ${[...choices].join(', ')}`;
}

function toOperation(field: string, operation: TxnOperation): Operation {
  switch (operation.type) {
    case 'put': {
      checkFields(shapes.PUT_OPERATION, operation);
      const { key, value, lease } = operation;
      return { type: 'put', key: toKey(key), value: toValue(value), lease: toLeaseId(lease) };
    }
    case 'get':
    case 'delete':
      checkFields(shapes.KEY_OPERATION, operation);
      return { type: operation.type, key: toKey(operation.key) };
    case 'delete-range':
      return { type: 'delete-range', ...toDeletedRange(operation) };
    default: {
      const { type } = operation satisfies never as { readonly type: unknown };
      throw invalidArgument(field, `has an operation of an unknown type: ${String(type)}`);
    }
  }
}

function toResult(result: OperationResult): TxnOperationResult {
  if (result.type !== 'get') return result;
  const { record } = result;
  return { type: 'get', record: record === undefined ? undefined : new KeyValue(record) };
}
