import type {
  DeleteRangeResult,
  DeleteResult,
  KeyValue,
  PutResult,
  RangePage,
} from '@raftd/client';
import { coreOf, deletePart, toRange } from '@raftd/client/internal';
import type { Answer, GuardSeen } from '../../storm/events.js';
import type { ClientOperation } from '../../storm/plan.js';
import { PLAIN_KEYS, keyName, keysBetween, leasedKeyName, type NamedRange } from '../names.js';
import { callOptions, type Outcome, sawRevision, seenRecord, type Worker } from '../worker.js';

type Get = Extract<ClientOperation, { readonly type: 'get' }>;

type Read = Promise<Outcome<KeyValue | undefined>>;

/** Reads and records the plain key with this number. */
export function get(worker: Worker, { key, stale }: Omit<Get, 'type'>): Read {
  return getNamed(worker, keyName(key), stale);
}

/** Reads and records the leased key with this number. */
export function getLeased(worker: Worker, { key, stale }: Omit<Get, 'type'>): Read {
  return getNamed(worker, leasedKeyName(key), stale);
}

/** Reads and records a key by its name. The read is linearizable unless `stale` is true. */
export function getNamed(worker: Worker, name: string, stale: boolean): Read {
  const consistency = stale ? 'stale' : 'linearizable';
  return worker.callLog.record(
    () => ({ type: 'get', key: name, stale }),
    () => worker.client.get(name, { ...callOptions(worker), consistency }),
    (record): Answer => {
      if (record !== undefined) sawRevision(worker, record.modRevision);
      return { type: 'record', record: record === undefined ? undefined : seenRecord(record) };
    },
  );
}

type Put = Extract<ClientOperation, { readonly type: 'put' }>;
type Delete = Extract<ClientOperation, { readonly type: 'delete' }>;
type DeleteRange = Extract<ClientOperation, { readonly type: 'delete-range' }>;

/** Puts the plain key with this number, and records the call. */
export function put(worker: Worker, { key }: Put): Promise<Outcome<PutResult>> {
  return putNamed(worker, keyName(key));
}

/** Puts a key by its name, without a lease or guard, and records the call. */
export function putNamed(worker: Worker, key: string): Promise<Outcome<PutResult>> {
  return recordPut(worker, { key }, (value) => worker.client.put(key, value, callOptions(worker)));
}

interface PutTerms {
  readonly key: string;
  /** The election and fencing token that guard the put. */
  readonly guarded?: GuardSeen;
  /** The id of the lease to attach the key to. */
  readonly lease?: string;
}

/** Records the put that `write` makes. The value to write is the operation id, which is unique. */
export function recordPut(
  worker: Worker,
  { key, guarded, lease }: PutTerms,
  write: (value: string) => Promise<PutResult>,
): Promise<Outcome<PutResult>> {
  return worker.callLog.record(
    (operation) => ({ type: 'put', key, value: String(operation), guarded, lease }),
    (operation) => write(String(operation)),
    ({ revision, version }): Answer => {
      sawRevision(worker, revision);
      return { type: 'written', revision, version };
    },
  );
}

export function deleteKey(worker: Worker, { key }: Delete): Promise<Outcome<DeleteResult>> {
  return deleteNamed(worker, keyName(key));
}

export function deleteNamed(worker: Worker, key: string): Promise<Outcome<DeleteResult>> {
  return worker.callLog.record(
    () => ({ type: 'delete', key }),
    () => worker.client.delete(key, callOptions(worker)),
    ({ revision, deleted }) => ({ type: 'deleted', revision, deleted }),
  );
}

export function deleteRange(
  worker: Worker,
  { from, to }: DeleteRange,
): Promise<Outcome<DeleteRangeResult>> {
  return deleteBetween(worker, keysBetween(from, to));
}

/** Sends one part of a range delete, which is atomic, and records it as a call. */
export function deleteBetween(
  worker: Worker,
  keys: NamedRange,
): Promise<Outcome<DeleteRangeResult>> {
  return worker.callLog.record(
    () => ({ type: 'delete-range', ...keys }),
    () => deletePart(coreOf(worker.client).requests, toRange(keys), [], callOptions(worker)),
    ({ revision, deleted, more }) => ({ type: 'deleted', revision, deleted, more }),
  );
}

/** The share of range reads that use small pages. */
const SMALL_PAGES_PERCENT = 40;
const SMALL_PAGE = 3;

/** Reads all plain keys, sometimes in small pages, and records them as one answer. */
export function range(worker: Worker): Promise<Outcome<RangePage>> {
  const limit = worker.rng.percent(SMALL_PAGES_PERCENT) ? SMALL_PAGE : undefined;
  return worker.callLog.record(
    () => ({ type: 'range', ...PLAIN_KEYS }),
    () => worker.client.rangeAll(PLAIN_KEYS, { ...callOptions(worker), limit }),
    ({ revision, records }) => {
      sawRevision(worker, revision);
      return { type: 'page', revision, records: records.map(seenRecord) };
    },
  );
}
