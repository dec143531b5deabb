// Which ticks an operator's request takes, and what the operator is told.

import { describe, expect, test } from 'vitest';
import {
  allOpen,
  backfillTicks,
  coveredStateOf,
  finished,
  iso,
  JobView,
  missedReason,
  NO_COUNTS,
  retryTick,
  skipOf,
  skipState,
  skipTick,
  Timeline,
  toWhen,
  withEntry,
  withRetryPending,
  withSummary,
} from '../../src/index.js';

const DAILY = { cron: '0 3 * * *', timezone: 'UTC' };
const TWICE = { cron: '0 3,15 * * *', timezone: 'UTC' };
/** 03:00 on a day of January 2026. Half a day more is 15:00. */
const at = (day: number) => Date.UTC(2026, 0, 0, 3) + day * 86_400_000;
const text = (day: number) => iso(at(day)).replace('.000', '');
const date = (day: number) => iso(at(day)).slice(0, 10);
/** The tick that runs a date without a scheduled one. */
const dateTick = (day: number) => at(day) - 10_800_000 + 1 + ((day + 1) % 2);
const ask = (action, ticksMs, id = 1, more = {}) => ({
  id,
  key: `k${id}`,
  action,
  ticksMs,
  ...more,
});
const started = (tickMs, request?) => ({
  scheduledAtMs: tickMs,
  attempt: 1,
  failures: 0,
  crashes: 0,
  request,
});

/**
 * A job whose ticks since 1 January have ended as the letters say: `s`ucceeded, `f`ailed,
 * `d`ropped, s`k`ipped or `?` unknown. It is an hour after the last one.
 */
function job(letters: string, given = {}) {
  const { schedules = [DAILY], added = {}, requests = [], unfinished, forgets, ...fields } = given;
  const timeline = new Timeline('key', schedules);
  let doneMs = at(1) - 1;
  const ended = [...letters].map((letter) => [(doneMs = timeline.after(doneMs)), letter]);
  const runs = [...ended, ...Object.entries(added)].flatMap(([ms, letter], id) => {
    const result = { s: 'succeeded', f: 'failed', d: 'skipped', k: 'skipped' }[letter];
    const missed = result === 'skipped' && { attempt: 0, reason: missedReason() };
    const run = { type: 'run', id, scheduledAtMs: +ms, result, isOpen: letter === 'd' };
    return result ? { ...run, ...missed } : [];
  });
  const { nowMs = doneMs + 3_600_000, ...others } = fields;
  let record = { ...NO_COUNTS, tick: iso(doneMs), nextId: 1e6, schedules, ...others };
  if (unfinished) record = { ...record, ...withRetryPending(record, unfinished), ...others };
  const none = { sinceMs: at(0), scheduled: [], triggered: [], seen: coveredStateOf(record) };
  const outcomes = runs.reduce((all, run) => withEntry(all, timeline, run), none);
  const history = forgets ? [] : runs.toReversed();
  const keys = { record: withSummary(record, outcomes), outcomes, history, requests };
  return new JobView('job', keys, undefined, nowMs);
}

const when = (tick) => (tick === undefined ? undefined : toWhen('tick', tick));

/** The choice without what is false or empty, or the message of the refusal. */
function answer(choose) {
  try {
    const { warnings = [], ...choice } = choose();
    const all = Object.entries({ ...choice, warnings: warnings.filter(Boolean) });
    return Object.fromEntries(all.filter(([, value]) => value && value.length !== 0));
  } catch (error) {
    if (error.code === undefined) throw error;
    return error.message;
  }
}

const takes = (ticksMs, more = {}) => ({ ticksMs, ...more });
const NEEDS = { needsOutcomes: true };
const has = (part: string) => expect.stringContaining(part);
const TRIGGER = at(2) + 3_600_123;
/** The move from 23:00 to 03:00 leaves 2 January without a tick. */
const MOVED = {
  schedules: [
    { ...DAILY, cron: '0 23 * * *' },
    { ...DAILY, sinceMs: at(2.5) },
  ],
  missingMs: [dateTick(2)],
};
const WEEKDAYS = { schedules: [{ ...DAILY, cron: '0 3 * * 1-5' }] };

