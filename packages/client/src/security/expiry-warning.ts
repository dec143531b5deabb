import { DailyReminders, describeExpiry, expiresSoon, type Validity } from '@raftd/transport';
import { warnProcess } from '../process/own-process.js';
import type { Cancel } from '../base/ports.js';
import type { RealPorts } from '../core/real-ports.js';

/** Short, because a certificate may last only an hour, and timers stop while a machine sleeps. */
const CHECK_EVERY_MS = 60_000;

/** The clients of a process usually share their certificate, and one warning is enough. */
const printed = new DailyReminders();

/** Emits the process warning. */
export function warnOfExpiry(message: string): void {
  if (printed.isDue(message, Date.now())) warnProcess('RAFTD_CERTIFICATE_EXPIRING', message);
}

/**
 * Logs and reports daily while the client's certificate or CA is about to expire. An open
 * connection outlasts its certificate, so the client would otherwise fail only when it reconnects.
 */
export function watchExpiry(
  { certificates, clock, log, timers }: RealPorts,
  report: (message: string) => void,
): Cancel {
  if (certificates?.validity() === undefined) return () => undefined;
  const reminders = new DailyReminders();
  const expiring = (): Validity | undefined => {
    const validity = certificates.validity();
    return validity && expiresSoon(validity, clock.wallMs()) ? validity : undefined;
  };
  let cancel: Cancel;
  const check = (): void => {
    cancel = timers.after(CHECK_EVERY_MS, check, { ref: false });
    const loaded = expiring();
    if (loaded === undefined || !reminders.isDue(String(loaded.expiryMs), clock.wallMs())) return;
    certificates.reload();
    const validity = expiring();
    if (validity === undefined) return;
    // The files may hold another certificate now, which must not be reported twice.
    reminders.isDue(String(validity.expiryMs), clock.wallMs());
    const message = describeExpiry("this client's", validity, clock.wallMs());
    const expiry = new Date(validity.expiryMs).toISOString();
    log.warn({ event: 'certificate_expiring', expiry }, message);
    report(message);
  };
  check();
  return () => cancel();
}
