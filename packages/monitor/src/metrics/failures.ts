import type { Logger } from '@raftd/server';
import type { Instruments } from './instruments.js';

const EVENTS: readonly unknown[] = ['gateway_failed', 'http_failed'];

/**
 * Returns a logger that wraps `log` and counts the HTTP and gRPC requests that are logged as ended
 * by an unexpected error.
 */
export function countFailures(log: Logger, metrics: Instruments): Logger {
  const failures = metrics.counter(
    'request_failures_total',
    'HTTP and gRPC requests that an internal error ended.',
  );
  return {
    debug: (details, message) => log.debug(details, message),
    info: (details, message) => log.info(details, message),
    warn: (details, message) => log.warn(details, message),
    error: (details: { readonly event?: string }, message) => {
      if (EVENTS.includes(details.event)) failures.inc();
      log.error(details, message);
    },
  };
}
