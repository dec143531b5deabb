import type { DeleteOperation, DeleteRangeOperation, PutOperation } from '../commands/commands.js';
import type { EndReason } from '../commands/events.js';
import { capacityReached, invalidArgument, refused } from '../commands/refusals.js';
import type { CommandResult, Refusal } from '../commands/results.js';
import { type Entry, revisionAfter } from '../state/entry.js';
import { storedRecord } from '../state/stored-record.js';
import { recordBytes } from '../state/sizes.js';
import type { State } from '../state/state.js';
import type { ByteString, KeyRecord, LeaseId, Revision, Settings } from '../types.js';

export function onPut(
  state: State,
  entry: Entry,
  settings: Settings,
  operation: PutOperation,
): CommandResult {
  const refusal = putRefusal(state, settings, operation, 0);
  if (refusal !== undefined) return refused(refusal);
  const record = putKey(state, entry, operation);
  return { type: 'put', revision: entry.revision, version: record.version };
}

export function onDelete(state: State, entry: Entry, operation: DeleteOperation): CommandResult {
  const deleted = deleteKey(state, entry, operation.key, 'user') ? 1 : 0;
  return { type: 'delete', revision: revisionAfter(state, entry), deleted };
}

/** Deletes at most `keysPerEntryMax` keys. The client repeats the command while `more` is set. */
export function onDeleteRange(
  state: State,
  entry: Entry,
  settings: Settings,
  operation: DeleteRangeOperation,
): CommandResult {
  const { deleted, more } = deleteKeyRange(state, entry, operation, settings.keysPerEntryMax);
  return { type: 'delete-range', revision: revisionAfter(state, entry), deleted, more };
}

/**
 * Validates a put. `attaching` counts the keys that earlier operations in the transaction attach to
 * the same lease.
 */
export function putRefusal(
  state: State,
  settings: Settings,
  operation: PutOperation,
  attaching: number,
): Refusal | undefined {
  if (operation.key === '') return invalidArgument('key', 'must not be empty');
  if (operation.lease === undefined) return undefined;
  const lease = state.leases.get(operation.lease);
  if (lease === undefined) return { code: 'LEASE_NOT_FOUND', lease: operation.lease };
  if (lease.ending) return { code: 'LEASE_ENDING', lease: operation.lease };
  if (lease.keys.has(operation.key)) return undefined;
  const isFull = lease.keys.size + attaching >= settings.keysPerLeaseMax;
  return isFull ? capacityReached('keysPerLeaseMax', settings) : undefined;
}

/** The record that a put at `revision` stores. */
export function nextRecord(
  previous: KeyRecord | undefined,
  { key, value, lease }: PutOperation,
  revision: Revision,
): KeyRecord {
  return storedRecord({
    // Reuse the previous record's key string, so that the key is stored only once.
    key: previous === undefined ? key : previous.key,
    value,
    createRevision: previous === undefined ? revision : previous.createRevision,
    modRevision: revision,
    version: previous === undefined ? 1 : previous.version + 1,
    lease,
  });
}

/**
 * Stores a key; validate with `putRefusal` first. A put without a lease detaches the key from its
 * previous lease.
 */
export function putKey(state: State, entry: Entry, operation: PutOperation): KeyRecord {
  const { key, lease } = operation;
  const previous = state.keys.get(key);
  const record = nextRecord(previous, operation, entry.revision);
  state.keys.set(key, record);
  state.keyBytes += recordBytes(record) - (previous === undefined ? 0 : recordBytes(previous));
  if (previous?.lease !== lease) {
    detach(state, key, previous?.lease);
    if (lease !== undefined) state.leases.get(lease)?.keys.add(key);
  }
  entry.events.push({ type: 'put', record, previous });
  return record;
}

export function deleteKey(state: State, entry: Entry, key: ByteString, reason: EndReason): boolean {
  const record = state.keys.get(key);
  if (record === undefined) return false;
  state.keys.delete(key);
  state.keyBytes -= recordBytes(record);
  detach(state, key, record.lease);
  entry.events.push({ type: 'delete', key, reason, previous: record });
  return true;
}

export function deleteKeyRange(
  state: State,
  entry: Entry,
  operation: DeleteRangeOperation,
  max: number,
): { readonly deleted: number; readonly more: boolean } {
  const { keys, more } = keysInRange(state, operation, max);
  for (const key of keys) deleteKey(state, entry, key, 'user');
  return { deleted: keys.length, more };
}

/** The first `max` keys of [start, end). */
export function keysInRange(
  state: State,
  range: { readonly start: ByteString; readonly end: ByteString | undefined },
  max: number,
): { readonly keys: readonly ByteString[]; readonly more: boolean } {
  const keys: ByteString[] = [];
  for (const [key] of state.keys.entries(range.start)) {
    if (range.end !== undefined && key >= range.end) break;
    if (keys.length === max) return { keys, more: true };
    keys.push(key);
  }
  return { keys, more: false };
}

function detach(state: State, key: ByteString, lease: LeaseId | undefined): void {
  if (lease !== undefined) state.leases.get(lease)?.keys.delete(key);
}
