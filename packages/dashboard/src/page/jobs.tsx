import type { VNode } from 'preact';
import type { JobDetail, JobEntry, JobRow, JobRun, JobStatus, Page } from '../api.js';
import { count, duration, link, time } from './format.js';
import { type Columns, SearchableTable } from './list.js';
import { useLive } from './live.js';
import { Badge, Card, Facts, Loaded, Time, Token, type Tone } from './parts.js';

const PROBLEMS_SHOWN = 5;
const ZONE = new Intl.DateTimeFormat().resolvedOptions().timeZone;

const TONES: Readonly<Record<JobStatus['state'] | JobRun['result'], Tone>> = {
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
};

function badge(word: keyof typeof TONES | undefined): VNode | undefined {
  return word && <Badge tone={TONES[word]}>{word.replace('-', ' ')}</Badge>;
}

const when = (atMs: number | undefined): VNode | undefined =>
  atMs === undefined ? undefined : <Time atMs={atMs} today="Today " />;

/** The recent runs, oldest first. Height tells them apart as well as color. */
function strip({ recent }: JobRow): VNode | undefined {
  if (recent.length === 0) return undefined;
  const runs = recent.toReversed();
  return (
    <span class="strip" role="img" aria-label={runs.map(({ result }) => result).join(', ')}>
      {runs.map(({ id, result, scheduledAtMs }) => (
        <i key={id} class={TONES[result]} title={`${time(scheduledAtMs)}: ${result}`} />
      ))}
    </span>
  );
}

const JOBS: Columns<JobRow> = {
  Job: ({ name, description }) => (
    <>
      <a href={link('job', name)}>{name}</a>
      <small class="line">{description ?? 'Schedule not stored yet'}</small>
    </>
  ),
  State: ({ state }) => badge(state),
  'Last result': ({ lastResult, lastRun }) =>
    lastResult && (
      <>
        {badge(lastResult)}
        <small class="line">{when(lastRun?.scheduledAtMs)}</small>
      </>
    ),
  'Next run': ({ nextRunAtMs }) => when(nextRunAtMs),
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
export function JobProblems(): VNode | null {
  const { rows = [] } = useLive<Page<JobRow>>('jobs', { problems: 'true' }).data ?? {};
  if (rows.length === 0) return null;
  const all = rows.length > PROBLEMS_SHOWN && <a href={link('jobs', 'problems')}>Show all</a>;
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
  const { history, requests = [] } = live.data ?? {};
  return (
    <>
      <Card title={name} tools={<a href={link('jobs')}>All jobs</a>}>
        <Loaded live={live}>{(job) => <Summary job={job} />}</Loaded>
      </Card>
      {requests.length > 0 && (
        <Card title="Requests">
          <ul class="runs">
            {requests.map(({ id, action, ticks, firstTickMs, user, reason }) => (
              <li key={id}>
                <span>
                  <Badge tone="accent">{action}</Badge>
                </span>
                <p>
                  {when(firstTickMs)} {ticks > 1 && `and ${count(ticks - 1)} more`}
                </p>
                <p class="detail muted">{join(`Request ${id}`, user && `by ${user}`, reason)}</p>
              </li>
            ))}
          </ul>
        </Card>
      )}
      {history && (
        <Card title="Runs" tools={<small>Times in {ZONE}</small>}>
          {history.length === 0 && <p class="empty">No run has been recorded yet.</p>}
          <ol class="runs">
            {history.map((entry) => (
              <Entry key={entry.id} entry={entry} />
            ))}
          </ol>
        </Card>
      )}
    </>
  );
}

function Summary({ job }: { job: JobDetail }): VNode {
  const { name, state, problem, description, cron, worker, completed, failed } = job;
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
          'Next run': when(job.nextRunAtMs),
          'Last success': when(job.lastSuccessAtMs),
          'Leading worker': worker && <a href={link('election', name)}>{worker}</a>,
          Ticks: `${count(completed)} completed, ${count(failed)} failed`,
        }}
      />
      {problem && <p class={`notice ${TONES[state]}`}>{problem}</p>}
    </>
  );
}

function Entry({ entry }: { entry: JobEntry }): VNode {
  if (entry.type !== 'run') {
    return (
      <li>
        <span>
          <Badge tone="plain">{entry.type === 'schedule-changed' ? 'changed' : 'unrecorded'}</Badge>
        </span>
        <p>
          {when(entry.atMs)}: {entry.text}
        </p>
      </li>
    );
  }
  const { result, attempt, worker, cause, user, reason, startedAtMs, endedAtMs, error } = entry;
  const { skippedFromMs, exitCode } = entry;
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
      <span>{badge(result)}</span>
      <p>
        <b>
          {skippedFromMs !== undefined && `${time(skippedFromMs)} to `}
          {when(entry.scheduledAtMs)}
        </b>{' '}
        on <bdi>{worker}</bdi>
      </p>
      <p class="detail muted">
        {facts}, token <Token value={entry.token} />
      </p>
      {error !== undefined && <pre class={`detail ${TONES[result]}`}>{error}</pre>}
    </li>
  );
}

function join(...parts: readonly (string | false | undefined)[]): string {
  return parts.filter(Boolean).join(', ');
}
