import { getEventListeners } from 'node:events';
import { countTimers } from '../base/own-process.js';
import type { ClientPorts } from '../base/ports.js';
import { whenAborted } from '../time/waiting.js';
import { OnceWarning } from '../warnings/warn-once.js';

const warning = new OnceWarning('RAFTD_RETURNED_AT_ONCE');

const ownBodies = new WeakSet<object>();

/** Marks a body of the client itself, to save the cost of counting thousands of timers for each. */
export function ownBody<Body extends object>(body: Body): Body {
  ownBodies.add(body);
  return body;
}

export function isOwnBody(body: object): boolean {
  return ownBodies.has(body);
}

interface Run {
  readonly name: string;
  readonly signal: AbortSignal;
  /** Whether the worker keeps its grant after the body has ended, as for a shard. */
  readonly keepsGrant?: boolean;
}

/**
 * Runs the body of an election, group or shard. If it returns without having waited for anything,
 * its work may go on. If it has left a listener on its signal, it counts as running until the
 * signal aborts. If it has left only a timer, nothing stops that, so it counts as running for ever.
 */
export async function runLastingBody(
  { timers, log }: Pick<ClientPorts, 'timers' | 'log'>,
  { name, signal, keepsGrant }: Run,
  body: () => unknown,
): Promise<void> {
  let hasWaited = false;
  timers.defer(() => {
    hasWaited = true;
  });
  const countListeners = (): number => getEventListeners(signal, 'abort').length;
  const [timersBefore, listenersBefore] = [countTimers(), countListeners()];
  const result = body();
  // Other code runs during the `await`, and its timers must not count.
  const hasStartedTimer = countTimers() > timersBefore;
  await result;
  if (hasWaited || signal.aborted) return;
  if (countListeners() > listenersBefore)
    return new Promise((resolve) => whenAborted(signal, resolve));
  const warn = (text: string): void => {
    const message = `the body of ${JSON.stringify(name)} returned at once${text}`;
    warning.emit(log, name, { event: 'returned_at_once', name }, message);
  };
  if (hasStartedTimer && countTimers() > timersBefore) {
    warn(
      ' and left a timer, so it counts as running and as ignoring its signal; clear the timer in ' +
        'an abort listener of the signal, or await the work',
    );
    return new Promise(() => undefined);
  }
  if (keepsGrant) return;
  warn(
    ', so this worker gives up its place, and work that the body started goes on unprotected; ' +
      'await that work until the signal aborts, or use lock().run() for a single step',
  );
}
