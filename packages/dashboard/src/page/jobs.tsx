import type { ComponentChildren, VNode } from 'preact';
import type { JobPage, JobRow, JobSummary, Known } from '../api.js';
import { count, zoneClock } from './format.js';
import { asKnown, badge, Meanings, WORDS } from './job-words.js';
import { ifKnown, isUnknown, Reasons, Value } from './known.js';
import { type Columns, SearchableTable } from './list.js';
import type { Live } from './live.js';
import { link } from './location.js';
import { Badge, Card, Loaded, Time } from './parts.js';

const PROBLEMS_SHOWN = 5;

/** Shows a time in a job's zone. */
export function when(atMs: number | undefined, zone = 'UTC'): VNode | undefined {
  return atMs === undefined ? undefined : <Time atMs={atMs} zone={zone} />;
}

export function nextRun(job: JobSummary): Known<ComponentChildren> {
  return ifKnown(job.nextRun, (next) => {
    if (typeof next !== 'object') return next === 'paused' ? 'none while paused' : next;
    return (
      <>
        {next.isDue && 'due since '}
        {when(next.atMs, job.timezone)}
      </>
    );
  });
}

/** Draws a bar for each recent run, oldest first. Both height and color show the run's result. */
function strip(job: JobRow): VNode | undefined {
  const { recent, timezone } = job;
  if (recent.length === 0) return undefined;
  const runs = recent.toReversed().map((run) => ({ ...run, result: asKnown(run.result, job) }));
  return (
    <span class="strip" role="img" aria-label={runs.map(({ result }) => result).join(', ')}>
      {runs.map(({ id, result, scheduledAtMs }) => (
        <i
          key={id}
          class={WORDS[result][0]}
          title={`${zoneClock(timezone).full(scheduledAtMs)}: ${result}`}
        />
      ))}
    </span>
  );
}

const JOBS: Columns<JobRow> = {
  Job: ({ name, description, finished, warning }) => (
    <>
      <a href={link('job', name)}>{name}</a>
      <small class="line">{description ?? 'Schedule not stored yet'}</small>
      {warning && <Badge tone="warn">{finished ? 'see warning' : 'ambiguous zone'}</Badge>}
    </>
  ),
  State: ({ state }) => ifKnown(state, badge),
  'Last result': ({ lastResult, lastRun, timezone }) =>
    lastResult && (
      <>
        {badge(lastResult)}
        <small class="line">{when(lastRun?.scheduledAtMs, timezone)}</small>
      </>
    ),
  'Next run': nextRun,
  'Recent runs': strip,
};

const PROBLEMS: Columns<JobRow> = { ...JOBS, Reason: ({ problem }) => problem };

function notes(rows: readonly JobRow[]): VNode {
  return (
    <>
      <Meanings words={rows.flatMap(({ state }) => (isUnknown(state) ? [] : [state]))} />
      <Reasons of={rows.flatMap((row) => [row.state, row.nextRun])} />
    </>
  );
}

export function Jobs({ problemsOnly }: { problemsOnly: boolean }): VNode {
  const none =
    'There are no jobs that you may see. Start one with raftctl cron or client.schedule().';
  return (
    <SearchableTable
      title={problemsOnly ? 'Jobs that need attention' : 'Scheduled jobs'}
      route="jobs"
      parameters={{ problems: String(problemsOnly) }}
      hint="Search by name"
      empty={problemsOnly ? 'No job needs attention.' : none}
      columns={problemsOnly ? PROBLEMS : JOBS}
      notes={notes}
      keyOf={({ name }) => name}
    />
  );
}

/** The first jobs that are failing or not running. Shows nothing if there are none. */
export function JobProblems({ live }: { live: Live<JobPage> }): VNode | null {
  const { rows = [], total = 0 } = live.data ?? {};
  if (rows.length === 0) return null;
  const all = total > PROBLEMS_SHOWN && (
    <a href={link('jobs', 'problems')}>Show {count(total - PROBLEMS_SHOWN)} more</a>
  );
  return (
    <Card title="Jobs that need attention" tools={all}>
      <Loaded live={live}>
        {() => (
          <ul class="runs">
            {rows.slice(0, PROBLEMS_SHOWN).map(({ name, state, problem }) => (
              <li key={name}>
                <span>
                  <Value of={ifKnown(state, badge)} />
                </span>
                <a href={link('job', name)}>{name}</a>
                <p class="detail muted">{problem}</p>
              </li>
            ))}
          </ul>
        )}
      </Loaded>
    </Card>
  );
}
