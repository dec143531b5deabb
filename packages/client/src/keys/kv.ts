import type {
  ByteString,
  ClientCommand,
  Consistency,
  Guard,
  LeaseId,
  Revision,
} from '@raftd/protocol';
import { checkFields, checkOptions, isHandle } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkInteger, checkLeaseId } from '../arguments/values.js';
import type { CallOptions, SubmitOptions } from '../calls/call.js';
import { type CallSender, command, dataCommand, query } from '../calls/typed-calls.js';
import type { CallContext } from '../core/contexts.js';
import { isTransient, mayHaveHappened } from '../base/error-classes.js';
import { hasCode, invalidArgument, RaftdError } from '../base/errors.js';
import { forLeases } from '../leases/instances.js';
import { revoke } from '../leases/lease-commands.js';
import { type Guarded, readGuard, toGuards } from './guards.js';
import { KeyValue } from './key-value.js';
import {
  type ByteRange,
  type Bytes,
  type KeyRange,
  toKey,
  toRange,
  toSingleRange,
  toValue,
} from './keys.js';
import { splitAtRoots } from '../namespace/names.js';

/** A lease, or its id. */
export type LeaseRef = string | { readonly id: string };

export interface WriteOptions extends CallOptions, Guarded {}

export interface PutOptions extends WriteOptions {
  /** The key is deleted when this lease ends. */
  readonly lease?: LeaseRef | undefined;
  /**
   * Deletes the key after this many ms, from 500 ms to 24 h, using a new lease. Not with `lease`.
   */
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
  /** Always false, because the call deletes the whole range. */
  readonly more: boolean;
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

export async function get(
  caller: CallSender,
  key: Bytes,
  options: GetOptions,
): Promise<KeyValue | undefined> {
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
  checkOptions(shapes.WRITE, options);
  const asked = dataCommand({ type: 'delete', key: toKey(key), guards: toGuards(options) });
  const { revision, deleted } = await command(core.requests, 'delete', asked, options);
  return { revision, deleted };
}

export async function deleteRange(
  core: CallContext,
  range: KeyRange,
  options: WriteOptions,
): Promise<DeleteRangeResult> {
  checkOptions(shapes.DELETE_RANGE, options);
  const bounds = toDeletedRange(range);
  const guards = toGuards(options, range);
  const call = { signal: options.signal, timeoutMs: options.timeoutMs, partOf: bounds };
  let deleted = 0;
  try {
    for (;;) {
      const part = await deletePart(core.requests, bounds, guards, call);
      deleted += part.deleted;
      if (!part.more) return { revision: part.revision, deleted, more: false };
    }
  } catch (error) {
    if (deleted === 0 || !(error instanceof RaftdError) || error === call.signal?.reason)
      throw error;
    throw new RaftdError(error.code, `${error.message}; ${deleted} keys were already deleted`, {
      class: 'indeterminate',
      attempts: error.attempts,
      details: { ...error.details, deleted },
      cause: error,
    });
  } finally {
    core.requests.endRangeDelete(bounds);
  }
}

/** Deletes as many keys of a range as one log entry may. `more` is true if some remain. */
export async function deletePart(
  caller: CallSender,
  bounds: ByteRange,
  guards: readonly Guard[],
  call: SubmitOptions,
): Promise<DeleteRangeResult> {
  const asked = dataCommand({ type: 'delete-range', ...bounds, guards });
  try {
    const { revision, deleted, more } = await command(caller, 'delete-range', asked, call);
    return { revision, deleted, more };
  } catch (error) {
    // In a namespace, a range of several parts is deleted in a transaction, which has this limit.
    if (!(error instanceof RaftdError) || error.details['field'] !== 'keysPerEntryMax') throw error;
    for (const part of splitAtRoots(bounds)) {
      const done = await deletePart(caller, part, guards, call);
      if (done.deleted > 0) return { ...done, more: true };
    }
    return deletePart(caller, bounds, guards, call);
  }
}

export function toDeletedRange(range: KeyRange): ByteRange {
  checkFields(shapes.DELETED_BOUNDS, range);
  const bounds = toRange(range);
  // An unset or empty variable for the prefix must not widen the range.
  if ('prefix' in range && toKey(range.prefix, 'prefix').length === 0) {
    throw invalidArgument('prefix', "is empty; to delete every key, pass { start: '' }");
  }
  return bounds;
}

export async function put(
  core: CallContext,
  key: Bytes,
  value: Bytes,
  options: PutOptions,
): Promise<PutResult> {
  checkOptions(shapes.PUT, options);
  const asked: PutCommand = {
    type: 'put',
    key: toKey(key),
    value: toValue(value),
    lease: toLeaseId(options.lease),
    guards: toGuards(options),
  };
  const write = options.ifAbsent === true ? putIfAbsent : putAlways;
  const { ttlMs } = options;
  if (ttlMs === undefined)
    return await write(core.requests, forLeases(asked, [options.lease]), options);
  if (isHandle(options)) throw invalidArgument('options', 'must not be a lease; pass { lease }');
  if (asked.lease !== undefined) throw invalidArgument('ttlMs', 'cannot be combined with lease');
  return await withTtl(core, asked.key, ttlMs, options, (lease, call) =>
    write(core.requests, { ...asked, lease }, call),
  ).catch((error: unknown) => core.requests.explain(error, { write: [toSingleRange(key)] }));
}

async function putAlways(
  caller: CallSender,
  asked: PutCommand,
  call: SubmitOptions,
): Promise<PutResult> {
  const { revision, version } = await command(caller, 'put', dataCommand(asked), call);
  return { revision, version };
}

async function putIfAbsent(
  caller: CallSender,
  { key, value, lease, guards, instances }: PutCommand,
  call: SubmitOptions,
): Promise<PutResult> {
  const body = dataCommand({
    type: 'txn',
    compares: [{ target: 'version', key, operator: '=', operand: 0 }],
    success: [{ type: 'put', key, value, lease }],
    failure: [{ type: 'get', key }],
    guards,
    instances,
  });
  const { revision, succeeded, results } = await command(caller, 'txn', body, call);
  const existing = results[0]?.type === 'get' ? results[0].record : undefined;
  return { revision, version: existing?.version ?? 1, succeeded };
}

/**
 * Creates a lease and calls `write` with it. Both commands enter the queue at once, so that the
 * write keeps its place. Revokes the lease if the write certainly did not happen.
 */
async function withTtl(
  core: CallContext,
  key: ByteString,
  ttlMs: number,
  { signal, timeoutMs = core.options.timeoutMs, ifAbsent }: PutOptions,
  write: (lease: LeaseId, call: SubmitOptions) => Promise<PutResult>,
): Promise<PutResult> {
  checkInteger('ttlMs', ttlMs, 1);
  const { requests, ports } = core;
  const startMs = ports.clock.monotonicMs();
  const deadlineMs = requests.runningMs() + timeoutMs;
  // With `ifAbsent`, a put that is this late could miss another caller's key that has expired.
  const sendByMs = ifAbsent ? startMs + Math.max(timeoutMs, ttlMs) : undefined;
  const lease = ports.randomId() as LeaseId;
  const grant = dataCommand({ type: 'lease-grant', lease, ttlMs });
  const steps = Promise.allSettled([
    command(requests, 'lease-grant', grant, { signal, timeoutMs }),
    write(lease, { signal, timeoutMs, sendByMs, followsGrant: true }),
  ]);
  const checkIsLast = requests.followKey(key);
  const [granted, written] = await steps;
  const isLast = checkIsLast();
  const hadNoLease = written.status === 'rejected' && hasCode(written.reason, 'LEASE_NOT_FOUND');
  const giveUpLease = (): void => {
    if (granted.status === 'fulfilled') core.background(revoke(core, { id: lease }));
  };
  if (hadNoLease && granted.status === 'rejected') throw granted.reason;
  try {
    let result: PutResult;
    if (written.status === 'fulfilled') result = written.value;
    else {
      // An overload delays a lease, but not the writes behind it.
      const overload = hadNoLease ? requests.overload(startMs) : undefined;
      if (!hadNoLease || (!isLast && overload === undefined)) throw written.reason;
      if (!isLast) throw new RaftdError('OVERLOADED', `${OVERTAKEN}: ${overload}`);
      const leftMs = Math.max(1, Math.ceil(deadlineMs - requests.runningMs()));
      result = await write(lease, { signal, timeoutMs: leftMs, sendByMs });
    }
    if (result.succeeded !== false) return result;
    // An invalid TTL must fail even if the key exists.
    if (granted.status === 'rejected' && !isTransient(granted.reason)) throw granted.reason;
    giveUpLease();
    return result;
  } catch (error) {
    // Revoke the lease only if the write certainly failed, because revoking it would delete a
    // written key before its TTL ends.
    if (!mayHaveHappened(error)) giveUpLease();
    throw error;
  }
}

const OVERTAKEN = 'not written, because its lease was delayed until after a later write of the key';
