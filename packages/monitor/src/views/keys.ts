import { isUtf8 } from 'node:buffer';
import type { ByteString, KeyRecord } from '@raftd/coordinator';
import type { JobRow, KeyRow, Page } from '@raftd/dashboard';
import { scan } from '../scan.js';
import { mayObserve } from '../viewer.js';
import { oldestHolder } from './elections.js';
import { type ListQuery, PAGE_ROWS } from './list-query.js';

const PREVIEW_BYTES = 120;
const DETAIL_BYTES = 64 * 1024;

/** Where `client.schedule()` keeps its state. */
const JOB_PREFIX = 'schedule/';
const JOB_BYTES_MAX = 1_024;

const idOf = (key: string): string => Buffer.from(key, 'latin1').toString('base64url');
const keyOf = (id: string): ByteString =>
  Buffer.from(id, 'base64url').toString('latin1') as ByteString;

/** Keys that start with the search text. */
export function listKeys(query: ListQuery): Promise<Page<KeyRow>> {
  return page(query, query.search, (record) => keyRow(query, record, PREVIEW_BYTES));
}

export function keyDetail(query: ListQuery, id: string): KeyRow | null {
  const key = keyOf(id);
  const record = query.viewer.may({ type: 'get', key }) ? query.state.keys.get(key) : undefined;
  return record === undefined ? null : keyRow(query, record, DETAIL_BYTES);
}

export function listJobs(query: ListQuery): Promise<Page<JobRow>> {
  return page(query, JOB_PREFIX, (record) => jobRow(query, record));
}

async function page<Row>(
  { state, viewer, from }: ListQuery,
  prefixText: string,
  toRow: (record: KeyRecord) => Row | undefined,
): Promise<Page<Row>> {
  const prefix = Buffer.from(prefixText).toString('latin1');
  const range = { prefix, from: keyOf(from), limit: PAGE_ROWS };
  const { rows, next } = await scan(state.keys, range, (record) =>
    viewer.may({ type: 'get', key: record.key }) ? toRow(record) : undefined,
  );
  return { rows, next: next && idOf(next) };
}

function keyRow({ state }: ListQuery, record: KeyRecord, bytesMax: number): KeyRow {
  const { key, value, version, modRevision } = record;
  const lease = record.lease === undefined ? undefined : state.leases.get(record.lease);
  let end = bytesMax;
  // Do not cut a UTF-8 sequence.
  while (end > bytesMax - 3 && ((value[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  const shown = Buffer.from(value.subarray(0, end));
  const isBinary = !isText(shown);
  return {
    id: idOf(key),
    key: keyText(key),
    value: shown.toString(isBinary ? 'hex' : 'utf8'),
    isBinary,
    isTruncated: value.length > end,
    bytes: value.length,
    version,
    modRevision,
    remainingMs: lease && Math.max(0, lease.expiresAtMs - state.clusterTimeMs),
  };
}

function isText(bytes: Buffer): boolean {
  return isUtf8(bytes) && !bytes.includes(0);
}

function keyText(key: string): string {
  const bytes = Buffer.from(key, 'latin1');
  return isText(bytes) ? bytes.toString() : `0x${bytes.toString('hex')}`;
}

/** Returns undefined unless the key holds the state of a schedule that matches the search. */
function jobRow({ state, viewer, search }: ListQuery, record: KeyRecord): JobRow | undefined {
  const name = keyText(record.key.slice(JOB_PREFIX.length));
  if (!name.toLowerCase().includes(search.toLowerCase())) return undefined;
  const stored = parseJob(record.value);
  const atMs = typeof stored?.['tick'] === 'string' ? Date.parse(stored['tick']) : Number.NaN;
  if (Number.isNaN(atMs)) return undefined;
  const count = (field: string): number =>
    typeof stored?.[field] === 'number' ? stored[field] : 0;
  const worker = oldestHolder(state.elections.get(name)) ?? null;
  return {
    name,
    worker: mayObserve(viewer, name) ? worker : undefined,
    atMs,
    attempt: count('attempt'),
    completed: count('completed'),
    failed: count('failed'),
    duplicateAttempts: count('duplicateAttempts'),
  };
}

function parseJob(value: Uint8Array): Readonly<Record<string, unknown>> | null {
  if (value.length > JOB_BYTES_MAX) return null;
  try {
    return JSON.parse(Buffer.from(value).toString()) as Record<string, unknown> | null;
  } catch {
    return null;
  }
}
