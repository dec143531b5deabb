import { type HandOver, type PastLeader, workerIdOf, workerNames } from '@raftd/protocol';
import { type Command, InvalidArgumentError } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { describeEnd, describePause, describeTransfer } from './intervened.js';
import { tokenArgument } from '../arguments/kv-arguments.js';
import { jsonHistory } from '../output/records.js';
import { type GlobalOptions, withSession } from '../session/session.js';

interface ReasonOption {
  readonly reason: string;
}

interface EvictOptions extends ReasonOption {
  readonly expectToken: bigint;
  readonly now: boolean;
}

interface TransferOptions extends ReasonOption {
  readonly to: string;
  readonly expectToken?: bigint;
  readonly now: boolean;
}

const REASON = ['--reason <TEXT>', 'text to record in the election history'] as const;
const NOW = ['--now', 'do not wait for the holder to stop; two holders may overlap'] as const;

export function addInterventionCommands(election: Command, globals: () => GlobalOptions): void {
  election
    .command('evict <NAME>')
    .description("end a holder's leadership; exit code 4 if the token is not current")
    .requiredOption('--expect-token <TOKEN>', 'fencing token of the holder', tokenArgument)
    .option(...REASON, '')
    .option(...NOW, false)
    .action((name: string, options: EvictOptions) => evict(name, options, globals()));
  election
    .command('transfer <NAME>')
    .description('transfer leadership to a candidate; exit code 3 if the candidate is not queued')
    .requiredOption('--to <CANDIDATE>', 'candidate name, or its HOLDER id from `election show`')
    .option(
      '--expect-token <TOKEN>',
      'transfer only if the leader has this fencing token',
      tokenArgument,
    )
    .option(...REASON, '')
    .option(...NOW, false)
    .action((name: string, options: TransferOptions) => transfer(name, options, globals()));
  election
    .command('pause <NAME>')
    .description('end the current leadership and elect no leader until `election resume`')
    .option('--new', 'also pause a name that no election has now, such as that of a free lock')
    .option(...REASON, '')
    .action((name: string, options: PauseOptions) => pause(name, options, globals()));
  election
    .command('resume <NAME>')
    .description('resume a paused election; exit code 3 if it is not paused')
    .option(...REASON, '')
    .action((name: string, options: ReasonOption) => resume(name, options, globals()));
  election
    .command('history <NAME>')
    .description('list leadership changes; exit code 3 if the election does not exist')
    .option('--limit <COUNT>', 'show only the last COUNT changes', countOf, 1000)
    .action((name: string, { limit }: { limit: number }) => history(name, limit, globals()));
}

function countOf(text: string): number {
  if (!/^[1-9][0-9]{0,3}$/.test(text)) {
    throw new InvalidArgumentError('Expected a whole number from 1 to 9999.');
  }
  return Number(text);
}

function evict(name: string, options: EvictOptions, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const election = client.election(name);
    const found = await election.show();
    const ended = await election.evict(options);
    await output.value({ election: name, ...ended }, describeEnd(found, ended));
  });
}

function transfer(name: string, options: TransferOptions, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const { to } = options;
    const election = client.election(name);
    const found = await election.show();
    const ended = await election.transfer(options);
    await output.value({ election: name, to, ...ended }, describeTransfer(found, to, ended));
  });
}

type PauseOptions = ReasonOption & { readonly new?: boolean };

function pause(
  name: string,
  { new: isNew, ...options }: PauseOptions,
  globals: GlobalOptions,
): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const election = client.election(name);
    if (isNew !== true && (await election.show()) === undefined) {
      const advice = 'check the name with "raftctl election ls", or add --new to pause it anyway';
      throw new ExitError(EXIT.notFound, `election '${name}' does not exist; ${advice}`);
    }
    const ended = await election.pause(options);
    // The pause succeeded, so a failed history lookup must not fail the command.
    const history = await election.history({ limit: 1 }).catch(() => undefined);
    const { waitMs } = ended;
    const described = describePause(history?.pause, { ...ended, reason: options.reason });
    await output.value({ election: name, paused: true, waitMs }, described);
  });
}

function resume(name: string, options: ReasonOption, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const election = client.election(name);
    const found = await election.show();
    if (found?.paused !== true) {
      const fact = found === undefined ? 'does not exist' : 'is not paused';
      throw new ExitError(EXIT.notFound, `nothing was resumed: election '${name}' ${fact}`);
    }
    await election.resume(options);
    await output.value({ election: name, paused: false }, 'resumed');
  });
}

const HEADINGS = ['WHEN', 'FROM', 'TO', 'WHY', 'REASON'];

function history(name: string, limit: number, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const found = await client.election(name).history({ limit });
    if (found === undefined) {
      throw new ExitError(EXIT.notFound, `election '${name}' does not exist`);
    }
    await output.rows(jsonHistory(found), HEADINGS, rowsOf(found.handOvers));
  });
}

function rowsOf(handOvers: readonly HandOver[]): string[][] {
  const leaders = handOvers.flatMap(({ from, to }) => [from, to]).filter((it) => it !== undefined);
  const nameOf = workerNames(leaders.map((it) => [it.candidate, workerIdOf(it.holder)]));
  const sideOf = (it: PastLeader | undefined): string =>
    it === undefined ? '-' : `${nameOf(it.candidate, workerIdOf(it.holder))} (${it.token})`;
  return handOvers.map(({ from, to, cause, reason, user, atWallMs }) => {
    const why = user === undefined ? cause : `${cause} by ${user}`;
    return [new Date(atWallMs).toISOString(), sideOf(from), sideOf(to), why, reason];
  });
}
