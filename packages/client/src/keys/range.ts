import type { QueryResult, Revision } from '@raftd/protocol';
import { toConsistency, toLimit } from '../arguments/values.js';
import type { CallBody } from '../calls/call-body.js';
import type { Answer, CallOptions, SubmitOptions } from '../calls/call.js';
import type { CallSender } from '../calls/typed-calls.js';
import type { Connection } from '../calls/connection.js';
import { mismatch, RaftdError } from '../base/errors.js';
import { readGuard } from './guards.js';
import { KeyValue } from './key-value.js';
import { type KeyRange, toRange } from './keys.js';
import type { GetOptions } from './kv.js';

export interface RangeOptions extends GetOptions {
  /** Records per page, from 1 to 10,000. Default: 1,000. */
  readonly limit?: number | undefined;
}

export interface RangePage {
  /** The revision at which the range was read. It is the same for all pages. */
  readonly revision: Revision;
  readonly records: readonly KeyValue[];
}

/**
 * A `CallSender` that also reports which connection answered. A range's later pages must be
 * requested on that connection, because only that node can continue the cursor.
 */
export interface TracedSender extends CallSender {
  submitTraced(
    body: CallBody,
    options: SubmitOptions,
  ): Promise<{ readonly answer: Answer; readonly from: Connection | undefined }>;
}

const RESTARTS_MAX = 3;

/**
 * Reads a key range page by page, with all pages at the same revision. Fails with CURSOR_EXPIRED if
 * the connection to the node that serves the pages is lost.
 */
export async function* range(
  caller: TracedSender,
  keys: KeyRange,
  options: RangeOptions,
): AsyncGenerator<RangePage, void, undefined> {
  const limit = toLimit(options.limit);
  const consistency = toConsistency(options.consistency);
  const asked = { type: 'range', ...toRange(keys), limit } as const;
  const confirm = readGuard(caller, options);
  const first = await caller.submitTraced({ type: 'query', consistency, query: asked }, options);
  let page = expectPage(first.answer);
  if (confirm !== undefined) await confirm();
  const via = first.from;
  for (;;) {
    yield { revision: page.revision, records: page.records.map((record) => new KeyValue(record)) };
    if (page.cursor === undefined) return;
    page = await nextPage(caller, page.cursor, via, options);
  }
}

/** Reads all pages of a range as one. Starts again up to `RESTARTS_MAX` times on CURSOR_EXPIRED. */
export async function rangeAll(
  caller: TracedSender,
  keys: KeyRange,
  options: RangeOptions & SubmitOptions,
): Promise<RangePage> {
  for (let restarts = 0; ; restarts += 1) {
    try {
      const records: KeyValue[] = [];
      let revision = 0 as Revision;
      for await (const page of range(caller, keys, options)) {
        revision = page.revision;
        for (const record of page.records) records.push(record);
      }
      return { revision, records };
    } catch (error) {
      const expired = error instanceof RaftdError && error.code === 'CURSOR_EXPIRED';
      if (!expired || restarts >= RESTARTS_MAX) throw error;
    }
  }
}

type Page = Extract<QueryResult, { readonly type: 'range' }>;

async function nextPage(
  caller: CallSender,
  cursor: string,
  via: Connection | undefined,
  options: CallOptions,
): Promise<Page> {
  const pinned = via === undefined ? {} : { via };
  // Later pages come from the same immutable snapshot as the first, so they need no quorum check.
  const query = { type: 'range-next', cursor } as const;
  const body = { type: 'query', consistency: 'stale', query } as const;
  return expectPage(await caller.submit(body, { ...options, ...pinned }));
}

function expectPage(answer: { readonly type: string }): Page {
  if (answer.type === 'range') return answer as Page;
  if (answer.type !== 'cursor-expired') throw mismatch('range', answer.type);
  throw new RaftdError('CURSOR_EXPIRED', 'the cursor has expired; read the range again');
}
