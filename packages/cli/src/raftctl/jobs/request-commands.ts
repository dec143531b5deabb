import { createInterface } from 'node:readline';

import type { BackfillOptions, JobHandle, JobRequested } from '@raftd/client';
import type { Command } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { wholeNumber } from '../arguments/option-values.js';
import { ExitError } from '../exit.js';
import type { GlobalOptions } from '../session/session.js';
import { REASON, type RequestOptions, time, warn, withJob } from './job-session.js';
import { backfillTable, describeRequest, isoTime, jsonOf } from './job-tables.js';

interface TickOptions extends RequestOptions {
  readonly allFailed?: boolean;
}

const ALL_FAILED = ['--all-failed', 'instead of one tick, take all that have failed'] as const;

export function addRequestCommands(job: Command, globals: () => GlobalOptions): void {
  const request = (name: string, send: (handle: JobHandle) => Promise<JobRequested>) =>
    withJob(name, globals(), async (handle, output) => {
      const requested = await send(handle);
      if (requested.warning !== undefined) warn(requested.warning);
      const json = jsonOf({ job: name, ...requested });
      if (requested.id === 0) return output.tables(json, [backfillTable(requested)]);
      reportLeftOut(requested);
      return output.value(json, `request ${requested.id}: ${describeRequest(requested)}`);
    });
  job
    .command('trigger <NAME>')
    .description('request an extra run now, with a new idempotency key')
    .option('--key <KEY>', 'do nothing if an earlier trigger had this key')
    .option(...REASON)
    .action((name: string, options: RequestOptions) => request(name, (it) => it.trigger(options)));
  job
    .command('retry <NAME> [TICK]')
    .description('run a failed tick again with the same idempotency key (default: the last one)')
    .option(...ALL_FAILED)
    .option('--force', 'run TICK even if it has succeeded')
    .option(...REASON)
    .action((name: string, tick: string | undefined, options: TickOptions) =>
      request(name, (it) => it.retry({ ...options, tick })),
    );
  job
    .command('skip <NAME> [TICK]')
    .description('give up a failed, running or future tick (default: the current or next one)')
    .option(...ALL_FAILED)
    .option(...REASON)
    .action((name: string, tick: string | undefined, options: TickOptions) =>
      request(name, (it) => it.skip({ ...options, tick })),
    );
  job
    .command('backfill <NAME>')
    .description('run the ticks of a past period, except those that have succeeded')
    .requiredOption('--from <TIME>', 'start of the period, such as 2026-01-31T00:00:00Z', time)
    .option('--to <TIME>', 'end of the period (default: now)', time)
    .option('--dry-run', 'list the ticks and request nothing')
    .option('--force', 'also run the ticks that have succeeded')
    .option('--yes', 'do not ask before running ticks whose outcome is unknown')
    .option(...REASON)
    .action(async (name: string, { yes, ...options }: BackfillOptions & { yes?: boolean }) => {
      if (options.dryRun !== true) await listUnknown(name, options, globals(), yes === true);
      await request(name, (it) => it.backfill(options));
    });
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

function reportLeftOut({ leftOut }: JobRequested): void {
  const counts = (['succeeded', 'running', 'owed'] as const).flatMap((outcome) => {
    const { length } = leftOut.filter((tick) => tick.outcome === outcome);
    return length === 0 ? [] : `${length} ${outcome}`;
  });
  if (counts.length > 0) process.stderr.write(`raftctl: ticks left out: ${counts.join(', ')}\n`);
}

/** Has a session of its own, so that no time limit runs while the operator thinks. */
async function listUnknown(
  name: string,
  options: BackfillOptions,
  globals: GlobalOptions,
  isConfirmed: boolean,
): Promise<void> {
  let times: readonly string[] = [];
  await withJob(name, globals, async (handle) => {
    times = (await handle.backfill({ ...options, dryRun: true })).unknownMs.map(isoTime);
  });
  if (times.length === 0) return;
  const list = times.map((tick) => `  ${tick}\n`).join('');
  process.stderr.write(
    `raftctl: these ticks have no known outcome and may have run before:\n${list}`,
  );
  if (isConfirmed || !process.stdin.isTTY || !process.stderr.isTTY) return;
  process.stderr.write('Run them? [y/N] ');
  const lines = createInterface({ input: process.stdin, terminal: false });
  const { value: answer = '' } = (await lines[Symbol.asyncIterator]().next()) as { value?: string };
  lines.close();
  if (!/^\s*y(es)?\s*$/i.test(answer)) throw new ExitError(EXIT.usage, 'nothing was requested');
}
