import type { Command } from 'commander';

import { ttlOption } from '../arguments/lease-options.js';
import { choiceOption, durationMs, priority as countFromZero } from '../arguments/option-values.js';
import { passCredentialsOption } from '../security/credential-flags.js';
import type { GlobalOptions } from '../session/session.js';
import type { CronOptions } from './cron.js';

export function addCronCommand(program: Command, globals: () => GlobalOptions): void {
  program
    .command('cron <NAME> <EXPR> <CMD...>')
    .description('run a job on a schedule; only one instance runs it at each scheduled time')
    .usage("NAME 'EXPR' [OPTIONS] -- CMD…")
    .option('--timezone <ZONE>', 'IANA time zone of EXPR (default: UTC)')
    .option(
      '--retries <N>',
      'how many times to retry a failed run, or Infinity',
      countOrInfinity,
      0,
    )
    .option(
      '--run-timeout <DURATION>',
      'stop CMD after this long; the run counts as failed',
      durationMs,
    )
    .addOption(
      choiceOption(
        '--missed <POLICY>',
        'which missed runs to start (default: the latest, and earlier dates stay open)',
        MISSED,
      ),
    )
    .option(
      '--late <DURATION>',
      'with --missed skip, how late a run may still start (default: 30s)',
      durationMs,
    )
    .option(
      '--max-crashes <N>',
      'fail a run after N interrupted attempts in a row ' +
        '(default: 10, unlimited with --retries Infinity)',
      countOrInfinity,
    )
    .option('--clear-on-success', 'stop reporting a failed run once a later one has succeeded')
    .option('--keep-stderr', "store the end of a failed CMD's stderr in the job's history")
    .addOption(ttlOption('time to live of the lease'))
    .option('--id <ID>', 'candidate name (default: host, pid and a random suffix)')
    .addOption(passCredentialsOption())
    .addHelpText('after', HELP)
    .action(async (name: string, expression: string, command: string[], options: CronOptions) => {
      const { cron } = await import('./cron.js');
      process.exitCode = await cron({ ...options, name, expression, command }, globals());
    });
}

function countOrInfinity(text: string): number {
  return /^inf(inity)?$/i.test(text) ? Number.POSITIVE_INFINITY : countFromZero(text);
}

const MISSED: readonly string[] = ['skip', 'latest', 'all'];

const HELP = `
Quote EXPR. It has five fields, or six with seconds first, or is a name such as
@daily or '@every 90s'; "raftctl job next" explains it. A completed run is never
repeated. If CMD is interrupted, the next leader runs it again for the same
scheduled time. "raftctl job" shows and controls the runs.

CMD runs in the same way as with "raftctl elect", and also gets
RAFTD_SCHEDULED_AT, RAFTD_DATE, RAFTD_CAUSE, RAFTD_ATTEMPT and
RAFTD_IDEMPOTENCY_KEY. A stop signal ends CMD, and raftctl exits with code 0.`;
