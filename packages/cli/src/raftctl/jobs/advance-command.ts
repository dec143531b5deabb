import { type Client, RaftdError } from '@raftd/client';
import {
  type Advance,
  advanceJob,
  coreOf,
  readClusterTime,
  refusedAdvance,
} from '@raftd/client/internal';
import { repairText, tickText, toWhen } from '@raftd/jobs';
import type { Command } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import type { Table } from '../output/table.js';
import { type CommandSession, type GlobalOptions, withSession } from '../session/session.js';
import { time, warn } from './job-session.js';
import { jsonOf } from './job-tables.js';

type Row = Advance & { readonly job: string };

const NOW = /^\s*now\s*$/i;

export function addAdvanceCommand(job: Command, globals: () => GlobalOptions): void {
  job
    .command('advance')
    .description('move jobs forward, so that their ticks up to TIME stay open and do not run')
    .argument('<TIME>', "'now', or a past time or date", (it) => (NOW.test(it) ? it : time(it)))
    .argument('[NAME...]', 'the jobs to move (default: all)')
    .option('--dry-run', 'show the result and change nothing')
    .action((to: string, names: string[], { dryRun = false }: { dryRun?: boolean }) =>
      withSession(globals(), (session) => advance(session, to, names, dryRun)),
    );
}

async function advance(
  { client, output }: CommandSession,
  given: string,
  names: readonly string[],
  dryRun: boolean,
): Promise<void> {
  const chosen = await chosenJobs(client, names);
  const { prefix } = coreOf(client).options;
  const host = { client, ports: coreOf(client).ports };
  const nowMs = Math.floor(await readClusterTime(host, {}));
  const to = NOW.test(given) ? nowMs : toWhen('time', given);
  const rows: Row[] = [];
  /** The error that has ended the command, because it would fail for the other jobs too. */
  let failure: unknown;
  for (const job of chosen) {
    try {
      const done = await advanceJob(host, job, { to, nowMs, dryRun });
      if (done !== undefined) rows.push({ job, ...done });
    } catch (error) {
      if (isAboutOneJob(error)) rows.push({ job, ...refusedAdvance(error, prefix) });
      else failure = error;
      if (failure !== undefined) break;
    }
  }
  if (failure !== undefined && rows.length === 0) throw failure;
  const jobs = rows.map(({ zones: _, ...row }) => row);
  await output.tables(jsonOf({ dryRun, jobs }), [advanceTable(rows, dryRun)]);
  if (rows.length === 0) warn('found no job that this user may read');
  const [opened, ...others] = rows.filter((it) => it.opened > 0 && !dryRun);
  const name = others.length > 0 ? 'NAME' : opened?.job;
  if (name !== undefined) warn(`for the open ticks, ${repairText(prefix + name)}`);
  const refused = rows.flatMap(({ job, reason }) => (reason ? `'${job}': ${reason}` : []));
  for (const text of refused) warn(`could not move ${text}`);
  if (failure !== undefined) {
    const left = chosen.slice(chosen.indexOf(rows.at(-1)?.job ?? '') + 1);
    warn(`stopped before ${left.map((it) => `'${it}'`).join(', ')}; run this command again`);
    throw failure;
  }
  const count = `${refused.length} of ${rows.length}`;
  if (refused.length > 0) throw new ExitError(EXIT.refused, `could not move ${count} jobs`);
}

function isAboutOneJob(error: unknown): error is RaftdError {
  if (!(error instanceof RaftdError)) return false;
  if (error.code === 'INVALID_ARGUMENT') return error.details['field'] !== 'time';
  return ['GUARD_REQUIRED', 'PERMISSION_DENIED', 'QUOTA_EXCEEDED', 'LIMIT_EXCEEDED'].includes(
    error.code,
  );
}

/** Checks all names first, so that a mistyped one changes no job. */
async function chosenJobs(client: Client, names: readonly string[]): Promise<readonly string[]> {
  if (names.length === 0) return (await client.listJobs()).jobs.map(({ name }) => name);
  for (const name of names)
    if ((await client.job(name).show()) === undefined)
      throw new ExitError(EXIT.notFound, `job '${name}' does not exist, so no job was moved`);
  return [...new Set(names)];
}

function advanceTable(rows: readonly Row[], dryRun: boolean): Table {
  return {
    headings: [
      'JOB',
      'RESULT',
      'FIRST TICK',
      'LAST TICK',
      'NEXT RUN',
      'OPENED',
      'CANCELED REQUESTS',
    ],
    rows: rows.map(({ job, result, firstAtMs, lastAtMs, nextRunAtMs, opened, canceled, zones }) => [
      job,
      dryRun && result === 'advanced' ? 'would advance' : result,
      ...[firstAtMs, lastAtMs, nextRunAtMs].map((ms) => ms && tickText(zones, ms)),
      opened,
      canceled.join() || undefined,
    ]),
  };
}
