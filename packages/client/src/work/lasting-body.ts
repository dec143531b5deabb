import { getEventListeners } from 'node:events';
import type { ClientPorts } from '../base/ports.js';
import { pause } from '../time/waiting.js';
import { OnceWarning } from '../warnings/warn-once.js';
import { isRunning, noteIntervals } from './started-intervals.js';

const warning = new OnceWarning('RAFTD_RETURNED_AT_ONCE');

/** How often to look whether the work that a body has left behind has ended. */
const CHECK_MS = 200;

/**
 * Runs the body of an election or group. If it returns without having waited for anything, its work
 * may go on. It then counts as running while it has a listener on its signal, until that aborts.
 * Otherwise it counts as running while it has an interval, because nothing stops that.
 */
export async function runLastingBody(
  { timers, log }: Pick<ClientPorts, 'timers' | 'log'>,
  { name, signal }: { readonly name: string; readonly signal: AbortSignal },
  body: () => unknown,
): Promise<void> {
  const intervals: NodeJS.Timeout[] = [];
  let hasWaited = false;
  timers.defer(() => {
    hasWaited = true;
  });
  const countListeners = (): number => getEventListeners(signal, 'abort').length;
  const listenersBefore = countListeners();
  await noteIntervals(intervals, body);
  if (hasWaited || signal.aborted) return;
  while (countListeners() > listenersBefore) {
    await pause(timers, CHECK_MS, [signal]);
    if (signal.aborted) return;
  }
  const effect = intervals.some(isRunning)
    ? ' and left an interval, so it counts as running until that is cleared; clear it in an ' +
      'abort listener of the signal, or await the work'
    : ', so this worker gives up its place, and work that the body started goes on unprotected; ' +
      'await that work until the signal aborts, or use lock().run() for a single step';
  const message = `the body of ${JSON.stringify(name)} returned at once${effect}`;
  warning.emit(log, name, { event: 'returned_at_once', name }, message);
  while (intervals.some(isRunning)) await pause(timers, CHECK_MS, signal.aborted ? [] : [signal]);
}