test.each([
  ['sfs', {}, date(2), takes([at(2)])],
  ['sds', {}, text(2), takes([at(2)])],
  ['kkk', {}, text(2), takes([at(2)])],
  ['kkk', {}, text(3), takes([at(3)])],
  // Without the history, nothing shows who has skipped the tick.
  ['kkk', { forgets: true }, text(3), takes([at(3)], { unknownMs: [at(3)] })],
  ['kkk', {}, text(1.5), has('is not a tick of the job')],
  ['fff', {}, text(1.5), has('is not a tick of the job')],
  ['s?s', {}, date(2), has('has no recorded result')],
  ['sss', {}, date(2), has('has succeeded')],
  ['sss', {}, date(4), has('has not run yet')],
  ['sss', { added: { [at(4)]: 'f' } }, date(4), takes([at(4)], NEEDS)],
  ['sfs', { requests: [ask('retry', [at(2)])] }, date(2), has('is already running or waiting')],
  // A stored failure keeps its time if the schedule no longer has it.
  ['sss', { added: { [at(3.25)]: 'f' } }, text(3.25), takes([at(3.25)], NEEDS)],
  ['sss', { added: { [TRIGGER]: 'f' } }, TRIGGER - 123, takes([TRIGGER])],
  ['sss', { added: { [TRIGGER]: 'f', [TRIGGER + 1]: 'f' } }, TRIGGER - 123, has('is not a tick')],
  ['sfs', { added: { [at(2) + 5]: 'f' } }, text(2), takes([at(2)])],
  ['sss', { added: { [TRIGGER]: 'f' } }, date(2), takes([TRIGGER])],
  ['sfs', { added: { [TRIGGER]: 'f' } }, date(2), has('has several ticks')],
  ['sfss', { schedules: [TWICE] }, date(1), takes([at(1.5)])],
  ['sfsf', { schedules: [TWICE] }, date(2), takes([at(2.5)])],
  ['ffff', { schedules: [TWICE] }, date(2), has(`such as ${text(2)} or ${text(2.5)}`)],
  ['kkss', { schedules: [TWICE] }, date(2), has(`such as ${text(2)} or ${text(2.5)}`)],
  [
    'skks',
    { schedules: [TWICE] },
    date(2),
    expect.stringMatching(`such as the skipped tick ${text(2)}$`),
  ],
  ['sskk', { schedules: [TWICE] }, date(2), has(`the skipped tick ${text(2)} or ${text(2.5)}`)],
  [
    'sksk',
    { schedules: [TWICE] },
    date(1),
    expect.stringMatching(`the skipped tick ${text(1.5)}$`),
  ],
  // 3 January is a Saturday.
  [
    'sss',
    WEEKDAYS,
    date(3),
    takes([dateTick(3)], { doubt: `the schedule has no tick on ${date(3)}, so this adds a run` }),
  ],
  ['ss', WEEKDAYS, date(3), has('has not begun yet')],
  [
    'ss',
    { ...WEEKDAYS, nowMs: dateTick(3) - 1_000 },
    date(3),
    takes([dateTick(3)], { doubt: has('adds a run') }),
  ],
  ['sss', { ...WEEKDAYS, added: { [at(3) + 7]: 'k' } }, date(3), takes([at(3) + 7])],
  [
    'sss',
    { ...WEEKDAYS, requests: [ask('trigger', [at(3) + 7])] },
    date(3),
    has('already running'),
  ],
  [
    'sss',
    { schedules: [{ ...WEEKDAYS.schedules[0], sinceMs: at(4) }] },
    date(3),
    has('not a tick'),
  ],
  ['sss', {}, dateTick(2), has('is not a tick of the job')],
  ['ss', MOVED, date(2), takes([dateTick(2)])],
  [
    'ss',
    { ...MOVED, added: { [at(3) + 7]: 's' } },
    date(2),
    takes([dateTick(2)], { unknownMs: [dateTick(2)], doubt: has('a later trigger') }),
  ],
  ['ss', { ...MOVED, added: { [at(3) + 7]: 'k' } }, date(2), takes([dateTick(2)])],
  ['ss', { ...MOVED, added: { [at(1) + 7]: 's' } }, date(2), takes([dateTick(2)])],
  [
    'ss',
    { ...MOVED, added: { [at(2) + 7]: 's' } },
    date(2),
    has('(succeeded) of the same period, so it is not run; skip it if'),
  ],
  [
    'ss',
    { ...MOVED, added: { [at(2) + 7]: 's', [dateTick(2)]: 'k' } },
    date(2),
    has('not run; retry it'),
  ],
  [
    'ss',
    { ...MOVED, added: { [at(2) + 7]: 's', [dateTick(2)]: 'f' } },
    date(2),
    takes([dateTick(2)]),
  ],
  // Without a tick:
  ['sfs', {}, undefined, takes([at(2)])],
  ['sfs', { forgets: true }, undefined, takes([at(2)])],
  ['ss', MOVED, undefined, takes([dateTick(2)])],
  [
    'ds',
    MOVED,
    undefined,
    takes([at(1) + 72_000_000], { doubt: has(`not of the open tick ${date(2)};`) }),
  ],
  ['sss', {}, undefined, "job 'job' has no failed run to retry"],
  ['sfs', { clearedMs: at(3) }, undefined, takes([at(2)])],
  ['sfs', { requests: [ask('retry', [at(2)])] }, undefined, has('is already running or waiting')],
  [
    'sfs',
    { requests: [ask('skip', [at(2)])] },
    undefined,
    has('each of its open ticks is already'),
  ],
  [
    'fff',
    {},
    undefined,
    takes([at(3)], {
      doubt: has(`retry of the last open tick, ${text(3)}, and not of the 2 open ticks before it;`),
    }),
  ],
  [
    'ddd',
    { requests: [ask('skip', [at(3)])] },
    undefined,
    takes([at(2)], { doubt: has('not of the open tick before it') }),
  ],
])('after %s with %j, a retry of %s', (letters, given, tick, expected) => {
  expect(answer(() => retryTick(job(letters, given), when(tick), false))).toEqual(expected);
});

