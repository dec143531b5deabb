import type { WriteGuard } from '@raftd/client';
import type { Command } from 'commander';

import { guardOption, keyOrPrefix, type PrefixFlag, readValue } from '../arguments/kv-arguments.js';
import { addRangeCommand, consistencyOf, type ReadOptions, staleOption } from './range-command.js';
import { jsonRecord } from '../output/records.js';
import { type GlobalOptions, withSession } from '../session/session.js';
import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';

interface WriteOptions {
  readonly lease?: string;
  readonly guard?: readonly WriteGuard[];
}

export function addKvCommands(program: Command, globals: () => GlobalOptions): void {
  program
    .command('get <KEY>')
    .description('print the value of KEY; exit code 3 if it does not exist')
    .addOption(staleOption())
    .action((key: string, options: ReadOptions) => get(key, options, globals()));
  addRangeCommand(program, globals);
  addWrites(program, globals);
  program
    .command('txn [FILE]')
    .description('run the JSON transaction in FILE (default: standard input)')
    .addOption(guardOption())
    .addHelpText('after', TXN_HELP)
    .action((file: string | undefined, options: WriteOptions) =>
      txn(file ?? '-', options, globals()),
    );
}

const TXN_HELP = `
Document format:
{ "compare": [{ "key": "k", "target": "version", "operator": "=", "operand": 0 }],
  "then": [{ "type": "put", "key": "k", "value": "v" }], "else": [{ "type": "get", "key": "k" }],
  "guards": [{ "election": "billing", "token": "123" }] }
targets: value, version, create-revision, mod-revision; operators: = != < >
operations: put, get, delete, delete-range (start, end).
Exits with code 4 if a comparison fails or a fencing token in "guards" is not current.`;

function addWrites(program: Command, globals: () => GlobalOptions): void {
  program
    .command('put <KEY> <VALUE>')
    .description('set KEY to VALUE; pass "-" as VALUE to read it from standard input')
    .option('--lease <ID>', 'delete the key when this lease ends')
    .addOption(guardOption())
    .action((key: string, value: string, options: WriteOptions) => {
      return put(key, value, options, globals());
    });
  program
    .command('delete [KEY]')
    .alias('del')
    .description('delete KEY, or all keys that begin with PREFIX; exit code 3 if none exists')
    .option(
      '--prefix [PREFIX]',
      'delete keys that begin with PREFIX (or with KEY, if PREFIX is omitted)',
    )
    .addOption(guardOption())
    .action((key: string | undefined, options: WriteOptions & { prefix?: PrefixFlag }) => {
      const target = keyOrPrefix(key, options.prefix);
      return remove(target.key, { ...options, prefix: target.prefix }, globals());
    });
}

function get(key: string, options: ReadOptions, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const record = await client.get(key, { consistency: consistencyOf(options) });
    if (record === undefined) throw new ExitError(EXIT.notFound, `key '${key}' does not exist`);
    await output.bytes(jsonRecord(record), record.value);
  });
}

async function put(
  key: string,
  text: string,
  options: WriteOptions,
  globals: GlobalOptions,
): Promise<void> {
  const value = await readValue(text);
  const { guard } = options;
  await withSession(globals, async ({ client, output }) => {
    const { lease } = options;
    const { revision, version } = await client.put(key, value, {
      ...(lease === undefined ? {} : { lease }),
      ...(guard === undefined ? {} : { guard }),
    });
    await output.value({ revision, version }, `OK (revision ${revision}, version ${version})`);
  });
}

function remove(
  key: string | undefined,
  options: WriteOptions & { readonly prefix: string | undefined },
  globals: GlobalOptions,
): Promise<void> {
  if ((key === undefined) === (options.prefix === undefined)) {
    throw new ExitError(EXIT.usage, 'give either KEY or --prefix');
  }
  if (options.prefix === '') {
    throw new ExitError(EXIT.usage, "--prefix '' would delete every key: name a prefix");
  }
  const { guard } = options;
  const guarded = guard === undefined ? {} : { guard };
  return withSession(globals, async ({ client, output }) => {
    const deleted =
      key === undefined
        ? (await client.deleteRange({ prefix: options.prefix ?? '' }, guarded)).deleted
        : (await client.delete(key, guarded)).deleted;
    await output.value({ deleted }, `${deleted} deleted`);
    if (deleted === 0) throw new ExitError(EXIT.notFound, 'no matching key exists');
  });
}

async function txn(file: string, options: WriteOptions, globals: GlobalOptions): Promise<void> {
  const { readTxn } = await import('./txn-document.js');
  const { txn: asked, guards } = await readTxn(file);
  await withSession(globals, async ({ client, output }) => {
    const outcome = await client.txn(asked, { guard: [...guards, ...(options.guard ?? [])] });
    const results = outcome.results.map((result) => {
      if (result.type !== 'get') return result;
      return {
        type: 'get',
        record: result.record === undefined ? null : jsonRecord(result.record),
      };
    });
    const { revision, succeeded } = outcome;
    await output.text(
      { succeeded, revision, results },
      [`${succeeded ? 'then' : 'else'} (revision ${revision})`]
        .concat(results.map((result) => JSON.stringify(result)))
        .join('\n'),
    );
    if (!succeeded) throw new ExitError(EXIT.refused, 'the comparison failed');
  });
}
