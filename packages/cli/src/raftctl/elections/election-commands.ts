import type { LeaderRecord } from '@raftd/protocol';
import type { Command } from 'commander';

import { aborted } from '../session/aborted.js';
import { candidateName } from '../elect/candidate.js';
import { addConfigureCommand } from './configure-command.js';
import { holdersTable, queueTable } from './election-tables.js';
import { addInterventionCommands } from './intervention-commands.js';
import { keyOrPrefix, type PrefixFlag } from '../arguments/kv-arguments.js';
import { LIST_MAX, warnTruncated } from '../output/more.js';
import type { Output } from '../output/output.js';
import { jsonElection, jsonLeader } from '../output/records.js';
import { type GlobalOptions, withSession, withStream } from '../session/session.js';
import { graceOption, ttlOption } from '../arguments/lease-options.js';
import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';

export function addElectionCommands(program: Command, globals: () => GlobalOptions): void {
  const election = program.command('election').description('inspect and manage elections');
  election
    .command('ls [PREFIX]')
    .alias('list')
    .description('list all elections, or those whose name begins with PREFIX')
    .action((prefix: string | undefined) => list(prefix ?? '', globals()));
  election
    .command('show <NAME>')
    .description('show the holders and the queue; exit code 3 if the election does not exist')
    .action((name: string) => show(name, globals()));
  election
    .command('observe [NAME]')
    .description('print the leader now and at every change, until interrupted')
    .option('--prefix [PREFIX]', 'observe every election whose name has this prefix')
    .action((name: string | undefined, options: { prefix?: PrefixFlag }) => {
      const { key, prefix } = keyOrPrefix(name, options.prefix);
      return observe(key, prefix, globals());
    });
  election
    .command('campaign <NAME>')
    .description('campaign, hold the leadership until interrupted, then resign')
    .option('--id <ID>', 'candidate name (default: host, pid and a random suffix)')
    .addOption(ttlOption('time to live of the lease'))
    .addOption(graceOption())
    .option('--metadata <TEXT>', 'text that observers of the election see, such as an address', '')
    .action((name: string, options: CampaignOptions) => campaign(name, options, globals()));
  election
    .command('resign <NAME>')
    .description('make the current holder resign')
    .option('--holder <ID>', 'id of the holder that resigns, as shown by `election show`')
    .action((name: string, options: { holder?: string }) => resign(name, options, globals()));
  addConfigureCommand(election, globals);
  addInterventionCommands(election, globals);
}

interface CampaignOptions {
  readonly id?: string;
  readonly ttl: number;
  readonly grace?: number;
  readonly metadata: string;
}

function list(prefix: string, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const { elections, more } = await client.listElections({ prefix, limit: LIST_MAX });
    await output.tables(elections.map(jsonElection), [holdersTable(elections)]);
    if (more) warnTruncated(`${elections.length} elections; use a longer PREFIX to see others`);
  });
}

function show(name: string, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const record = await client.election(name).show();
    if (record === undefined) {
      throw new ExitError(EXIT.notFound, `election '${name}' does not exist`);
    }
    const waiting = record.queue.length === 0 ? [] : [queueTable(record)];
    await output.tables(jsonElection(record), [holdersTable([record]), ...waiting]);
  });
}

function observe(
  name: string | undefined,
  prefix: string | undefined,
  globals: GlobalOptions,
): Promise<void> {
  if ((name === undefined) === (prefix === undefined)) {
    throw new ExitError(EXIT.usage, 'give either NAME or --prefix');
  }
  return withStream(globals, async ({ client, output, signal }) => {
    const views =
      name === undefined
        ? client.observeElections({ prefix, signal })
        : client.election(name).observe({ signal });
    for await (const { election, leader, revision } of views) {
      const state = describeLeader(leader);
      await output.value(
        { election, revision, leader: leader === undefined ? null : jsonLeader(leader) },
        name === undefined ? `${election}: ${state}` : state,
      );
    }
  });
}

function describeLeader(leader: LeaderRecord | undefined): string {
  if (leader === undefined) return 'vacant';
  const { candidate, token, ending } = leader;
  if (ending) return `${candidate} must stop leading; its token ${token} is no longer valid`;
  return `${candidate} leads with token ${token}`;
}

function campaign(name: string, options: CampaignOptions, globals: GlobalOptions): Promise<void> {
  return withStream(globals, async ({ client, output, signal }) => {
    const leadership = await client.election(name).campaign({
      candidate: candidateName(options.id),
      ttlMs: options.ttl,
      graceMs: options.grace,
      metadata: Buffer.from(options.metadata),
      signal,
    });
    const { candidate, holder, lease, token } = leadership;
    try {
      const granted = { event: 'granted', candidate, holder, lease, token: token.toString() };
      await report(output, name, granted);
      await aborted(leadership.signal);
    } finally {
      // This command runs no job that must stop first, so it can resign immediately.
      await leadership.resign();
    }
    if (!signal.aborted) {
      throw new ExitError(EXIT.refused, (leadership.signal.reason as Error).message);
    }
    await report(output, name, { event: 'resigned', token: token.toString() });
  });
}

async function report(
  output: Output,
  election: string,
  event: Readonly<Record<string, string>>,
): Promise<void> {
  const words = Object.entries(event).map(([name, value]) => {
    return name === 'event' ? value : `${name} ${value}`;
  });
  await output.value({ election, ...event }, words.join('  '));
}

function resign(
  name: string,
  options: { readonly holder?: string },
  globals: GlobalOptions,
): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const record = await client.election(name).show();
    const named = options.holder ?? record?.holders[0]?.holder;
    const leader = record?.holders.find(({ holder }) => holder === named);
    if (leader === undefined) {
      throw new ExitError(
        EXIT.notFound,
        `election '${name}' has no holder${named === undefined ? '' : ` with id '${named}'`}`,
      );
    }
    const { outcome, waitMs } = await client.election(name).withdraw(leader.lease, leader.holder);
    const wait = `the holder's token is now invalid; the holder is removed within ${waitMs} ms`;
    await output.value(
      { election: name, holder: leader.holder, outcome, waitMs },
      outcome === 'ending' ? wait : outcome,
    );
  });
}