test('only force retries a success, or the second tick of a period', () => {
  const schedules = [DAILY, { ...DAILY, cron: '0 15 * * *', sinceMs: at(2.25) }];
  const retry = (view, tick, force) => answer(() => retryTick(view, when(tick), force));
  const forced = (day) => takes([at(day)], NEEDS);
  expect(retry(job('sss'), date(2), true)).toEqual(forced(2));
  for (const [letters, tick, other] of [
    ['ssk', 2.5, 2],
    ['sfk', 2.5, 2],
    ['sfs', 2, 2.5],
    ['sdf', 2.5, 2],
  ]) {
    const view = job(letters, { schedules });
    expect(retry(view, text(tick), false)).toContain(`already has the tick ${text(other)}`);
    expect(retry(view, text(tick), true)).toEqual(forced(tick));
  }
  expect(retry(job('sff', { schedules }), text(2), false)).toEqual(takes([at(2)]));
  expect(retry(job('skk', { schedules }), text(2.5), false)).toEqual(takes([at(2.5)]));
  const interrupted = { schedules, unfinished: started(at(2), 1) };
  expect(retry(job('skk', interrupted), text(2.5), false)).toContain('already has the tick');
  expect(retry(job('sss', { schedules }), text(2), false)).toContain('has succeeded');
});

