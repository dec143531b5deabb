import { formatBytes, jsonBytes } from '@raftd/protocol';
import type { Command } from 'commander';

import type { WatchEvent, WatchProgress } from '@raftd/client';

import { keyOrPrefix, keyRange, type PrefixFlag } from '../arguments/kv-arguments.js';
import { jsonRecord } from '../output/records.js';
import { type GlobalOptions, withStream } from '../session/session.js';
import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { choiceOption, wholeNumber } from '../arguments/option-values.js';

interface WatchOptions {
  readonly prefix?: PrefixFlag;
  readonly from?: number;
  readonly only?: 'put' | 'delete';
  readonly previous: boolean;
  readonly progress: boolean;
}

export function addWatchCommand(program: Command, globals: () => GlobalOptions): void {
  program
    .command('watch [KEY]')
    .description('print every change of KEY, or of the keys under a prefix, until interrupted')
    .option(
      '--prefix [PREFIX]',
      'watch keys that begin with PREFIX (or with KEY, if PREFIX is omitted)',
    )
    .option('--from <REVISION>', 'start at this revision (default: the next)', wholeNumber)
    .addOption(choiceOption('--only <CHANGE>', 'print only this type of change', ['put', 'delete']))
    .option('--previous', 'include the previous value in JSON output', false)
    .option('--progress', 'also print the current revision when other keys change', false)
    .action((key: string | undefined, options: WatchOptions) => watch(key, options, globals()));
}

function watch(
  argument: string | undefined,
  options: WatchOptions,
  globals: GlobalOptions,
): Promise<void> {
  const { key, prefix } = keyOrPrefix(argument, options.prefix);
  if (key !== undefined && prefix !== undefined) {
    throw new ExitError(EXIT.usage, 'give either KEY or --prefix, not both');
  }
  const target =
    key === undefined ? keyRange({ start: undefined, end: undefined, prefix }) : { key };
  return withStream(globals, async ({ client, output, signal }) => {
    const { from: fromRevision, only, previous, progress } = options;
    const asked = { fromRevision, only, previous, progress, signal };
    for await (const event of client.watch(target, asked)) {
      await output.value(jsonEvent(event), describeEvent(event));
    }
  });
}

function jsonEvent(event: WatchEvent | WatchProgress): object {
  if (event.type === 'progress') return event;
  const previous = event.previous === undefined ? {} : { previous: jsonRecord(event.previous) };
  if (event.type === 'put') {
    return { type: 'put', revision: event.revision, ...jsonRecord(event.record), ...previous };
  }
  const { type, revision, key, reason } = event;
  return { type, revision, key: jsonBytes(key), reason, ...previous };
}

function describeEvent(event: WatchEvent | WatchProgress): string {
  if (event.type === 'progress') return `${event.revision} progress: up to date`;
  if (event.type === 'put') {
    const { key, value } = event.record;
    return `${event.revision} put ${formatBytes(key)} = ${formatBytes(value)}`;
  }
  return `${event.revision} delete ${formatBytes(event.key)} (${event.reason})`;
}
