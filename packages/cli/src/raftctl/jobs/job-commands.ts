import { type JobHandle, type JobRequested, RaftdError } from '@raftd/client';
import { ambiguities, Calendar, describeSchedule, toTimeMs } from '@raftd/client/internal';
import { type Command, InvalidArgumentError } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import {
  describeRequest,
  historyTable,
  isoTime,
  jobsTable,
  jobTables,
  jsonOf,
} from './job-tables.js';
import { wholeNumber } from '../arguments/option-values.js';
import { type Output, outputTo } from '../output/output.js';
import { printable } from '../output/printable.js';
import { type GlobalOptions, withSession } from '../session/session.js';

type Globals = () => GlobalOptions;

interface RequestOptions {
  readonly reason?: string;
}

const REASON = ['--reason <TEXT>', 'text to record in the history and the audit log'] as const;
const NEXT_MAX = 1_000;

export function addJobCommands(program: Command, globals: Globals): void {
  const job = program
    .command('job')
    .description('inspect and control scheduled jobs; exit code 3 if the job does not exist');
  addReadingCommands(job, globals);
  addRequestCommands(job, globals);
  addOtherCommands(job, globals);
}

function addReadingCommands(job: Command, globals: Globals): void {
  job
    .command('list [PREFIX]')
    .alias('ls')
    .description('list jobs with their state, last result and next run')
    .action((prefix: string | undefined) =>
      withSession(globals(), async ({ client, output }) => {
        const { jobs } = await client.listJobs({ prefix });
        await output.tables(jsonOf({ jobs }), [jobsTable(jobs)]);
      }),
    );
  job
    .command('show <NAME>')
    .description("show a job's schedule, state and waiting requests")
    .action((name: string) =>
      withJob(name, globals(), async (handle, output) => {
        const detail = (await handle.show()) ?? notFound(name);
        await output.tables(jsonOf(detail), jobTables(detail));
      }),
    );
  job
    .command('runs <NAME>')
    .description("list a job's runs and schedule changes, newest first")
    .option('--limit <COUNT>', 'show only the latest COUNT entries', wholeNumber)
    .action((name: string, { limit }: { limit?: number }) =>
      withJob(name, globals(), async (handle, output) => {
        const runs = (await handle.runs({ limit })) ?? notFound(name);
        await output.tables(jsonOf({ job: name, runs }), [historyTable(runs)]);
      }),
    );
}

function addRequestCommands(job: Command, globals: Globals): void {
  const request = (name: string, send: (handle: JobHandle) => Promise<JobRequested>) =>
    withJob(name, globals(), async (handle, output) => {
      const requested = await send(handle);
      if (requested.warning !== undefined) warn(requested.warning);
      const line = `request ${requested.id}: ${describeRequest(requested)}`;
      await output.value(jsonOf({ job: name, ...requested }), line);
    });
  job
    .command('trigger <NAME>')
    .description('request an extra run now, with a new idempotency key')
    .option(...REASON)
    .action((name: string, options: RequestOptions) => request(name, (it) => it.trigger(options)));
  job
    .command('retry <NAME> [TICK]')
    .description('run a failed tick again with the same idempotency key (default: the last one)')
    .option(...REASON)
    .action((name: string, tick: string | undefined, { reason }: RequestOptions) =>
      request(name, (it) => it.retry({ tick, reason })),
    );
  job
    .command('skip <NAME> [TICK]')
    .description('skip a tick and stop it if it is running (default: the current or next one)')
    .option(...REASON)
    .action((name: string, tick: string | undefined, { reason }: RequestOptions) =>
      request(name, (it) => it.skip({ tick, reason })),
    );
  job
    .command('backfill <NAME>')
    .description('run the ticks of a past period, except those that are known to have succeeded')
    .requiredOption('--from <TIME>', 'start of the period, such as 2026-01-31T00:00:00Z', time)
    .option('--to <TIME>', 'end of the period (default: now)', time)
    .option(...REASON)
    .action((name: string, options: RequestOptions & { from: number; to?: number }) =>
      request(name, (it) => it.backfill(options)),
    );
  job
    .command('cancel <NAME>')
    .description('withdraw a trigger, retry, skip or backfill; exit code 3 if it is over')
    .requiredOption('--request <ID>', 'id of the request, from `job show`', wholeNumber)
    .action((name: string, { request: id }: { request: number }) =>
      withJob(name, globals(), async (handle, output) => {
        if (!(await handle.cancel(id)))
          throw new ExitError(EXIT.notFound, `job '${name}' has no request ${id}`);
        await output.value({ job: name, canceled: id }, 'canceled');
      }),
    );
}

