import type { EtcdOutput, EtcdRange, EtcdResult, EtcdTxn } from '@raftd/coordinator';
import { type ByteString, DEFAULT_WIRE_LIMITS, etcdBytes, type QueryResult } from '@raftd/protocol';
import type { Backend } from '../backend.js';
import type { Call } from '../call.js';
import { etcdError } from './errors.js';
import { oneKey, txnOf } from './operations.js';
import { recordBytes, ResponseSize } from './response-size.js';

type Status = Extract<QueryResult, { readonly type: 'etcd-status' }>;

const STATUS = { type: 'etcd-status', progress: false } as const;

/**
 * Reads the store's current and compacted revisions. If there is no Raft leader, reads this node's
 * local state instead, so that watches can still be created.
 */
export function storeStatus(backend: Backend): Promise<Status> {
  return backend.node.hasLeader
    ? backend.query('etcd-status', STATUS)
    : backend.queryLocally('etcd-status', STATUS);
}

/** Enables the etcd API in the state machine, unless this node's state shows that it is enabled. */
export async function enableEtcd(backend: Backend): Promise<void> {
  const status = await backend.queryLocally('etcd-status', STATUS).catch(() => undefined);
  if (status?.compacted === undefined)
    await backend.command('etcd-result', { type: 'etcd-enable' });
  backend.node.isEtcdEnabled = true;
}

/** Commits a transaction through the Raft log. Throws `EtcdError` if it is too large. */
export function write(
  backend: Backend,
  txn: EtcdTxn,
  signal?: () => AbortSignal,
): Promise<EtcdResult> {
  checkSize(txn);
  return backend.command('etcd-result', { type: 'etcd-txn', txn }, signal);
}

/** Runs a read-only transaction. With `serializable`, this node's own state is tried first. */
export async function read(
  backend: Backend,
  txn: EtcdTxn,
  serializable = false,
): Promise<EtcdResult> {
  checkSize(txn);
  const query = { type: 'etcd-read', txn } as const;
  if (serializable) {
    const { hasLeader, seenRevision } = backend.node;
    const reading = backend.queryLocally('etcd-result', query);
    if (!hasLeader) return reading;
    // Like etcd, return a serializable read only if it includes all writes that this node has
    // acknowledged. Otherwise fall back to a linearizable read.
    const result = await reading.catch(() => undefined);
    if (result !== undefined && result.revision >= seenRevision) return result;
  }
  return backend.query('etcd-result', query);
}

function checkSize(txn: EtcdTxn): void {
  if (etcdBytes(txn) > DEFAULT_WIRE_LIMITS.txnBytesMax) throw etcdError('tooLarge');
}

/** Reads the remaining pages of ranges that did not fit in one reply from the cluster. */
export class Pager {
  readonly #backend: Backend;
  readonly #serializable: boolean;
  readonly #size: ResponseSize;
  /**
   * The results of the first reply, until `complete` adds their size to `#size`. It does that only
   * if it has to read more pages.
   */
  #uncounted: readonly EtcdOutput[];

  constructor(call: Call, { outputs }: EtcdResult, serializable: boolean) {
    this.#backend = call.backend;
    this.#serializable = serializable;
    this.#size = new ResponseSize(call, 'set a limit and read the range in pages');
    this.#uncounted = outputs;
  }

  /** Stops counting the pages that were read against the call's memory. */
  release(): void {
    this.#size.release();
  }

  /**
   * Completes a range read whose first page is `first`, by reading the remaining pages at the same
   * revision.
   */
  async complete(range: EtcdRange, first: EtcdOutput): Promise<EtcdOutput> {
    if (first.truncated !== 'size') return first;
    for (const output of this.#uncounted) this.#count(output);
    this.#uncounted = [];
    const records = [...first.records];
    const revision = range.revision || first.revision;
    let page = first;
    while (page.truncated === 'size') {
      const rest = {
        ...range,
        ...positionAfter(range, records),
        revision,
        limit: range.limit && range.limit - records.length,
      };
      page = (await read(this.#backend, txnOf(rest), this.#serializable)).outputs[0] as EtcdOutput;
      for (const record of page.records) records.push(record);
      this.#count(page);
    }
    return { ...first, records, truncated: page.truncated };
  }

  /** Adds the size of the records to the size of the response. */
  #count({ records }: EtcdOutput): void {
    this.#size.add(records.reduce((sum, record) => sum + recordBytes(record), 0));
  }
}

function positionAfter(range: EtcdRange, records: EtcdOutput['records']): Partial<EtcdRange> {
  const last = records.at(-1);
  if (range.sortBy !== 'key' || last === undefined) return { skip: records.length };
  return range.descending ? { end: last.key } : { start: oneKey(last.key).end as ByteString };
}
