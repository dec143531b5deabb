import {
  type EtcdCompare,
  type EtcdDelete,
  etcdLeaseId,
  type EtcdOperation,
  type EtcdPut,
  type EtcdRange,
  type EtcdTxn,
  type KeyRange,
} from '@raftd/coordinator';
import {
  type ByteString,
  byteString,
  DEFAULT_WIRE_LIMITS,
  ETCD_KEY_BYTES_MAX,
  ETCD_TXN_DEPTH_MAX,
  type LeaseId,
} from '@raftd/protocol';
import { EtcdError, etcdError } from './errors.js';
import type {
  Compare,
  DeleteRangeRequest,
  Int64,
  Keys,
  PutRequest,
  RangeRequest,
  RequestOp,
  TxnRequest,
} from './messages.js';

// Validates etcd requests and converts them to the state machine's operations.

const { txnBytesMax, txnOperationsMax } = DEFAULT_WIRE_LIMITS;

// Indexed by the values of etcd's enums.
const SORT_TARGETS = ['key', 'version', 'createRevision', 'modRevision', 'value'] as const;
const IS_DESCENDING = [false, false, true];
const OPERATORS = ['=', '>', '<', '!='] as const;
const TARGETS = ['version', 'createRevision', 'modRevision', 'value', 'lease'] as const;

/** Converts a decimal 64-bit integer to a number, clamped to the safe integer range. */
export function toNumber(value: Int64 = '0'): number {
  return Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number(value), Number.MAX_SAFE_INTEGER));
}

/** Converts an etcd lease id to a raftd lease id. Returns undefined for 0, which means no lease. */
export function toLease(id: Int64 = '0'): LeaseId | undefined {
  return id === '0' ? undefined : etcdLeaseId(BigInt(id));
}

/** Converts a request's key. Throws `EtcdError` if it is empty or too long. */
export function toKey(key: Uint8Array): ByteString {
  if (key.length === 0) throw etcdError('emptyKey');
  if (key.length > ETCD_KEY_BYTES_MAX) throw etcdError('tooLarge');
  return byteString(key);
}

/** Returns a request's value unchanged. Throws `EtcdError` if it is too large. */
export function toValue(value: Uint8Array): Uint8Array {
  if (value.length > txnBytesMax) throw etcdError('tooLarge');
  return value;
}

/** The range of exactly one key. Its end is the next possible key. */
export function oneKey(key: ByteString): KeyRange {
  return { start: key, end: `${key}\0` as ByteString };
}

export function toKeyRange({ key, range_end }: Keys): KeyRange {
  const start = toKey(key);
  if (range_end.length === 0) return oneKey(start);
  const end = toKey(range_end);
  return { start, end: end === '\0' ? undefined : end };
}

/** Builds a range read. By default it returns all current records in ascending key order. */
export function rangeOf(keys: KeyRange, options: Partial<EtcdRange> = {}): EtcdRange {
  const filters = { minMod: 0, maxMod: 0, minCreate: 0, maxCreate: 0 };
  const view = { sortBy: 'key', descending: false, returns: 'records' } as const;
  return {
    type: 'range',
    revision: 0,
    skip: 0,
    limit: 0,
    ...view,
    ...filters,
    ...keys,
    ...options,
  };
}

/** A transaction that always runs one operation. */
export function txnOf(operation: EtcdOperation): EtcdTxn {
  return { type: 'txn', compares: [], success: [operation], failure: [] };
}

export function toRange(request: RangeRequest): EtcdRange {
  return rangeOf(toKeyRange(request), {
    revision: Math.max(0, toNumber(request.revision)),
    limit: Math.max(0, toNumber(request.limit)),
    sortBy: choose(SORT_TARGETS, request.sort_target, 'sort_target'),
    descending: choose(IS_DESCENDING, request.sort_order, 'sort_order'),
    returns: request.count_only ? 'count' : request.keys_only ? 'keys' : 'records',
    minMod: toNumber(request.min_mod_revision),
    maxMod: toNumber(request.max_mod_revision),
    minCreate: toNumber(request.min_create_revision),
    maxCreate: toNumber(request.max_create_revision),
  });
}

