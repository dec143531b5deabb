import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { upToDate } from '../../src/stored/old-records.js';
import {
  encodeOutcomes,
  endingOf,
  unrepairedTicks,
  parseOutcomes,
  unrepairedOf,
  withEntry,
} from '../../src/stored/outcomes.js';
import { Timeline } from '../../src/timing/timeline.js';

const MINUTE = 60_000;
const START = Date.UTC(2026, 0, 1);
const timeline = new Timeline('key', [{ cron: '@every 1m', timezone: 'UTC' }]);
const seen = { nextId: 0, doneMs: START, completed: 0, failed: 0 };
const NONE = { sinceMs: START, scheduled: [], triggered: [], seen };
const tick = (minute: number) => START + minute * MINUTE;
const run = (minute, result) => ({ type: 'run', scheduledAtMs: tick(minute), result });
const stored = (outcomes) => parseOutcomes(Buffer.from(encodeOutcomes(outcomes)));

function after(minutes: number, resultOf: (minute: number) => string) {
  let outcomes = NONE;
  for (let at = 0; at < minutes; at += 1)
    outcomes = withEntry(outcomes, timeline, run(at, resultOf(at)));
  return stored(outcomes);
}

test('stored ranges say the same as a table with a row for each tick', async () => {
  const results = fc.constantFrom('succeeded', 'failed', 'skipped', 'missed', 'dropped');
  const steps = fc.array(fc.tuple(fc.nat(15), results, fc.nat(6)), { maxLength: 60, size: 'max' });
  await fc.assert(
    fc.property(steps, (entries) => {
      const table = Array(24).fill(undefined);
      let outcomes = NONE;
      for (const [minute, result, more] of entries) {
        const isMissed = result === 'missed' || result === 'dropped';
        const missed = {
          ...run(minute + more, 'skipped'),
          skippedFromMs: tick(minute),
          isOpen: result === 'dropped',
        };
        outcomes = stored(withEntry(outcomes, timeline, isMissed ? missed : run(minute, result)));
        if (result === 'dropped') table[minute + more] = result;
        if (isMissed) for (let at = 0; at <= more; at += 1) table[minute + at] ??= 'skipped';
        else if (result !== 'skipped' || table[minute] !== 'succeeded') table[minute] = result;
      }
      const failed = table.flatMap((it, minute) =>
        it === 'failed' || it === 'dropped' ? tick(minute) : [],
      );
      expect(table.map((_, minute) => endingOf(outcomes, tick(minute)))).toEqual(table);
      expect([...unrepairedTicks(outcomes, timeline)]).toEqual(failed);
      expect(unrepairedOf(outcomes)).toEqual({ ticks: failed.length, lastMs: failed.at(-1) });
      const changes = table.filter((it, minute) => it !== undefined && it !== table[minute - 1]);
      expect(outcomes.scheduled).toHaveLength(changes.length);
    }),
  );
});

test('at the limit, the oldest ranges become unknown, and failures only beyond the last 500', () => {
  const cycle = ['succeeded', 'skipped'];
  const rare = after(1_200, (minute) => (minute === 1 ? 'failed' : cycle[minute % 2]));
  expect([0, 1, 200, 201].map((minute) => endingOf(rare, tick(minute)))).toEqual([
    undefined,
    'failed',
    undefined,
    'skipped',
  ]);
  const frequent = after(1_200, (minute) => (minute % 2 === 0 ? 'succeeded' : 'failed'));
  expect(unrepairedOf(frequent).ticks).toBe(500);
  expect([199, 201].map((minute) => endingOf(frequent, tick(minute)))).toEqual([
    undefined,
    'failed',
  ]);
  expect(unrepairedOf(after(2_500, () => 'failed')).ticks).toBe(2_500);
});

test.each([
  [1, 'skipped'],
  [2, undefined],
])('if 0.2.0 has stored %i entries and one is left, a skipped tick is %s', (nextId, skip) => {
  const before = after(3, (minute) => ['succeeded', 'skipped', 'failed'][minute]);
  const record = { ...seen, nextId, tick: new Date(tick(3)).toISOString(), attempt: 0 };
  const history = [{ ...run(3, 'succeeded'), id: nextId - 1 }];
  const outcomes = upToDate(before, record, history, timeline);
  const endings = [0, 1, 2, 3].map((minute) => endingOf(outcomes, tick(minute)));
  expect(endings).toEqual(['succeeded', skip, 'failed', 'succeeded']);
});

test.each([
  ['no other run', [], [], 1, 'succeeded'],
  ['a later scheduled run', [], [{ ...run(2, 'succeeded'), cause: 'schedule' }], 2, 'succeeded'],
  ['a later backfill', [], [{ ...run(2, 'succeeded'), cause: 'backfill' }], 2, undefined],
  ['an earlier backfill', [{ ...run(2, 'succeeded'), cause: 'backfill' }], [], 2, undefined],
])('with one success in the totals and %s, it is derived if it can be', (_, ...given) => {
  const [earlier, later, last, ending] = given;
  const before = earlier.reduce((outcomes, one) => withEntry(outcomes, timeline, one), NONE);
  const totals = { nextId: later.length, completed: 1 + later.length };
  const record = { ...seen, ...totals, tick: new Date(tick(last)).toISOString(), attempt: 0 };
  const history = later.map((one, id) => ({ ...one, id }));
  expect(endingOf(upToDate(before, record, history, timeline), tick(1))).toBe(ending);
});

test.each(['null', '{', '{"sinceMs":0}', JSON.stringify({ ...NONE, scheduled: [[1, -1, 'ok']] })])(
  'the value %s holds no outcomes',
  (text) => expect(parseOutcomes(Buffer.from(text))).toBeUndefined(),
);
