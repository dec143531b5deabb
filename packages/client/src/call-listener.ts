import type { Logger } from './ports.js';

/** Calls a user's listener and logs its errors, so that it cannot disrupt the client. */
export function callListener(log: Logger, listener: () => unknown): void {
  const report = (error: unknown): void =>
    log.error({ event: 'listener_failed', err: error }, 'a listener failed');
  try {
    const returned = listener();
    if (returned instanceof Promise) returned.catch(report);
  } catch (error) {
    report(error);
  }
}
