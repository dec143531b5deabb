import type { Client } from '@raftd/client';
import { type Advance, advanceJob, coreOf, readClusterTime } from '@raftd/client/internal';
import { tickText, toWhen } from '@raftd/jobs';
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
    .description('after a recovery, move jobs forward so that their ticks up to TIME do not run')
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
  const nowMs = Math.floor(await readClusterTime({ client, ports: coreOf(client).ports }, {}));
  const to = NOW.test(given) ? nowMs : toWhen('time', given);
  const rows: Row[] = [];
  for (const job of chosen) {
    const done = await advanceJob({ client }, job, { to, nowMs, dryRun });
    if (done !== undefined) rows.push({ job, ...done });
  }
  const jobs = rows.map(({ zones: _, ...row }) => row);
  await output.tables(jsonOf({ dryRun, jobs }), [advanceTable(rows, dryRun)]);
  if (rows.length === 0) warn('found no job that this user may read');
  const refused = rows.filter(({ result }) => result === 'refused').map(({ job }) => `'${job}'`);
  if (refused.length === 0) return;
  const remedy = 'stop the workers or pause the job, and run this command again';
  throw new ExitError(EXIT.refused, `a worker is running ${refused.join(', ')}; ${remedy}`);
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
    headings: ['JOB', 'RESULT', 'FIRST UNKNOWN', 'LAST UNKNOWN', 'NEXT RUN', 'CANCELED REQUESTS'],
    rows: rows.map(({ job, result, firstAtMs, lastAtMs, nextRunAtMs, canceled, zones }) => [
      job,
      dryRun && result === 'advanced' ? 'would advance' : result,
      ...[firstAtMs, lastAtMs, nextRunAtMs].map((ms) => ms && tickText(zones, ms)),
      canceled.join() || undefined,
    ]),
  };
}