test.each([
  ['sfs', {}, date(2), takes([at(2)], NEEDS)],
  ['sds', {}, date(2), takes([at(2)], NEEDS)],
  ['ss', MOVED, date(2), takes([dateTick(2)], NEEDS)],
  ['sfs', {}, date(5), takes([at(5)])],
  ['sfs', { requests: [ask('retry', [at(2)])] }, date(2), takes([at(2)])],
  ['sfs', { requests: [ask('skip', [at(2)])] }, date(2), has('is already going to be skipped')],
  ['sss', {}, date(2), has('is already over')],
  ['ss?', {}, date(3), has('is already over')],
  ['sss', { added: { [at(4)]: 's' } }, date(4), has('is already over')],
  ['sss', {}, text(4.5), has("is not a time of the job's schedule")],
  ['sss', WEEKDAYS, date(3), has(`${date(3)} has no tick`)],
  ['sskk', { schedules: [TWICE] }, date(2), has(`such as ${text(2)} or`)],
  ['sss', { schedules: [TWICE], unfinished: started(at(2.5)) }, date(2), takes([at(2.5)])],
  // Without a tick:
  ['sss', {}, undefined, takes([at(4)])],
  ['sss', { nextMs: at(3) }, undefined, takes([at(4)])],
  ['sss', { nextMs: at(5) }, undefined, takes([at(5)])],
  ['sss', { nowMs: at(4) }, undefined, takes([at(4)])],
  ['sss', { nowMs: at(5) }, undefined, has(`is required: ${text(4)} to ${text(5)} are all due`)],
  [
    's',
    { schedules: [{ ...DAILY, cron: '0 0 3 1 1 * 2026' }] },
    undefined,
    has('has no tick left'),
  ],
  [
    'fs',
    { unfinished: started(at(3)) },
    undefined,
    takes([at(3)], {
      doubt: has(`skip of the current tick, ${text(3)}, and not of the open tick ${text(1)};`),
    }),
  ],
  [
    'fds',
    {},
    undefined,
    takes([at(4)], {
      doubt: has(`the next tick, ${text(4)}, and not of the 2 open ticks up to ${text(2)};`),
    }),
  ],
  ['ss', { ...MOVED, requests: [ask('retry', [dateTick(2)])] }, undefined, takes([at(4)])],
])('after %s with %j, a skip of %s', (letters, given, tick, expected) => {
  expect(answer(() => skipTick(job(letters, given), when(tick)))).toEqual(expected);
});

test('a job without a stored schedule cannot tell its ticks', () => {
  const keys = { record: { ...NO_COUNTS, tick: text(1) }, history: [], requests: [] };
  expect(() => skipTick(new JobView('job', keys, undefined, at(2)))).toThrow('no stored schedule');
});

const left = (day, outcome) => ({ scheduledAtMs: at(day), outcome });
const MAY_HAVE_RUN = '1 of these ticks may have run before';

test.each([
  ['fskd', {}, [date(1)], takes([at(1), at(3), at(4)], { leftOut: [left(2, 'succeeded')] })],
  ['kkkk', {}, [text(2), text(3)], takes([at(2), at(3)])],
  ['kkkk', {}, [text(2), text(2)], takes([at(2)])],
  ['kkkk', {}, [at(2) + 1, at(4) - 1], takes([at(3)])],
  ['kkkk', { nowMs: at(4) }, [date(4)], takes([at(4)])],
  ['s?', {}, [date(2)], takes([at(2)], { unknownMs: [at(2)], warnings: [MAY_HAVE_RUN] })],
  [
    'sk',
    {},
    [date(2), text(3)],
    takes([at(2)], { warnings: [has(`from ${text(3)} were left out`)] }),
  ],
  ['sk', {}, [date(2), date(2)], takes([at(2)])],
  ['sk', { nowMs: at(3.5) }, [date(2)], takes([at(2), at(3)], NEEDS)],
  ['ss', {}, [date(2), undefined, true], takes([at(2)], NEEDS)],
  [
    'ff',
    { requests: [ask('retry', [at(1)])] },
    [date(1)],
    takes([at(2)], { leftOut: [left(1, 'owed')] }),
  ],
  ['sk', MOVED, [date(2)], takes([dateTick(2), at(3)])],
  [
    'sk',
    { ...MOVED, added: { [at(3) + 7]: 's' } },
    [date(2), date(2)],
    takes([dateTick(2)], { unknownMs: [dateTick(2)], warnings: [MAY_HAVE_RUN] }),
  ],
  [
    'sk',
    { ...MOVED, added: { [at(2) + 7]: 's' } },
    [date(2)],
    takes([at(3)], { warnings: [has('may repeat')] }),
  ],
  [
    'sk',
    { ...MOVED, added: { [at(2) + 7]: 's' } },
    [date(2), date(2), true],
    takes([dateTick(2)], { ...NEEDS, unknownMs: [dateTick(2)], warnings: [MAY_HAVE_RUN] }),
  ],
  [
    'ss',
    {},
    [date(1), date(2)],
    `from ${date(1)} to ${date(2)} has only succeeded or waiting ticks`,
  ],
  ['ss', {}, [text(1.25), text(1.5)], has(`${text(1.25)} to ${text(1.5)} has no past tick`)],
  ['ss', {}, [text(3)], 'from must not be after 2026-01-02T04:00:00Z'],
  ['k', { schedules: [{ ...DAILY, sinceMs: at(0.5) }] }, [text(0.5)], takes([at(1)])],
  [
    'k',
    { schedules: [{ ...DAILY, sinceMs: at(0.5) }] },
    [text(0)],
    has('earlier schedules are not kept'),
  ],
  [
    'k',
    { schedules: [{ ...DAILY, cron: '0 0 3 1 1 * 2026' }] },
    [date(0), date(9)],
    takes([at(1)]),
  ],
])('after %s with %j, a backfill of %j', (letters, given, [from, to, force = false], expected) => {
  const backfill = { from: when(from), to: when(to), force, dryRun: false };
  expect(answer(() => backfillTicks(job(letters, given), backfill))).toEqual(expected);
});

