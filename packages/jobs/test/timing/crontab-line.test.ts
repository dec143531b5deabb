import { expect, test } from 'vitest';
import { Calendar } from '../../src/timing/calendar.js';

test.each([
  ['0 3 * * *', '/usr/bin/bill'],
  ['0 3 * * *', 'bill'],
  ['0 3 * * MON', 'root cd /srv && ./bill >> log 2>&1'],
  ['*/5 * * * *', 'curl https://example.com/bill'],
  ['0 0 3 * * FRI', 'sh -c bill'],
  ['CRON_TZ=Asia/Tokyo 0 3 * * *', '$HOME/bill'],
  ['@daily', './bill'],
  ['@every 1h', 'node bill.js'],
])('%s is refused with the command %s, and accepted as the error advises', (cron, command) => {
  expect(() => new Calendar(`${cron}\t${command}`)).toThrow(`without a command; write '${cron}'`);
  expect(new Calendar(cron).after(0)).toBeGreaterThan(0);
});

test.each([
  '0 0 3 * * MOM',
  '0 0 3 * * Mondy',
  '0 99 * January, March, April *',
  '@every 5 minutes',
])('the mistake in %s is not called a command', (cron) =>
  expect(() => new Calendar(cron)).toThrow(/not a valid expression|needs an interval/),
);
