import { expect, test } from 'vitest';
import { ExpiryLog } from '../src/certificates/expiry-log.js';

const DAY_MS = 86_400_000;

test('an expiry is logged daily in the last fifth of the lifetime, and when it happens', () => {
  const expiry = new ExpiryLog();
  const lines: string[] = [];
  for (const day of [1, 7.9, 8.5, 9, 9.6, 10.1, 10.2]) {
    const keep = ({ event }) => lines.push(`${day} ${event}`);
    expiry.observe({ fromMs: 0, expiryMs: 10 * DAY_MS }, day * DAY_MS, { warn: keep, error: keep });
  }
  expect(lines).toEqual([
    '8.5 certificate_expiring',
    '9.6 certificate_expiring',
    '10.1 certificate_expired',
  ]);
});
