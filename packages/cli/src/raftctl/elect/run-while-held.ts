import type { Leadership } from '@raftd/client';

import { print } from './error-output.js';
import type { ChildEnd, Watchdog } from './watchdog.js';
import { type ChildDeadline, monotonicMs } from './watchdog-protocol.js';
import { EXIT } from '../../exit-codes.js';
import { codeOfSignal, onSignals, USER_SIGNALS } from '../../signals.js';
import { ExitError } from '../exit.js';

/**
 * The time from a stop signal until the user's command gets SIGKILL, unless the lease expires
 * first.
 */
const STOP_GRACE_MS = 10_000;
/**
 * If the watchdog process has not killed the user's command this long after it should have, raftctl
 * kills the command itself.
 */
const WATCHDOG_SLACK_MS = 50;
/**
 * How many times per `--grace` period raftctl sends the lease deadline to the watchdog process,
 * which stops the user's command at that deadline. A timer is needed because the client can extend
 * the lease without emitting an event.
 */
const UPDATES_PER_GRACE = 8;

/**
 * How to stop the user's command when the leadership is lost: SIGTERM and later SIGKILL (`term`),
 * or SIGKILL at once (`kill`).
 */
export type LostPolicy = 'term' | 'kill';

export interface RunOptions {
  readonly watchdog: Watchdog;
  /** Aborting it stops the command with SIGTERM, and with SIGKILL after `STOP_GRACE_MS`. */
  readonly stop: AbortSignal;
  /** The lease's `--grace` period, if it has one. */
  readonly graceMs: number | undefined;
  readonly onLost: LostPolicy;
  /** Further environment variables for the command. */
  readonly environment?: Readonly<Record<string, string>>;
}

export interface CommandEnd {
  /** The exit code, or 128 plus the signal number. */
  readonly code: number;
  /** Whether the leadership or lock had been lost when the command ended. */
  readonly lost: boolean;
}

/**
 * Runs the command once. Resolves when all of its processes have exited; only then may the
 * leadership or lock be released. Throws an `ExitError` if the command cannot be started.
 */
export async function runWhileHeld(
  leadership: Leadership,
  words: readonly string[],
  { watchdog, stop, graceMs, onLost: policy, environment: extra }: RunOptions,
): Promise<CommandEnd> {
  const [command = '', ...args] = words;
  const environment = {
    ...extra,
    RAFTD_TOKEN: leadership.token.toString(),
    RAFTD_ELECTION: leadership.election,
    RAFTD_HOLDER: leadership.holder,
  };
  const killAfterMs = policy === 'kill' ? 0 : leadership.stopBudgetMs / 2;
  const deadline = (): ChildDeadline => deadlineOf(leadership, killAfterMs);
  // Restart the watchdog (the process that runs the command) if it was killed while raftctl waited
  // for the leadership.
  await watchdog.start();
  const stopForwarding = forwardSignals(watchdog);
  const ended = watchdog.run({ command, args, environment }, deadline());
  // Sends each new lease deadline to the watchdog process. If raftctl freezes, the watchdog stops
  // the command at the last deadline that it received.
  const report = (): void => {
    if (leadership.held) watchdog.moveDeadline(deadline());
  };
  const unwatch = leadership.onChange(report);
  const updates =
    graceMs === undefined ? undefined : setInterval(report, graceMs / UPDATES_PER_GRACE);
  let takeOver: NodeJS.Timeout | undefined;
  const onLost = (): void => {
    watchdog.end(killAfterMs);
    takeOver = setTimeout(() => watchdog.takeOver(), killAfterMs + WATCHDOG_SLACK_MS);
  };
  const onStop = (): void => watchdog.end(STOP_GRACE_MS);
  leadership.signal.addEventListener('abort', onLost);
  stop.addEventListener('abort', onStop);
  if (leadership.signal.aborted) onLost();
  if (stop.aborted) onStop();
  let end: ChildEnd;
  try {
    end = await ended;
  } catch (error) {
    throw new ExitError(EXIT.usage, `cannot run '${command}': ${(error as Error).message}`);
  } finally {
    stopForwarding();
    unwatch();
    clearInterval(updates);
    leadership.signal.removeEventListener('abort', onLost);
    stop.removeEventListener('abort', onStop);
    clearTimeout(takeOver);
  }
  const lost = end.overdue || !leadership.held;
  return { code: end.code ?? codeOfSignal(end.signal ?? 'SIGKILL'), lost };
}

/**
 * Forwards SIGUSR1, SIGUSR2 and SIGWINCH to the user's command. Ignores Ctrl-Z, because a suspended
 * raftctl would stop renewing the lease, and the watchdog process that enforces the lease deadline
 * would then kill the command.
 */
function forwardSignals(watchdog: Watchdog): () => void {
  return onSignals([...USER_SIGNALS, 'SIGWINCH', 'SIGTSTP'], (signal) => {
    if (signal !== 'SIGTSTP') watchdog.forward(signal);
    else print('SIGTSTP ignored: a suspended raftctl cannot renew its lease');
  });
}

/**
 * Computes when the watchdog process must stop the user's command. Reads the clocks first and the
 * lease's remaining time second, so that a process pause in between can only make the deadline
 * earlier.
 */
function deadlineOf(leadership: Leadership, killAfterMs: number): ChildDeadline {
  const monotonicNowMs = monotonicMs();
  const wallNowMs = Date.now();
  const { remainingMs } = leadership;
  return {
    termAtMonotonicMs: monotonicNowMs + remainingMs,
    termAtWallMs: wallNowMs + remainingMs,
    killAfterMs,
  };
}