test.each([
  [999, []],
  [1_000, [dateTick(3)]],
])('after %i triggers, an earlier date without a tick may have run: %j', (length, expected) => {
  const added = Object.fromEntries(Array.from({ length }, (_, n) => [at(5) + n * 1_000 + 7, 's']));
  const { unknownMs = [] } = retryTick(job('sss', { ...WEEKDAYS, added }), when(date(3)), false);
  expect(unknownMs).toEqual(expected);
});

test('a backfill has up to 1,000 ticks', () => {
  const view = job('s', { schedules: [{ ...DAILY, cron: '@every 24h' }] });
  const backfill = (days) => backfillTicks(view, { from: at(1 - days), to: at(1) });
  expect(backfill(1_000).ticksMs).toHaveLength(1_000);
  expect(() => backfill(1_001)).toThrow('1000');
});

test.each([
  [
    'retry',
    'fsdk',
    { added: { [TRIGGER]: 'f', [at(4) + 7]: 'f' } },
    takes([at(1), TRIGGER, at(3), at(4) + 7]),
  ],
  ['retry', 'fff', { added: { [TRIGGER]: 'f' } }, takes([at(1), at(2), TRIGGER, at(3)])],
  ['skip', 'sd', MOVED, takes([dateTick(2), at(3)], NEEDS)],
  ['retry', 's', { ...MOVED, nowMs: dateTick(2) }, takes([dateTick(2)])],
  ['retry', 's', { ...MOVED, nowMs: dateTick(2) - 1 }, has('no failed run')],
  ['retry', 'ss', { ...MOVED, clearedMs: at(3) }, has('no failed run')],
  ['retry', 'fsf', { clearedMs: at(2) }, takes([at(3)])],
  [
    'skip',
    'fs',
    { clearedMs: at(2) },
    has('clearOnSuccess has cleared its failed ticks; name one to skip'),
  ],
  [
    'retry',
    'fff',
    { requests: [ask('retry', [at(1)]), ask('skip', [at(2)], 2)] },
    takes([at(3)], { leftOut: [left(1, 'owed')] }),
  ],
  [
    'retry',
    'fff',
    { requests: [ask('retry', [at(1)], 1, { openThroughMs: at(2) })] },
    takes([at(3)]),
  ],
  [
    'skip',
    'fff',
    { requests: [ask('retry', [at(1)], 1, { openThroughMs: at(2) })] },
    takes([at(2), at(3)], { ...NEEDS, leftOut: [left(1, 'owed')] }),
  ],
  [
    'retry',
    'sf',
    { ...MOVED, added: { [at(2) + 7]: 's' } },
    takes([at(3)], { warnings: [has('may repeat')] }),
  ],
  ['retry', 'ss', { ...MOVED, added: { [at(2) + 7]: 's' } }, has('may repeat')],
  ['skip', 'ss', { ...MOVED, added: { [at(2) + 7]: 's' } }, takes([dateTick(2)], NEEDS)],
  [
    'retry',
    'ss',
    { ...MOVED, added: { [at(3) + 7]: 's' } },
    takes([dateTick(2)], { unknownMs: [dateTick(2)], doubt: has('a later trigger') }),
  ],
])('a %s of all open ticks after %s with %j', (action, letters, given, expected) => {
  expect(answer(() => allOpen(job(letters, given), action))).toEqual(expected);
});

