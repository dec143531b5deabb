import type { Logger } from '@raftd/server';
import { expiresSoon, type Validity } from './certificate-expiry.js';

const REPEAT_MS = 24 * 3_600_000;

/** Logs when a certificate is about to expire and when it has expired, and repeats that daily. */
export class ExpiryLog {
  /** The message that was logged last, and when. */
  #last: { readonly text: string; readonly atMs: number } | undefined;

  /** Logs a warning if the certificate expires soon, or an error if it has expired. */
  observe(validity: Validity | undefined, nowMs: number, log: Logger): void {
    if (validity === undefined || !expiresSoon(validity, nowMs)) return;
    const isExpired = validity.expiryMs < nowMs;
    const expiry = new Date(validity.expiryMs).toISOString();
    const text = isExpired
      ? `the certificate or its CA expired at ${expiry}; new connections fail until it is replaced`
      : `the certificate or its CA expires at ${expiry}; replace it`;
    if (text === this.#last?.text && nowMs - this.#last.atMs < REPEAT_MS) return;
    this.#last = { text, atMs: nowMs };
    if (isExpired) log.error({ event: 'certificate_expired', expiry }, text);
    else log.warn({ event: 'certificate_expiring', expiry }, text);
  }
}
