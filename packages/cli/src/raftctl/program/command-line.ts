import { readFileSync } from 'node:fs';

import type { Command } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';

/**
 * Rejects arguments that are not valid UTF-8. Node.js replaces invalid bytes with U+FFFD, so two
 * different keys could become one. U+FFFD is accepted only if /proc shows that the user passed it.
 */
export function assertUtf8Arguments(args: readonly string[]): void {
  for (const [index, text] of args.entries()) {
    if (!text.includes('\ufffd')) continue;
    if (rawArguments().at(index - args.length) === Buffer.from(text).toString('latin1')) continue;
    const advice =
      'pass "-" to read a binary value from stdin; for a binary key, use base64 in raftctl txn';
    throw new ExitError(EXIT.usage, `argument ${index + 1} is not valid UTF-8; ${advice}`);
  }
}

function rawArguments(): readonly string[] {
  try {
    return readFileSync('/proc/self/cmdline', 'latin1').split('\0').slice(0, -1);
  } catch {
    return [];
  }
}

/**
 * Rewrites two forms that commander cannot parse: a leading `--version`, and a `--prefix` value
 * that starts with a dash.
 */
export function normalizeArguments(
  args: readonly string[],
  commands: readonly Command[],
): string[] {
  const words = [...args];
  // Rewrite a leading `--version` as the `version` command. A global `--version` option would also
  // match the argument meant for `node` in `lock NAME node --version`.
  if (words[0] === '--version' || words[0] === '-V') words[0] = 'version';
  // Rewrite `--prefix -x` as `--prefix=-x`. Otherwise commander would read `-x` as a flag.
  const flags = commands.flatMap(({ options }) => options.map(({ long }) => long));
  for (let at = 0; at < words.length && words[at] !== '--'; at += 1) {
    const next = words[at + 1] ?? '';
    if (words[at] !== '--prefix' || !next.startsWith('-')) continue;
    const isFlag = /^(-o.*|--help|--)$/.test(next) || flags.includes(next.split('=')[0]);
    if (!isFlag) words.splice(at, 2, `--prefix=${next}`);
  }
  return words;
}
