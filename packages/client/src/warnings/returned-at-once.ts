import type { ClientPorts } from '../base/ports.js';
import { OnceWarning } from './warn-once.js';

const warning = new OnceWarning('RAFTD_RETURNED_AT_ONCE');

/**
 * Runs the body of an election or group, and warns if it returns without having waited for
 * anything. Such a body has probably started its work in the background.
 */
export async function runLastingBody(
  { timers, log }: Pick<ClientPorts, 'timers' | 'log'>,
  { name, signal }: { readonly name: string; readonly signal: AbortSignal },
  body: () => unknown,
): Promise<void> {
  let hasWaited = false;
  timers.defer(() => {
    hasWaited = true;
  });
  await body();
  if (hasWaited || signal.aborted) return;
  const message =
    `the body of run() for ${JSON.stringify(name)} returned at once, so this worker gives up its ` +
    'place, and work that the body started goes on unprotected; await that work until the signal ' +
    'aborts, or use lock().run() for a single step';
  warning.emit(log, name, { event: 'returned_at_once', name }, message);
}
