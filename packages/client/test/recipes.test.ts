import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Calendar } from '../src/recipes/calendar.js';
import { rebalance } from '../src/recipes/rebalance.js';

// In 2026 Berlin skips 02:00 to 03:00 on 29 March and repeats it on 25 October.
test.each([
  ['30 2 * * *', ['03-28T01:30', '03-29T01:00', '03-30T00:30']],
  ['30 2 * * *', ['10-24T00:30', '10-25T00:30', '10-26T01:30']],
  ['30 2,14 * * *', ['10-24T12:30', '10-25T00:30', '10-25T13:30']],
  ['0 * * * *', ['03-29T00:00', '03-29T01:00', '03-29T02:00']],
  ['0 * * * *', ['10-24T23:00', '10-25T00:00', '10-25T01:00', '10-25T02:00']],
])('across a daylight-saving change, %s ticks at %j UTC', (cron, times) => {
  const calendar = new Calendar(cron, 'Europe/Berlin');
  const ticks = times.map((time) => Date.parse(`2026-${time}Z`));
  for (let atMs = ticks[0] + 600_000; atMs < ticks.at(-1); atMs += 600_000) {
    for (const nowMs of [atMs - 1, atMs]) {
      expect(calendar.after(nowMs)).toBe(ticks.find((tick) => tick > nowMs));
      expect(calendar.latest(nowMs)).toBe(ticks.findLast((tick) => tick <= nowMs));
    }
  }
});

test('shards stay even, and only those of a worker that joins or leaves move', () => {
  const toggles = fc.array(fc.integer({ min: 1, max: 12 }), { maxLength: 30 });
  const property = fc.property(fc.integer({ min: 1, max: 200 }), toggles, (count, changes) => {
    const workers = new Set([0]);
    let owners = rebalance([], [0], count);
    for (const changed of changes) {
      if (!workers.delete(changed)) workers.add(changed);
      const next = rebalance(owners, [...workers], count);
      const sizes = [...workers].map((worker) => next.filter((owner) => owner === worker).length);
      expect(sizes.reduce((sum, size) => sum + size)).toBe(count);
      expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
      const isNeedless = (to, at) => to !== owners[at] && ![to, owners[at]].includes(changed);
      expect(next.filter(isNeedless)).toEqual([]);
      expect(rebalance(next, [...workers].reverse(), count)).toEqual(next);
      owners = next;
    }
  });
  fc.assert(property);
});
