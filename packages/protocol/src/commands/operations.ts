import type {
  Compare,
  CompareOperator,
  Guard,
  KeySpan,
  LeaseId,
  Operation,
} from '@raftd/coordinator';
import { assertNever } from '../assert.js';
import { bytesOf } from '../wire/byte-string.js';
import { exceeded, invalid } from '../wire/decoded.js';
import {
  bound,
  bytes,
  choice,
  expectLength,
  key,
  list,
  name,
  natural,
  optional,
  packToken,
  row,
  taggedRow,
  token,
  unknownTag,
} from '../wire/fields.js';
import type { WireLimits } from '../wire/limits.js';
import { OPERATION } from '../wire/tags.js';

export function packOperation(operation: Operation): readonly unknown[] {
  switch (operation.type) {
    case 'put':
      return [OPERATION.put, bytesOf(operation.key), operation.value, operation.lease];
    case 'delete':
      return [OPERATION.delete, bytesOf(operation.key)];
    case 'delete-range': {
      const end = operation.end === undefined ? undefined : bytesOf(operation.end);
      return [OPERATION['delete-range'], bytesOf(operation.start), end];
    }
    case 'get':
      return [OPERATION.get, bytesOf(operation.key)];
    default:
      return assertNever(operation);
  }
}

function readOperation(value: unknown, limits: WireLimits): Operation {
  const fields = taggedRow(value, 'operation');
  switch (fields[0]) {
    case OPERATION.put:
      expectLength(fields, 'put', 4);
      return {
        type: 'put',
        key: key(fields[1], 'key', limits.keyBytesMax),
        value: bytes(fields[2], 'value', limits.valueBytesMax),
        lease: optionalLease(fields[3], limits),
      };
    case OPERATION.delete:
      expectLength(fields, 'delete', 2);
      return { type: 'delete', key: key(fields[1], 'key', limits.keyBytesMax) };
    case OPERATION['delete-range']:
      expectLength(fields, 'delete-range', 3);
      return {
        type: 'delete-range',
        start: bound(fields[1], 'start', limits.keyBytesMax),
        end: optional(fields[2], (end) => bound(end, 'end', limits.keyBytesMax)),
      };
    case OPERATION.get:
      expectLength(fields, 'get', 2);
      return { type: 'get', key: key(fields[1], 'key', limits.keyBytesMax) };
    default:
      throw unknownTag('operation', fields[0]);
  }
}

/** Validates a decoded value as a lease id. */
export function leaseId(value: unknown, limits: WireLimits): LeaseId {
  return name<LeaseId>(value, 'lease', limits.nameCharsMax);
}

/** Validates a decoded value as a lease id. Returns undefined for nil. */
export function optionalLease(value: unknown, limits: WireLimits): LeaseId | undefined {
  return value === null ? undefined : leaseId(value, limits);
}

const TARGETS: readonly Compare['target'][] = [
  'value',
  'version',
  'create-revision',
  'mod-revision',
];
const OPERATORS: readonly CompareOperator[] = ['=', '!=', '<', '>'];

export function packCompare(compare: Compare): readonly unknown[] {
  const target = TARGETS.indexOf(compare.target);
  const operator = OPERATORS.indexOf(compare.operator);
  return [target, bytesOf(compare.key), operator, compare.operand];
}

export function readCompare(value: unknown, limits: WireLimits): Compare {
  const fields = row(value, 'compare', 4);
  const target = choice(fields[0], 'target', TARGETS);
  const shared = {
    key: key(fields[1], 'key', limits.keyBytesMax),
    operator: choice(fields[2], 'operator', OPERATORS),
  };
  if (target === 'value') {
    return { target, ...shared, operand: bytes(fields[3], 'operand', limits.valueBytesMax) };
  }
  return { target, ...shared, operand: natural(fields[3], 'operand') };
}

export function packGuard(guard: Guard): readonly unknown[] {
  return [guard.election, packToken(guard.token)];
}

const NO_GUARDS: readonly Guard[] = [];

export function readGuards(value: unknown, limits: WireLimits): readonly Guard[] {
  if (Array.isArray(value) && value.length === 0) return NO_GUARDS;
  return list(value, 'guards', limits.txnOperationsMax, (item) => {
    const fields = row(item, 'guard', 2);
    return {
      election: name(fields[0], 'election', limits.nameCharsMax),
      token: token(fields[1], 'token'),
    };
  });
}

/** Reads both branches of a transaction. The limit applies to their total number of operations. */
export function readBranches(
  success: unknown,
  failure: unknown,
  limits: WireLimits,
): { readonly success: readonly Operation[]; readonly failure: readonly Operation[] } {
  if (!Array.isArray(success)) throw invalid('success', 'must be an array');
  if (!Array.isArray(failure)) throw invalid('failure', 'must be an array');
  const operations = success.length + failure.length;
  if (operations > limits.txnOperationsMax) {
    throw exceeded('operations', limits.txnOperationsMax, operations, 'items');
  }
  const read = (item: unknown): Operation => readOperation(item, limits);
  return {
    success: list(success, 'success', limits.txnOperationsMax, read),
    failure: list(failure, 'failure', limits.txnOperationsMax, read),
  };
}

/** The further ranges of a read or watch, as an optional last field. */
export function packOthers(others: readonly KeySpan[] | undefined): readonly unknown[] {
  return others ? [others.flatMap(({ start, end }) => [bytesOf(start), bytesOf(end)])] : [];
}

export function readOthers(value: unknown, limits: WireLimits): { others?: readonly KeySpan[] } {
  if (value === undefined) return {};
  const edges = list(value, 'others', 16, (it) => bound(it, 'others', limits.keyBytesMax));
  if (edges.length % 2 > 0) throw invalid('others', 'must have an end for each start');
  const ends = edges.filter((_, at) => at % 2 > 0);
  return { others: ends.map((end, at) => ({ start: edges[2 * at] ?? end, end })) };
}
