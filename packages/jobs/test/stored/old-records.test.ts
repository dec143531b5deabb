import { expect, test } from 'vitest';
import { hasStaleSummary, jobStatus, unfinishedTicks, parseRecord } from '../../src/index.js';

const TICK = '2026-01-31T03:00:00.000Z';
const TICK_MS = Date.parse(TICK);
const WRITTEN = { token: '7', completed: 0, failed: 0 };
const read = (fields) => parseRecord(Buffer.from(JSON.stringify({ tick: TICK, ...fields })));
const open = (fields) => ({
  scheduledAtMs: TICK_MS,
  attempt: 5,
  failures: 0,
  crashes: 4,
  ...fields,
});

test.each([
  [{ completed: 2 }, 'succeeded', TICK_MS],
  [{ failed: 2 }, 'failed', undefined],
  [{ completed: 1, failed: 1 }, undefined, undefined],
])('the totals %j of 0.1.0 give the last result %s', (totals, lastResult, lastSuccessAtMs) => {
  const status = jobStatus('job', read(totals), undefined, TICK_MS);
  expect(status).toMatchObject({ ...totals, lastRun: undefined, lastResult, lastSuccessAtMs });
});

test('the fields that 0.2.0 only copied are out of date, and those of a later release are not', () => {
  const requested = open({ scheduledAtMs: 1_000, request: 9 });
  const copied = { alsoUnfinished: [requested], unrepaired: { ticks: 1 } };
  const old = read({ ...copied, written: WRITTEN });
  expect([unfinishedTicks(old), hasStaleSummary(old)]).toEqual([[], true]);
  const current = read({ ...copied, written: { ...WRITTEN, outcomes: true } });
  expect([unfinishedTicks(current), hasStaleSummary(current)]).toEqual([[requested], false]);
});

test('the orderly exits that 0.8.0 counted are not crashes', () => {
  const record = read({
    attempt: 5,
    written: { ...WRITTEN, outcomes: true },
    unfinished: open({ exits: 3 }),
    alsoUnfinished: [open({ exits: 4, request: 9 })],
  });
  expect(unfinishedTicks(record)).toEqual([open({ crashes: 1 }), open({ crashes: 0, request: 9 })]);
});

test('a record that was saved with a byte order mark and CRLF is read', () => {
  expect(parseRecord(Buffer.from(`\uFEFF{\r\n"tick": "${TICK}"\r\n}\r\n`))).toEqual(read({}));
});