describe('the leader', () => {
  const WAITS = { isWaiting: true };
  const isVoid = (day, why) => ({ whyIneffective: `the skip of ${text(day)} is void: ${why}` });

  test.each([
    ['fdk', {}, [at(1), at(2), at(3)], { openMs: [at(1), at(2)] }],
    ['ss', MOVED, [dateTick(2)], { openMs: [dateTick(2)] }],
    ['fs', {}, [at(1), at(3)], { openMs: [at(1)], ...WAITS }],
    ['ss', { unfinished: started(at(3)) }, [at(3)], WAITS],
    ['fs', { unfinished: started(at(1), 4) }, [at(1)], WAITS],
    ['fs', { unfinished: started(at(1), 6) }, [at(1)], { openMs: [at(1)] }],
    ['fs', { requests: [ask('retry', [at(1)], 4)] }, [at(1)], WAITS],
    [
      'fs',
      { requests: [ask('retry', [at(1)], 6), ask('skip', [at(1)], 4)] },
      [at(1)],
      { openMs: [at(1)] },
    ],
    ['ss', {}, [at(2)], isVoid(2, 'the tick has succeeded')],
    ['ss', { added: { [at(3)]: 's' } }, [at(3)], isVoid(3, 'the tick has succeeded')],
    ['s?', {}, [at(2)], isVoid(2, 'the tick is over')],
    ['ss', {}, [at(3.5)], isVoid(3.5, 'the job no longer has that tick')],
  ])('after %s with %j follows a skip of %j', (letters, given, ticksMs, expected) => {
    const state = () =>
      skipState(ask('skip', ticksMs, 5), given.requests ?? [], job(letters, given));
    expect(answer(state)).toEqual(expected);
  });

  test('moves only the skip of a future tick with its schedule, and skips no later request', () => {
    const timeline = new Timeline('key', [
      DAILY,
      { ...DAILY, cron: '0 15 * * *', sinceMs: at(1.5) },
    ]);
    const applies = (tick, skip) => skipOf(tick, [skip], timeline) === skip;
    expect([
      applies(started(at(2.5)), ask('skip', [at(2)])),
      applies(started(at(2.5)), ask('skip', [dateTick(2)])),
      applies(started(at(1), 1), ask('skip', [at(1)], 2)),
    ]).toEqual([true, true, true]);
    expect([
      applies(started(at(2.5)), ask('skip', [at(2)], 1, NEEDS)),
      applies(started(at(1), 3), ask('skip', [at(1)], 2)),
      applies(started(at(1)), ask('retry', [at(1)])),
    ]).toEqual([false, false, false]);
  });

  test('follows the oldest plain request in the record, and rewrites the others', () => {
    const requests = [
      ask('skip', [at(9)], 1),
      ask('retry', [at(1)], 2, NEEDS),
      ask('retry', [at(2), at(3)], 3),
      ask('retry', [at(4), at(5)], 4),
    ];
    const after = (day, id) => {
      const { record, request, deleted } = finished(
        job('fffff').record,
        started(at(day), id),
        requests,
        'failed',
      );
      return [record.failed, record.served, request?.ticksMs, deleted];
    };
    expect(after(1, 2)).toEqual([1, undefined, undefined, ['k2']]);
    expect(after(2, 3)).toEqual([1, { request: 3, throughMs: at(2) }, undefined, undefined]);
    expect(after(4, 4)).toEqual([1, undefined, [at(5)], undefined]);
    expect(after(4, 5)).toEqual([1, undefined, undefined, undefined]);
  });
});

test('the next run is the first that no request skips', () => {
  const next = (...requests) => job('ss', { nextMs: at(3), requests }).status().nextRunAtMs;
  expect(next(ask('skip', [at(2)]), ask('retry', [at(3)], 2))).toBe(at(3));
  expect(next(ask('skip', [at(3), at(4), at(6)]))).toBe(at(5));
});
