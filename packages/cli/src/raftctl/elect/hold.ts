import { setTimeout as sleep } from 'node:timers/promises';

import { type Client, RaftdError } from '@raftd/client';

import { EXIT } from '../../exit-codes.js';
import { codeOfSignal, onSignals, STOP_SIGNALS } from '../../signals.js';
import { connectTo } from '../connect.js';
import { ExitError } from '../exit.js';
import { printable } from '../printable.js';
import type { GlobalOptions } from '../session.js';
import { acquire, acquireAgain } from './acquire.js';
import { candidateName } from './candidate.js';
import type { HoldOptions } from './hold-options.js';
import { describeLoss } from './loss.js';
import { RestartDelay, startsAgain } from './restart.js';
import { runWhileHeld } from './run-while-held.js';
import { Watchdog } from './watchdog.js';

/**
 * Runs a command while the grant of `name` is held: what `elect` and `lock` do. Gives the exit
 * code: the command's own, or why there is none.
 */
export function hold(
  name: string,
  command: readonly string[],
  options: HoldOptions,
  globals: GlobalOptions,
): Promise<number> {
  // `--wait` also limits the wait for a connection.
  const timeoutMs = Math.min(globals.timeoutMs, options.wait || globals.timeoutMs);
  return supervise(command, globals, timeoutMs, (client, stop) =>
    untilLastRun(client, name, command, { ...options, stop }),
  );
}

/** Connects, handles stop signals and maps outages to an exit code, for commands that run CMD. */
export async function supervise(
  command: readonly string[],
  globals: GlobalOptions,
  timeoutMs: number,
  run: (client: Client, stop: AbortSignal) => Promise<number>,
): Promise<number> {
  assertSeparated(command);
  const stop = new AbortController();
  const unlisten = onSignals(STOP_SIGNALS, (signal) => stop.abort(signal));
  try {
    await using client = await connectTo(globals, { timeoutMs, signal: stop.signal });
    return await run(client, stop.signal);
  } catch (error) {
    if (stop.signal.aborted) return codeOfSignal(stop.signal.reason as NodeJS.Signals);
    if (error instanceof RaftdError && OUT_OF_REACH.has(error.code)) {
      throw new ExitError(EXIT.unreachable, error.message);
    }
    throw error;
  } finally {
    unlisten();
  }
}

/** Without the `--`, options that are meant for CMD would be taken for raftctl's, and be gone. */
function assertSeparated(command: readonly string[]): void {
  const at = process.argv.indexOf('--');
  if (at !== -1 && process.argv.length - at - 1 === command.length) return;
  throw new ExitError(EXIT.usage, 'put -- before the command: NAME [OPTIONS] -- CMD…');
}

/** What a campaign ends with when the cluster is out of reach for longer than its lease. */
const OUT_OF_REACH: ReadonlySet<string> = new Set(['UNAVAILABLE', 'OUTCOME_UNKNOWN', 'LEASE_LOST']);

/**
 * One grant, one run, one token: what a run that has ended may still have under way is refused once
 * the next one works, and while a command that fails pauses, those who wait have their turn.
 * Gives the exit code.
 */
async function untilLastRun(
  client: Client,
  name: string,
  command: readonly string[],
  options: HoldOptions & { readonly stop: AbortSignal },
): Promise<number> {
  const { stop, restart, onLost, grace: graceMs } = options;
  const asked = { ...options, candidate: candidateName(options.id) };
  const delay = new RestartDelay();
  using watchdog = new Watchdog();
  await watchdog.start();
  let leadership = await acquire(client, name, asked, stop);
  for (;;) {
    const startedAtMs = performance.now();
    const running = runWhileHeld(leadership, command, { watchdog, stop, graceMs, onLost });
    const end = await running.finally(() => leadership.resign().catch(() => undefined));
    const ranMs = performance.now() - startedAtMs;
    if (stop.aborted) return end.lost ? codeOfSignal(stop.reason as NodeJS.Signals) : end.code;
    const isLast = !startsAgain(restart, end);
    if (isLast && !end.lost) return end.code;
    const told = end.lost
      ? `${await describeLoss(client, leadership, stop)}; CMD was stopped`
      : `CMD exited with code ${end.code}`;
    if (isLast) {
      tell(told);
      return EXIT.grantLost;
    }
    const delayMs = delay.after(end, ranMs);
    const when = delayMs === 0 ? '' : ` in ${delayMs / 1_000} s`;
    tell(`${told}; waiting in line again${when}`);
    await sleep(delayMs, undefined, { signal: stop });
    await watchdog.start();
    leadership = await acquireAgain(client, name, asked, stop);
  }
}

function tell(text: string): void {
  process.stderr.write(`raftctl: ${printable(text)}\n`);
}
