import type { JobHistoryEntry, JobRun, JobStatus } from '@raftd/jobs';
import type { VNode } from 'preact';
import type { JobDetail, JobPage, JobRow } from '../api.js';
import { count, duration, link, zoneClock } from './format.js';
import { TickCalendar } from './job-ticks.js';
import { type Columns, SearchableTable } from './list.js';
import { useLive } from './live.js';
import { Badge, Card, Facts, Loaded, Token, type Tone } from './parts.js';

const PROBLEMS_SHOWN = 5;
const NOTES = {
  'schedule-changed': 'changed',
  'skip-void': 'void',
  'unrecorded-runs': 'unrecorded',
};

const TONES: Readonly<Record<JobStatus['state'] | JobRun['result'] | 'dropped', Tone>> = {
  'no-worker': 'bad',
  failing: 'bad',
  stuck: 'bad',
  overdue: 'bad',
  paused: 'warn',
  running: 'accent',
  finished: 'plain',
  idle: 'plain',
  succeeded: 'good',
  failed: 'bad',
  'timed-out': 'bad',
  interrupted: 'warn',
  skipped: 'plain',
  dropped: 'bad',
};

function badge(word: keyof typeof TONES | undefined): VNode | undefined {
  return word && <Badge tone={TONES[word]}>{word.replace('-', ' ')}</Badge>;
}

function when(atMs: number | undefined, zone: string | undefined): VNode | undefined {
  if (atMs === undefined) return undefined;
  const iso = new Date(atMs).toISOString();
  return (
    <time dateTime={iso} title={iso}>
      {zoneClock(zone).full(atMs)}
    </time>
  );
}

/** Draws a bar for each recent run, oldest first. Both height and color show the run's result. */
function strip({ recent, timezone }: JobRow): VNode | undefined {
  if (recent.length === 0) return undefined;
  const runs = recent.toReversed();
  return (
    <span class="strip" role="img" aria-label={runs.map(({ result }) => result).join(', ')}>
      {runs.map(({ id, result, scheduledAtMs }) => (
        <i
          key={id}
          class={TONES[result]}
          title={`${zoneClock(timezone).full(scheduledAtMs)}: ${result}`}
        />
      ))}
    </span>
  );
}

const JOBS: Columns<JobRow> = {
  Job: ({ name, description, state, warning }) => (
    <>
      <a href={link('job', name)}>{name}</a>
      <small class="line">{description ?? 'Schedule not stored yet'}</small>
      {warning && (
        <Badge tone="warn">{state === 'finished' ? 'see warning' : 'ambiguous zone'}</Badge>
      )}
    </>
  ),
  State: ({ state }) => badge(state),
  'Last result': ({ lastResult, lastRun, timezone }) =>
    lastResult && (
      <>
        {badge(lastResult)}
        <small class="line">{when(lastRun?.scheduledAtMs, timezone)}</small>
      </>
    ),
  'Next run': ({ nextRunAtMs, timezone }) => when(nextRunAtMs, timezone),
  'Recent runs': strip,
};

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
      columns={JOBS}
      keyOf={({ name }) => name}
    />
  );
}

/** The first jobs that are failing or not running. Shows nothing if there are none. */
export function JobProblems({ page: { rows, total = 0 } }: { page: JobPage }): VNode | null {
  if (rows.length === 0) return null;
  const all = total > PROBLEMS_SHOWN && (
    <a href={link('jobs', 'problems')}>Show {count(total - PROBLEMS_SHOWN)} more</a>
  );
  return (
    <Card title="Jobs that need attention" tools={all}>
      <ul class="runs">
        {rows.slice(0, PROBLEMS_SHOWN).map(({ name, state, problem }) => (
          <li key={name}>
            <span>{badge(state)}</span>
            <a href={link('job', name)}>{name}</a>
            <p class="detail muted">{problem}</p>
          </li>
        ))}
      </ul>
    </Card>
  );
}

