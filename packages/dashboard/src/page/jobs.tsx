import type { VNode } from 'preact';
import type { JobRow } from '../api.js';
import { count, link } from './format.js';
import { type Columns, SearchableTable } from './list.js';
import { Badge, Time } from './parts.js';

function state({ worker, attempt }: JobRow): VNode {
  if (worker === null) return <Badge tone="bad">{attempt > 0 ? 'interrupted' : 'no worker'}</Badge>;
  if (attempt > 1) return <Badge tone="warn">attempt {attempt}</Badge>;
  return attempt === 1 ? <Badge tone="good">running</Badge> : <Badge tone="plain">idle</Badge>;
}

const JOBS: Columns<JobRow> = {
  Job: ({ name }) => <a href={link('election', name)}>{name}</a>,
  State: state,
  Worker: ({ worker }) => worker,
  'Last tick': ({ atMs }) => <Time atMs={atMs} />,
  Completed: ({ completed }) => count(completed),
  Failed: ({ failed }) => failed && <Badge tone="bad">{count(failed)}</Badge>,
  'Repeated attempts': ({ duplicateAttempts }) => count(duplicateAttempts),
};

export function Jobs(): VNode {
  return (
    <SearchableTable
      title="Scheduled jobs"
      route="jobs"
      hint="Search by name"
      empty="There are no jobs that you may see. Start one with raftctl cron or client.schedule()."
      columns={JOBS}
      keyOf={({ name }) => name}
    />
  );
}
