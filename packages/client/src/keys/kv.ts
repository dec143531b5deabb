import type { ClientCommand, Consistency, LeaseId, Revision } from '@raftd/protocol';
import type { CallOptions } from '../calls/call.js';
import { checkCall } from '../calls/check-call.js';
import { type Caller, command, dataCommand, query } from '../calls/caller.js';
import { invalidArgument } from '../errors.js';
import { KeyValue } from './key-value.js';
import {
  type ByteRange,
  type Bytes,
  checkName,
  type KeyRange,
  toKey,
  toRange,
  toValue,
} from './keys.js';
import type { CallContext } from '../contexts.js';
import { type Guarded, readGuard, toGuards } from './guards.js';
import { checkOptions } from '../options/check-options.js';
import * as shapes from '../options/shapes.js';

/** A lease, or its id. */
export type LeaseRef = string | { readonly id: string };

export interface WriteOptions extends CallOptions, Guarded {}

export interface PutOptions extends WriteOptions {
  /** The key is deleted when this lease ends. */
  readonly lease?: LeaseRef | undefined;
  /** Deletes the key after this many ms, using a new lease. Ignored if `lease` is set. */
  readonly ttlMs?: number | undefined;
  /** Writes only if the key does not exist. The result's `succeeded` is true if it was written. */
  readonly ifAbsent?: boolean | undefined;
}

export interface ReadOptions extends CallOptions {
  /** `linearizable` (default) sees all completed writes. `stale` reads any node's local state. */
  readonly consistency?: Consistency | undefined;
}

export interface GetOptions extends ReadOptions, Guarded {}

export interface PutResult {
  readonly revision: Revision;
  readonly version: number;
  /**
   * With `ifAbsent`, whether the key was written. If not, `version` is that of the existing key.
   */
  readonly succeeded?: boolean;
}

export interface DeleteResult {
  readonly revision: Revision;
  /** The number of keys deleted. */
  readonly deleted: number;
}

export interface DeleteRangeResult extends DeleteResult {
  /** True if the limit per call was reached. Call again to delete the rest. */
  readonly more: boolean;
}

export function checkLeaseId(field: string, id: unknown): LeaseId {
  return checkName(field, id) as LeaseId;
}

/**
 * Returns the id of `lease`, or undefined if it is undefined. Throws for an invalid value, because
 * ignoring it would write a key that never expires.
 */
export function toLeaseId(lease: LeaseRef | undefined): LeaseId | undefined {
  if (lease === undefined) return undefined;
  const id: unknown = typeof lease === 'object' && lease !== null ? lease.id : lease;
  if (typeof id === 'string') return checkLeaseId('lease', id);
  throw invalidArgument('lease', 'must be a lease or a lease id');
}

export type PutCommand = Extract<ClientCommand, { readonly type: 'put' }>;

/** Validates the arguments of a put. */
export function toPut(key: Bytes, value: Bytes, options: PutOptions): PutCommand {
  return {
    type: 'put',
    key: toKey(key),
    value: toValue(value),
    lease: toLeaseId(options.lease),
    guards: toGuards(options),
  };
}

export async function get(
  caller: Caller,
  key: Bytes,
  options: GetOptions,
): Promise<KeyValue | undefined> {
  checkCall(options);
  const confirm = readGuard(caller, options);
  const { record } = await query(caller, 'get', { type: 'get', key: toKey(key) }, options);
  if (confirm !== undefined) await confirm();
  return record === undefined ? undefined : new KeyValue(record);
}

export async function deleteKey(
  core: CallContext,
  key: Bytes,
  options: WriteOptions,
): Promise<DeleteResult> {
  checkCall(options);
  checkOptions(core, shapes.WRITE, options);
  const asked = dataCommand({ type: 'delete', key: toKey(key), guards: toGuards(options) });
  const { revision, deleted } = await command(core.requests, 'delete', asked, options);
  return { revision, deleted };
}

export async function deleteRange(
  core: CallContext,
  range: KeyRange,
  options: WriteOptions,
): Promise<DeleteRangeResult> {
  checkCall(options);
  checkOptions(core, shapes.DELETE_RANGE, options);
  const bounds = toDeletedRange(core, range);
  const guards = toGuards(options, range);
  const asked = dataCommand({ type: 'delete-range', ...bounds, guards });
  const { revision, deleted, more } = await command(core.requests, 'delete-range', asked, options);
  return { revision, deleted, more };
}

/**
 * Validates a range to delete. Rejects `prefix` combined with `start` or `end`, because ignoring
 * either would delete more keys than the caller intended.
 */
export function toDeletedRange(core: CallContext, range: KeyRange): ByteRange {
  checkOptions(core, shapes.DELETED_BOUNDS, range);
  const bounds = toRange(range);
  const { start, end } = range as { readonly start?: Bytes; readonly end?: Bytes };
  if ('prefix' in range && (start !== undefined || end !== undefined)) {
    throw invalidArgument('prefix', 'cannot be combined with start or end');
  }
  return bounds;
}