function addOtherCommands(job: Command, globals: Globals): void {
  job
    .command('pause <NAME>')
    .description('interrupt the current run and start none until `job resume`')
    .option(...REASON)
    .action((name: string, options: RequestOptions) =>
      withJob(name, globals(), async (handle, output) => {
        const { waitMs } = await handle.pause(options);
        await output.value({ job: name, paused: true, waitMs }, 'paused');
      }),
    );
  job
    .command('resume <NAME>')
    .description('resume a paused job; exit code 3 if it is not paused')
    .option(...REASON)
    .action((name: string, options: RequestOptions) =>
      withJob(name, globals(), async (handle, output) => {
        const { paused, workers } = (await handle.show()) ?? notFound(name);
        if (!paused && workers !== undefined)
          throw new ExitError(EXIT.notFound, `nothing was resumed: job '${name}' is not paused`);
        await handle.resume(options);
        await output.value({ job: name, paused: false }, 'resumed');
      }),
    );
  job
    .command('remove <NAME>')
    .description('delete the record and history of a job that has no workers')
    .action((name: string) =>
      withJob(name, globals(), async (handle, output) => {
        await handle.remove();
        await output.value({ job: name, removed: true }, 'removed');
      }),
    );
  job
    .command('next <EXPR>')
    .description('explain a cron expression and list its next times; needs no cluster')
    .option('--timezone <ZONE>', 'IANA time zone of EXPR (default: UTC)')
    .option('--count <COUNT>', `how many times to list, at most ${NEXT_MAX}`, wholeNumber, 5)
    .option('--from <TIME>', 'list the times after this one (default: now)', time)
    .action((expression: string, options: NextOptions) => next(expression, options, globals()));
}

interface NextOptions {
  readonly timezone?: string;
  readonly count: number;
  readonly from?: number;
}

function next(expression: string, options: NextOptions, globals: GlobalOptions): Promise<void> {
  const { count, from = Date.now() } = options;
  if (count > NEXT_MAX) throw new ExitError(EXIT.usage, `--count must be at most ${NEXT_MAX}`);
  const calendar = new Calendar(expression, options.timezone);
  const { cron, timezone } = calendar;
  const times: number[] = [];
  for (let ms = calendar.after(from); ms !== undefined; ms = calendar.after(ms))
    if (times.push(ms) === count) break;
  const warnings = [...ambiguities(calendar)];
  if (times.length === 0) warnings.push(`the schedule '${cron}' has no future run`);
  for (const warning of warnings) warn(warning);
  const description = describeSchedule(calendar);
  const local = new Intl.DateTimeFormat('en-GB', {
    timeZone: timezone,
    dateStyle: 'full',
    timeStyle: 'long',
  });
  return outputTo(globals.stdout, globals.output).text(
    { cron, timezone, description, warnings, next: times.map(isoTime) },
    [description, ...times.map((ms) => `${isoTime(ms)}  ${local.format(ms)}`)].join('\n'),
  );
}

function time(text: string): number {
  try {
    return toTimeMs('time', text);
  } catch {
    throw new InvalidArgumentError('Expected a time with an offset, such as 2026-01-31T03:00:00Z.');
  }
}

function withJob(
  name: string,
  globals: GlobalOptions,
  use: (handle: JobHandle, output: Output) => Promise<void>,
): Promise<void> {
  return withSession(globals, ({ client, output }) =>
    use(client.job(name), output).catch((error: unknown) => {
      if (error instanceof RaftdError && error.details['missing'] === true) notFound(name);
      throw error;
    }),
  );
}

function notFound(name: string): never {
  throw new ExitError(EXIT.notFound, `job '${name}' does not exist`);
}

function warn(text: string): void {
  process.stderr.write(`raftctl: warning: ${printable(text)}\n`);
}
