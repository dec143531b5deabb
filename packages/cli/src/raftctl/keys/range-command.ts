import type { Client, KeyRange, KeyValue } from '@raftd/client';
import { formatBytes } from '@raftd/protocol';
import { type Command, Option } from 'commander';

import { wholeNumber } from '../arguments/option-values.js';
import { keyOrPrefix, keyRange, type PrefixFlag } from '../arguments/kv-arguments.js';
import type { LongList } from '../output/long-list.js';
import { warnTruncated } from '../output/more.js';
import { jsonRecord } from '../output/records.js';
import { type GlobalOptions, withSession } from '../session/session.js';
import type { Cell } from '../output/table.js';

export interface ReadOptions {
  readonly stale?: true;
}

interface RangeOptions extends ReadOptions {
  readonly prefix?: PrefixFlag;
  readonly end?: string;
  readonly limit?: number;
}

export function addRangeCommand(program: Command, globals: () => GlobalOptions): void {
  program
    .command('range [START]')
    .description('list keys in byte order: those from START to --end, or those with a prefix')
    .option(
      '--prefix [PREFIX]',
      'list keys that begin with PREFIX (or with START, if PREFIX is omitted)',
    )
    .option('--end <KEY>', 'stop before KEY')
    .option('--limit <N>', 'list at most N keys', wholeNumber)
    .addOption(staleOption())
    .action((start: string | undefined, options: RangeOptions) => {
      return range(start, options, globals());
    });
}

export function staleOption(): Option {
  return new Option('--stale', 'read from any node; the result may be out of date');
}

export function consistencyOf({ stale }: ReadOptions): 'stale' | 'linearizable' {
  return stale === true ? 'stale' : 'linearizable';
}

function range(
  start: string | undefined,
  options: RangeOptions,
  globals: GlobalOptions,
): Promise<void> {
  const { key, prefix } = keyOrPrefix(start, options.prefix);
  const keys = keyRange({ start: key, prefix, end: options.end });
  const { limit = Number.POSITIVE_INFINITY } = options;
  const { readerLeft: outputClosed } = globals.stdout;
  return withSession(globals, async ({ client, output }) => {
    const list = output.list(['KEY', 'VALUE', 'VERSION', 'REVISION', 'LEASE']);
    const { revision, more } = await print(client, keys, list, { ...options, limit, outputClosed });
    await list.end({ revision, more });
    if (more) warnTruncated(`${limit} keys because of --limit`);
  });
}

const PAGE_LIMIT = 1_000;

interface PrintOptions extends ReadOptions {
  readonly limit: number;
  readonly outputClosed: AbortSignal;
}

/** Prints the keys as of one revision, writing each page before requesting the next. */
async function print(
  client: Client,
  keys: KeyRange,
  list: LongList,
  { limit, outputClosed, ...options }: PrintOptions,
): Promise<{ readonly revision: number | null; readonly more: boolean }> {
  // Request one extra key to find out whether there are more.
  const pages = client.range(keys, {
    consistency: consistencyOf(options),
    limit: Math.min(limit + 1, PAGE_LIMIT),
  });
  let left = limit;
  let revision: number | null = null;
  for await (const page of pages) {
    revision = page.revision;
    const records = page.records.slice(0, left);
    await list.add(records.map(jsonRecord), records.map(rowOf));
    if (page.records.length > left) return { revision, more: true };
    if (outputClosed.aborted) break;
    left -= records.length;
  }
  return { revision, more: false };
}

function rowOf({ key, value, version, modRevision, lease }: KeyValue): Cell[] {
  return [formatBytes(key), formatBytes(value), version, modRevision, lease];
}
