import type { JobTick } from '@raftd/jobs';
import type { VNode } from 'preact';
import type { JobDetail } from '../api.js';
import { count, zoneClock } from './format.js';
import { asKnown, WORDS } from './job-words.js';
import { Card, type Tone } from './parts.js';
import { LostPeriod, Steps } from './steps.js';

type Outcome = JobTick['outcome'] | 'started';

/** Each outcome has a mark as well as a color. */
const OUTCOMES: Readonly<Record<Outcome, readonly [Tone, mark: string, meaning: string]>> = {
  succeeded: ['good', '✓', 'Its run ended without an error. Nothing is left to do.'],
  failed: ['bad', '✕', 'Its last attempt failed, and no retry is left.'],
  dropped: ['bad', '↓', WORDS.dropped[1]],
  unconfirmed: [
    'bad',
    '≈',
    'A recovery or an advance moved the job past it, so it may or may not have run. ' +
      'Compare it with your own records before you run it.',
  ],
  running: ['accent', '▸', 'A worker is running it.'],
  started: ['plain', '▹', WORDS.started[1]],
  owed: [
    'warn',
    '!',
    'It is due or requested, or waits for its next attempt. It needs a free worker, ' +
      'and a job that is not paused.',
  ],
  skipped: ['warn', '–', WORDS.skipped[1]],
  unknown: ['plain', '?', 'No outcome is stored for it, so it may have run. It is not open.'],
  missing: ['bad', '∅', 'A change of the schedule or the clocks left this date without a tick.'],
};

/** A calendar of the latest ticks: a row for each month, or each day if a day has several. */
export function TickCalendar({ job }: { job: JobDetail }): VNode {
  const { ticks, openTicks, unrepaired } = job;
  const scheduled = ticks.filter((it) => !it.triggered);
  const dates = new Set(scheduled.map(({ date }) => date));
  // A change of the schedule can give one date of a daily job two ticks.
  const isDaily = scheduled.length < 1.5 * Math.max(1, dates.size);
  const hasSeconds = scheduled.some((it) => /T\d\d:\d\d:(?!00)/.test(it.localTime));
  const label = ({ date, localTime }: JobTick): string =>
    isDaily ? String(Number(date.slice(8))) : localTime.slice(11, hasSeconds ? 19 : 16);
  const { month, date: dateOf } = zoneClock();
  const rows = new Map<string, JobTick[]>();
  for (const tick of ticks.toReversed().sort((one, other) => one.date.localeCompare(other.date))) {
    const row = (isDaily ? month : dateOf)(Date.parse(tick.date));
    rows.set(row, [...(rows.get(row) ?? []), tick]);
  }
  const older = unrepaired - openTicks.length;
  return (
    <Card
      title="Ticks"
      tools={
        <small>
          Times in {zoneClock(job.timezone).zone}.
          {ticks.some((it) => it.triggered) && ' Triggers are round.'}
        </small>
      }
    >
      {ticks.length === 0 && <p class="empty">No tick is recorded yet.</p>}
      {[...rows].map(([name, row]) => (
        <div key={name} class="calendar">
          <h3>{name}</h3>
          <ol>
            {row.map((tick) => {
              const { scheduledAtMs: ms, localTime, triggered } = tick;
              const outcome = asKnown(tick.outcome, job);
              const text = `${localTime}: ${triggered ? 'trigger, ' : ''}${outcome}`;
              return (
                <li key={ms}>
                  <span
                    role="img"
                    aria-label={text}
                    title={text}
                    class={classOf(outcome, triggered)}
                  >
                    {label(tick)}
                    <b>{OUTCOMES[outcome][1]}</b>
                  </span>
                </li>
              );
            })}
          </ol>
        </div>
      ))}
      <Legend job={job} />
      {openTicks.length > 0 && (
        <p class="notice bad">
          Open, to retry or skip: {openTicks.join(' ')}
          {older > 0 && ` and ${count(older)} more`}
        </p>
      )}
      <Steps steps={job.repairSteps} />
    </Card>
  );
}

function classOf(outcome: Outcome, triggered = false): string {
  return `tick ${OUTCOMES[outcome][0]} ${outcome}${triggered ? ' triggered' : ''}`;
}

/** Counts the ticks of each outcome in the calendar, and gives its meaning and its command. */
function Legend({ job }: { job: JobDetail }): VNode {
  const order = Object.keys(OUTCOMES);
  const outcomes = job.outcomes.toSorted(
    (a, b) => order.indexOf(a.outcome) - order.indexOf(b.outcome),
  );
  return (
    <>
      {job.recovery && <LostPeriod recovery={job.recovery} zone={job.timezone ?? 'UTC'} />}
      {job.listStep && outcomes.length > 0 && <Steps steps={[job.listStep]} />}
      <dl class="meanings">
        {outcomes.map(({ outcome, step }) => {
          const { length } = job.ticks.filter((tick) => tick.outcome === outcome);
          const word = asKnown(outcome, job);
          const [, mark, meaning] = OUTCOMES[word];
          return (
            <div key={outcome}>
              <dt>
                <b class={classOf(word)}>{mark}</b> {length || 'earlier:'} {word}
              </dt>
              <dd>
                {meaning}
                {step && <Steps steps={[step]} />}
              </dd>
            </div>
          );
        })}
      </dl>
    </>
  );
}
