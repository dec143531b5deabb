import type { Logger } from '@raftd/server';
import type { Instruments } from './instruments.js';

/** Counts refused logins and denied requests as they are written to the audit log. */
export function countRefusals(log: Logger, metrics: Instruments): Logger {
  const counters = new Map([
    ['login_refused', metrics.counter('logins_refused_total', 'Logins that this node refused.')],
    [
      'request_denied',
      metrics.counter('requests_denied_total', 'Requests denied for lack of permission.'),
    ],
  ]);
  return {
    debug: (details, message) => log.debug(details, message),
    info: (details, message) => log.info(details, message),
    error: (details, message) => log.error(details, message),
    warn: (details: { readonly event?: string; readonly count?: number }, message) => {
      counters.get(details.event ?? '')?.inc(details.count);
      log.warn(details, message);
    },
  };
}
