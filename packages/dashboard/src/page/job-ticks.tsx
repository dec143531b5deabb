import type { VNode } from 'preact';
import type { JobDetail, JobTick } from '../api.js';
import { count, zoneClock } from './format.js';
import { Card, type Tone } from './parts.js';

/** Each outcome has a mark as well as a color. */
const OUTCOMES: Readonly<Record<JobTick['outcome'], readonly [Tone, mark: string]>> = {
  succeeded: ['good', '✓'],
  failed: ['bad', '✕'],
  running: ['accent', '▸'],
  owed: ['warn', '!'],
  skipped: ['warn', '–'],
  unknown: ['plain', '?'],
};

/** A calendar of the latest ticks: a row for each month, or each day if a day has several. */
export function TickCalendar({ job }: { job: JobDetail }): VNode {
  const { ticks, failedTicksMs, unrepaired } = job;
  const clock = zoneClock(job.timezone);
  const days = ticks.filter((it) => !it.triggered).map((it) => clock.date(it.scheduledAtMs));
  const isDaily = new Set(days).size === days.length;
  const hasSeconds = ticks.some((it) => !it.triggered && it.scheduledAtMs % 60_000 !== 0);
  const label = (ms: number): string =>
    isDaily ? clock.day(ms) : clock.clock(ms).slice(0, hasSeconds ? 8 : 5);
  const rows = new Map<string, JobTick[]>();
  for (const tick of ticks.toReversed()) {
    const row = (isDaily ? clock.month : clock.date)(tick.scheduledAtMs);
    rows.set(row, [...(rows.get(row) ?? []), tick]);
  }
  const older = unrepaired - failedTicksMs.length;
  return (
    <Card title="Ticks" tools={<small>Times in {clock.zone}</small>}>
      {ticks.length === 0 && <p class="empty">No tick has been due yet.</p>}
      {[...rows].map(([name, row]) => (
        <div key={name} class="calendar">
          <h3>{name}</h3>
          <ol>
            {row.map(({ scheduledAtMs: ms, outcome, triggered }) => {
              const text = `${clock.full(ms)}: ${triggered ? 'trigger, ' : ''}${outcome}`;
              return (
                <li key={ms}>
                  <span
                    role="img"
                    aria-label={text}
                    title={text}
                    class={classOf(outcome, triggered)}
                  >
                    {label(ms)}
                    <b>{OUTCOMES[outcome][1]}</b>
                  </span>
                </li>
              );
            })}
          </ol>
        </div>
      ))}
      <Legend ticks={ticks} />
      {failedTicksMs.length > 0 && (
        <p class="notice bad">
          To retry or skip: {failedTicksMs.map(clock.full).join('; ')}
          {older > 0 && `; and ${count(older)} more`}
        </p>
      )}
    </Card>
  );
}

function classOf(outcome: JobTick['outcome'], triggered = false): string {
  return `tick ${OUTCOMES[outcome][0]} ${outcome}${triggered ? ' triggered' : ''}`;
}

function Legend({ ticks }: { ticks: readonly JobTick[] }): VNode {
  const outcomes = Object.keys(OUTCOMES) as JobTick['outcome'][];
  return (
    <p class="tick-legend">
      {outcomes.map((outcome) => {
        const { length } = ticks.filter((tick) => tick.outcome === outcome);
        return (
          length > 0 && (
            <span key={outcome}>
              <b class={classOf(outcome)}>{OUTCOMES[outcome][1]}</b> {length} {outcome}
            </span>
          )
        );
      })}
      {ticks.some(({ triggered }) => triggered) && <span class="muted">Triggers are round.</span>}
    </p>
  );
}
