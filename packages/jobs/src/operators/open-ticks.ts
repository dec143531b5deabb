// A due tick is open until it succeeds, or an operator or an option gives it up. These are the open
// ticks that will not run by themselves: the failed, dropped and unconfirmed ones, and the
// missing dates.

import { unrepairedTicks } from '../stored/outcomes.js';
import type { Gap, JobRecord, Unrepaired } from '../stored/records.js';
import { jobCommand } from './command-line.js';
import type { LeaderState } from './skips.js';

/** The ticks of the open missing dates, oldest first. */
export function missingTicks({ missingMs = [] }: JobRecord, nowMs: number): readonly number[] {
  return missingMs.filter((ms) => ms <= nowMs).sort((one, other) => one - other);
}

/** The open ticks after `afterMs`, oldest first. */
export function* openTicks(
  { record, outcomes, timeline }: LeaderState,
  nowMs: number,
  afterMs = -1,
): Generator<number> {
  const fromMs = Math.max(record.clearedMs ?? -1, afterMs);
  for (const ms of unrepairedTicks(outcomes, timeline, fromMs, missingTicks(record, nowMs)))
    if (ms > afterMs) yield ms;
}

/** Counts the open ticks and finds the latest, from the record alone. */
export function openSummary(record: JobRecord, nowMs: number): Unrepaired {
  const missingMs = missingTicks(record, nowMs);
  const { ticks = 0, lastMs } = record.unrepaired ?? {};
  const all = ticks + missingMs.length;
  return { ticks: all, lastMs: all > 0 ? Math.max(lastMs ?? 0, ...missingMs) : undefined };
}

/** The commands that run and that give up one tick, or else all open ones. */
export function repairCommands(name: string, tick = '--all-failed'): readonly string[] {
  return ['retry', 'skip'].map((action) => jobCommand(action, name, tick));
}

/** The advice of a message about open ticks. */
export function repairText(name: string, tick?: string): string {
  const [retry, skip] = repairCommands(name, tick);
  return `run "${retry}", or "${skip}" to give ${tick === undefined ? 'them' : 'it'} up`;
}

/** Why these dates have no tick. */
export function missingText(dates: readonly string[]): string {
  return `the schedule has no tick on ${dates.join(', ')}, because it or the clocks changed`;
}

/** Why an operator must look before a retry. `text` formats a tick. */
export function gapText({ firstMs, lastMs }: Gap, text: (tickMs: number) => string): string {
  const [first, last] = [text(firstMs), text(lastMs)];
  const ticks = firstMs === lastMs ? first : `the open ticks from ${first} to ${last}`;
  return `after a recovery or an advance, nothing shows whether ${ticks} ran`;
}
