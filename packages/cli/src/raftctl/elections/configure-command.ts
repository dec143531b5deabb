import type { Election } from '@raftd/client';
import { DEFAULT_SETTINGS } from '@raftd/coordinator';
import { bytesOf, type ElectionSettings, formatBytes, utf8ByteString } from '@raftd/protocol';
import type { Command } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { durationWithin, wholeNumber } from '../arguments/option-values.js';
import type { Output } from '../output/output.js';
import { jsonSettings } from '../output/records.js';
import { type GlobalOptions, withSession } from '../session/session.js';

interface ConfigureOptions {
  readonly permits?: number;
  readonly lockDelay?: number;
}

export function addConfigureCommand(election: Command, globals: () => GlobalOptions): void {
  election
    .command('set <NAME>')
    .description('set how many clients may share a lock, or an additional wait before failover')
    .option('--permits <N>', 'maximum number of shared holders, or `any`', permitsOf)
    .option('--lock-delay <DURATION>', 'extra wait before replacing a failed holder', lockDelayMs)
    .action((name: string, options: ConfigureOptions) => configure(name, options, globals()));
  election
    .command('bind <NAME> <PREFIX>')
    .description("require this election's fencing token for writes under PREFIX")
    .action((name: string, prefix: string) => bind(name, prefix, globals()));
  election
    .command('unbind <NAME> <PREFIX>')
    .description('undo `election bind` for PREFIX; exit code 3 if PREFIX is not bound')
    .action((name: string, prefix: string) => unbind(name, prefix, globals()));
}

function lockDelayMs(text: string): number {
  return durationWithin(text, 0, DEFAULT_SETTINGS.leaseTtlMaxMs);
}

function permitsOf(text: string): number {
  return text.toLowerCase() === 'any' ? 0 : wholeNumber(text);
}

function configure(name: string, options: ConfigureOptions, globals: GlobalOptions): Promise<void> {
  const { permits, lockDelay: lockDelayMs } = options;
  if (permits === undefined && lockDelayMs === undefined) {
    throw new ExitError(EXIT.usage, 'nothing to set: give --permits, --lock-delay or both');
  }
  return withSession(globals, async ({ client, output }) => {
    const election = client.election(name);
    await election.configure({ permits, lockDelayMs });
    await show(election, output);
  });
}

function bind(name: string, prefix: string, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const election = client.election(name);
    await election.bind(prefix);
    await show(election, output);
  });
}

/**
 * Stops requiring the election's fencing token for writes under `prefix`. Fails if `prefix` is not
 * bound to the election, so that the user notices a typo.
 */
function unbind(name: string, prefix: string, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const election = client.election(name);
    const found = await election.show();
    if (found?.settings.prefixes.includes(utf8ByteString(prefix)) !== true) {
      const fact = `cannot unbind: '${prefix}' is not bound to election '${name}'`;
      throw new ExitError(EXIT.notFound, `${fact}; \`election ls -o json\` lists the prefixes`);
    }
    await election.unbind(prefix);
    await show(election, output);
  });
}

/**
 * The default election settings. `show` prints them if the cluster reports that the election does
 * not exist.
 */
const UNSET: ElectionSettings = { permits: 0, lockDelayMs: 0, prefixes: [] };

async function show(election: Election, output: Output): Promise<void> {
  const settings = (await election.show())?.settings ?? UNSET;
  const { permits, lockDelayMs, prefixes } = settings;
  const many = permits === 0 ? 'any number' : permits;
  const bound = prefixes.map((prefix) => formatBytes(bytesOf(prefix))).join(' ') || 'none';
  const fenced = `key prefixes that require a fencing token: ${bound}`;
  const words = `permits: ${many}; lock delay: ${lockDelayMs} ms; ${fenced}`;
  await output.value({ election: election.name, ...jsonSettings(settings) }, words);
}