export function Job({ name }: { name: string }): VNode {
  const live = useLive<JobDetail | null>('job', { name });
  const { history, requests = [], timezone } = live.data ?? {};
  return (
    <>
      <Card title={name} tools={<a href={link('jobs')}>All jobs</a>}>
        <Loaded live={live}>{(job) => <Summary job={job} />}</Loaded>
      </Card>
      {live.data && <TickCalendar job={live.data} />}
      {requests.length > 0 && (
        <Card title="Requests">
          <ul class="runs">
            {requests.map(({ id, action, ticks, firstTickMs, user, reason }) => (
              <li key={id}>
                <span>
                  <Badge tone="accent">{action}</Badge>
                </span>
                <p>
                  {when(firstTickMs, timezone)} {ticks > 1 && `and ${count(ticks - 1)} more`}
                </p>
                <p class="detail muted">{join(`Request ${id}`, user && `by ${user}`, reason)}</p>
              </li>
            ))}
          </ul>
        </Card>
      )}
      {history && (
        <Card title="Runs">
          {history.length === 0 && <p class="empty">No run has been recorded yet.</p>}
          <ol class="runs">
            {history.map((entry) => (
              <Entry key={entry.id} entry={entry} zone={timezone} />
            ))}
          </ol>
        </Card>
      )}
    </>
  );
}

function Summary({ job }: { job: JobDetail }): VNode {
  const { name, state, problem, warning, timezone, description, cron, worker, completed, failed } =
    job;
  return (
    <>
      <Facts
        of={{
          State: badge(state),
          Schedule: cron && (
            <>
              {description} <code class="muted">{cron}</code>
            </>
          ),
          'Next run': when(job.nextRunAtMs, timezone),
          'Last success': when(job.lastSuccessAtMs, timezone),
          'Leading worker': worker && <a href={link('election', name)}>{worker}</a>,
          Totals: `${count(completed)} completed, ${count(failed)} failed`,
        }}
      />
      {problem && <p class={`notice ${TONES[state]}`}>{problem}</p>}
      {warning && <p class="notice warn">{warning}</p>}
    </>
  );
}

function Entry({ entry, zone }: { entry: JobHistoryEntry; zone: string | undefined }): VNode {
  const time = zoneClock(zone).full;
  if (entry.type !== 'run') {
    return (
      <li>
        <span>
          <Badge tone="plain">{NOTES[entry.type]}</Badge>
        </span>
        <p>
          {when(entry.atMs, zone)}: {entry.text}
        </p>
      </li>
    );
  }
  const { result, attempt, worker, cause, user, reason, startedAtMs, endedAtMs, error } = entry;
  const { skippedFromMs, exitCode, frame } = entry;
  const facts = join(
    attempt > 0 && `Attempt ${attempt}`,
    `${attempt > 0 ? 'started' : 'Skipped at'} ${time(startedAtMs)}`,
    attempt > 0 && endedAtMs !== undefined && `took ${duration(endedAtMs - startedAtMs)}`,
    exitCode !== undefined && `exit code ${exitCode}`,
    cause !== 'schedule' && cause,
    user && `by ${user}`,
    reason,
  );
  return (
    <li>
      <span>{badge(entry.isOpen ? 'dropped' : result)}</span>
      <p>
        <b>
          {skippedFromMs !== undefined && `${time(skippedFromMs)} to `}
          {when(entry.scheduledAtMs, zone)}
        </b>{' '}
        on <bdi>{worker}</bdi>
      </p>
      <p class="detail muted">
        {facts}, token <Token value={entry.token} />
      </p>
      {error !== undefined && (
        <pre class={`detail ${TONES[result]}`}>
          {error}
          {frame && `\n    at ${frame}`}
        </pre>
      )}
    </li>
  );
}

function join(...parts: readonly (string | false | undefined)[]): string {
  return parts.filter(Boolean).join(', ');
}
