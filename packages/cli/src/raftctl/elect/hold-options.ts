import type { Command } from 'commander';

import { choiceOption, priority, waitMs } from '../arguments/option-values.js';
import { graceOption } from '../arguments/lease-options.js';
import { passCredentialsOption } from '../security/credential-flags.js';
import type { AcquireOptions } from './acquire.js';
import { RESTART_POLICIES, type RestartPolicy } from './restart.js';
import type { LostPolicy } from './run-while-held.js';

/** The parsed flags of `raftctl elect` and `raftctl lock`. */
export interface HoldOptions extends Omit<AcquireOptions, 'candidate'> {
  /** The candidate name (`--id`). */
  readonly id?: string;
  readonly passCredentials?: boolean;
  readonly restart: RestartPolicy;
  readonly onLost: LostPolicy;
}

export function addHoldOptions(command: Command): Command {
  return command
    .addOption(graceOption())
    .option('--wait <DURATION>', 'give up after waiting this long; 0: do not wait', waitMs)
    .option(
      '--priority <N>',
      'higher priorities go first in the queue; the holder is not preempted',
      priority,
    )
    .addOption(
      choiceOption('--restart <WHEN>', 'when to restart CMD', RESTART_POLICIES).default('never'),
    )
    .addOption(
      choiceOption(
        '--on-lost <HOW>',
        'signal to send CMD first if the leadership or lock is lost',
        ['term', 'kill'],
      ).default('term'),
    )
    .addOption(passCredentialsOption())
    .addHelpText('after', HELP);
}

const HELP = `
With --restart, "on-lost" restarts CMD after the leadership or lock is lost,
"on-failure" also after a non-zero exit, and "always" after any exit.
Each run gets a new fencing token.

CMD gets RAFTD_TOKEN, RAFTD_ELECTION and RAFTD_HOLDER in its environment.
SIGTERM, SIGINT, SIGHUP and SIGQUIT stop CMD and release the leadership or lock.
SIGUSR1, SIGUSR2 and SIGWINCH are forwarded to CMD.

CMD runs in its own Unix session, so that all its processes can be stopped. It
can use stdin, stdout and stderr but cannot open /dev/tty, so password prompts
from sudo or ssh fail. Processes that leave the session (setsid, docker run) are
not stopped and must check their token.

The exit code is that of CMD, or: 120 leadership or lock lost, 121 --wait expired,
122 cluster unreachable, 128+N stopped by signal N while waiting.`;
