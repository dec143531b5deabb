// What follows if the body of an election or group returns, although its work may go on.

import { getEventListeners } from 'node:events';
import type { LeaseContext } from '../core/contexts.js';
import { pause, whenAborted } from '../time/waiting.js';
import { OnceWarning } from '../warnings/warn-once.js';
import { isRunning, noteIntervals } from './started-intervals.js';

const warning = new OnceWarning('RAFTD_RETURNED_AT_ONCE');

/** How often to look whether the work that a body has left behind has ended. */
const CHECK_MS = 200;
/** A program of one step closes its client within this time, and needs no warning. */
const WARN_AFTER_MS = 1_000;

const TEXTS = {
  election: {
    ended: 'no longer leads',
    remedy: 'return a function that stops the service, or use lock().run() for a single step',
  },
  group: {
    ended: 'is no longer a member',
    remedy: 'await the work until the signal aborts, or use join() for a single step',
  },
};

interface Work {
  readonly kind: keyof typeof TEXTS;
  readonly name: string;
}

/**
 * Runs a body. If it returns without having waited for anything, it counts as running while it has
 * a listener on its signal, until that aborts. Otherwise it counts as running while it has an
 * interval, because nothing stops that.
 */
export async function runLastingBody(
  core: LeaseContext,
  work: Work,
  signal: AbortSignal,
  body: () => unknown,
): Promise<void> {
  const { timers } = core.ports;
  const intervals: NodeJS.Timeout[] = [];
  let hasWaited = false;
  timers.defer(() => {
    hasWaited = true;
  });
  const countListeners = (): number => getEventListeners(signal, 'abort').length;
  const listenersBefore = countListeners();
  await noteIntervals(intervals, body);
  if (hasWaited || signal.aborted) return;
  for (let keptMs = 0; countListeners() > listenersBefore; keptMs += CHECK_MS) {
    if (keptMs === WARN_AFTER_MS)
      warn(core, work, 'but counts as running while its signal has a listener');
    await pause(timers, CHECK_MS, [signal]);
    if (signal.aborted) return;
  }
  if (intervals.some(isRunning))
    warn(core, work, 'but counts as running until its interval is cleared');
  while (intervals.some(isRunning)) await pause(timers, CHECK_MS, signal.aborted ? [] : [signal]);
}

/** Says that a body's return has ended its call, unless the client closes soon. */
export function warnOfReturn(core: LeaseContext, work: Work): void {
  if (core.closing.aborted) return;
  const { ended } = TEXTS[work.kind];
  const effect = `so this worker ${ended}, and work that it started is unprotected`;
  const onDue = (): void => {
    unlisten();
    if (!core.shutdown.isRequested) warn(core, work, effect);
  };
  const cancel = core.ports.timers.after(WARN_AFTER_MS, onDue, { ref: false });
  const unlisten = whenAborted(core.closing, cancel);
}

function warn({ ports }: LeaseContext, { kind, name }: Work, effect: string): void {
  const { remedy } = TEXTS[kind];
  const message = `the body of ${JSON.stringify(name)} has returned, ${effect}; ${remedy}`;
  warning.emit(ports.log, message, { event: 'returned_at_once', name }, message);
}
