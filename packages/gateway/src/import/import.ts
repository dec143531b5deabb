import { type Client, RaftdError } from '@raftd/client';
import { command, controlCommand, coreOf } from '@raftd/client/internal';
import {
  type ByteString,
  bytesOf,
  byteString,
  DEFAULT_WIRE_LIMITS,
  prefixEnd,
  utf8ByteString,
} from '@raftd/protocol';
import { Source, type SourceKey, type SourceOptions } from './source.js';

export type { SourceOptions };
export type ImportPhase = 'checking' | 'copying' | 'verifying';

export interface ImportOptions extends SourceOptions {
  readonly prefix: string;
  /**
   * Whether to replace keys that have a different value in raftd. If false, such a key makes the
   * import fail.
   */
  readonly overwrite: boolean;
  /** Reports progress. `totalBytes` is undefined during the `checking` phase. */
  onProgress(phase: ImportPhase, bytes: number, totalBytes: number | undefined): void;
}

export interface ImportResult {
  readonly keys: number;
  /** Keys that were not copied because they have a lease. */
  readonly skipped: readonly Uint8Array[];
  /** Keys under the prefix that only raftd has. They are kept. */
  readonly extra: readonly Uint8Array[];
  /** Keys that did not have etcd's value when they were read back. */
  readonly mismatched: readonly Uint8Array[];
  /** The etcd revision that was copied. `etcdRevisionAfter` is etcd's revision after the import. */
  readonly etcdRevision: number;
  readonly etcdRevisionAfter: number;
  /** raftd's revision after the import. It is higher than both etcd revisions. */
  readonly revision: number;
}

/**
 * Copies etcd's keys as they are at one revision. An interrupted import can safely be run again.
 */
export async function importFromEtcd(
  client: Client,
  options: ImportOptions,
): Promise<ImportResult> {
  const start = utf8ByteString(options.prefix);
  const source = new Source(options, { start, end: prefixEnd(start) });
  try {
    return await copy(client, source, options);
  } finally {
    source.close();
  }
}

async function copy(client: Client, source: Source, options: ImportOptions): Promise<ImportResult> {
  const etcdRevision = await source.revision();
  const skipped: Uint8Array[] = [];
  const mismatched: Uint8Array[] = [];
  const existing = new Set<ByteString>();
  for await (const { records } of client.range({ prefix: options.prefix }))
    for (const { key } of records) existing.add(byteString(key));
  let totalBytes: number | undefined;
  const forEachKey = async (
    phase: ImportPhase,
    visit: (key: SourceKey) => Promise<unknown>,
  ): Promise<number> => {
    let keys = 0;
    let bytes = 0;
    for await (const page of source.pages(etcdRevision)) {
      const copied = page.filter(({ lease }) => lease === '0');
      await Promise.all(copied.map(visit));
      keys += copied.length;
      for (const { key, value, lease } of page) {
        existing.delete(byteString(key));
        bytes += key.length + value.length;
        if (phase === 'copying' && lease !== '0') skipped.push(Buffer.from(key));
      }
      options.onProgress(phase, bytes, totalBytes);
    }
    totalBytes = bytes;
    return keys;
  };
  await forEachKey('checking', (key) => check(client, key, options.overwrite));
  // Raise raftd's revision first, so that each copied key's revision is higher than in etcd.
  await advance(client, etcdRevision + 1);
  const keys = await forEachKey('copying', ({ key, value }) => client.put(key, value));
  await forEachKey('verifying', async ({ key, value }) => {
    const stored = await client.get(key);
    if (stored === undefined || !value.equals(stored.value)) mismatched.push(Buffer.from(key));
  });
  const etcdRevisionAfter = await source.revision();
  const revision = await advance(client, etcdRevisionAfter + 1);
  const extra = Array.from(existing, bytesOf);
  return { keys, skipped, extra, mismatched, etcdRevision, etcdRevisionAfter, revision };
}

async function check(client: Client, { key, value }: SourceKey, overwrite: boolean): Promise<void> {
  const { keyBytesMax, valueBytesMax } = DEFAULT_WIRE_LIMITS;
  const refuse = (reason: string): never => {
    const name = JSON.stringify(key.toString('utf8', 0, 200));
    throw new RaftdError('INVALID_ARGUMENT', `nothing was imported: key ${name} ${reason}`);
  };
  if (key.length > keyBytesMax) refuse(`is longer than ${keyBytesMax} bytes`);
  if (value.length > valueBytesMax) refuse(`has a value of more than ${valueBytesMax} bytes`);
  const stored = overwrite ? undefined : await client.get(key);
  if (stored !== undefined && !value.equals(stored.value))
    refuse('has a different value in raftd; use --overwrite to replace it');
}

async function advance(client: Client, revision: number): Promise<number> {
  const body = controlCommand({ type: 'etcd-advance', revision });
  return (await command(coreOf(client).requests, 'etcd-result', body, {})).revision;
}