export function toPut(request: PutRequest): EtcdPut {
  const key = toKey(request.key);
  const lease = toLease(request.lease);
  if (request.ignore_value && request.value.length > 0) throw etcdError('valueProvided');
  if (request.ignore_lease && lease !== undefined) throw etcdError('leaseProvided');
  const value = request.ignore_value ? undefined : toValue(request.value);
  return {
    type: 'put',
    key,
    value,
    lease,
    keepLease: request.ignore_lease,
    previous: request.prev_kv,
  };
}

export function toDelete(request: DeleteRangeRequest): EtcdDelete {
  return { type: 'delete-range', ...toKeyRange(request), previous: request.prev_kv };
}

export function toTxn(request: TxnRequest): EtcdTxn {
  const txn = toNestedTxn(request, txnOperationsMax, 1);
  checkedWrites(txn);
  return txn;
}

/**
 * Converts a transaction. `limit` is the number of operations that it may have: the overall limit
 * minus the operations of its enclosing transactions.
 */
function toNestedTxn(
  { compare, success, failure }: TxnRequest,
  limit: number,
  depth: number,
): EtcdTxn {
  const left = limit - Math.max(compare.length, success.length, failure.length);
  if (left < 0 || depth > ETCD_TXN_DEPTH_MAX) throw etcdError('tooManyOperations');
  const toOperation = (operation: RequestOp): EtcdOperation => {
    if (operation.request_range) return toRange(operation.request_range);
    if (operation.request_put) return toPut(operation.request_put);
    if (operation.request_delete_range) return toDelete(operation.request_delete_range);
    if (operation.request_txn) return toNestedTxn(operation.request_txn, left, depth + 1);
    throw etcdError('keyNotFound');
  };
  return {
    type: 'txn',
    compares: compare.map(toCompare),
    success: success.map(toOperation),
    failure: failure.map(toOperation),
  };
}

function toCompare(compare: Compare): EtcdCompare {
  const shared = { ...toKeyRange(compare), operator: choose(OPERATORS, compare.result, 'result') };
  const target = choose(TARGETS, compare.target, 'target');
  if (target === 'lease') return { ...shared, target, operand: toLease(compare.lease) };
  if (target === 'value')
    return { ...shared, target, operand: toValue(compare.value ?? new Uint8Array()) };
  const { version, create_revision: createRevision, mod_revision: modRevision } = compare;
  return { ...shared, target, operand: toNumber({ version, createRevision, modRevision }[target]) };
}

type Write = EtcdPut | EtcdDelete;

/**
 * The maximum number of writes in a transaction's success or failure branch. The limit is needed
 * because the check for duplicate keys compares every pair of writes.
 */
const WRITES_MAX = 1024;

/**
 * Lists the writes that the operation may make. Throws if one execution could put a key twice, or
 * both put and delete it.
 */
function checkedWrites(operation: EtcdOperation): readonly Write[] {
  if (operation.type !== 'txn') return operation.type === 'range' ? [] : [operation];
  return [operation.success, operation.failure].flatMap((branch) => {
    const earlier: Write[] = [];
    for (const step of branch) {
      const writes = checkedWrites(step);
      if (earlier.length + writes.length > WRITES_MAX) throw etcdError('tooManyOperations');
      if (writes.some((a) => earlier.some((b) => overwrites(a, b) || overwrites(b, a)))) {
        throw etcdError('duplicateKey');
      }
      earlier.push(...writes);
    }
    return earlier;
  });
}

function overwrites(write: Write, put: Write): boolean {
  if (put.type !== 'put') return false;
  if (write.type === 'put') return write.key === put.key;
  return put.key >= write.start && (write.end === undefined || put.key < write.end);
}

function choose<T>(choices: readonly T[], value: number, field: string): T {
  const chosen = choices[value];
  if (chosen !== undefined) return chosen;
  throw new EtcdError('InvalidArgument', `raftd: ${field} must be from 0 to ${choices.length - 1}`);
}
