import { type Client, RaftdError } from '@raftd/client';
import { jobCommand } from '@raftd/jobs';
import type { StatusDocument } from '@raftd/monitor';

import type { Finding } from './checks.js';

const UNREAD_REMEDY = 'To check jobs, the user needs --read schedule/ and a cluster that answers.';

/**
 * Checks the scheduled jobs. Their problems are only warnings, because the exit code of `doctor` is
 * about the cluster. `askLeader` is for a node's certificate, which is no user's login. With
 * `isNode`, it comes first, because the node would log the other request as denied.
 */
export async function jobFindings(
  client: Client,
  askLeader: () => Promise<StatusDocument['jobs']>,
  isNode = false,
): Promise<readonly Finding[]> {
  const warning = { node: null, result: 'warning' } as const;
  let jobs = isNode ? await askLeader() : undefined;
  try {
    jobs ??= (await client.listJobs()).jobs;
  } catch (error) {
    if (!(error instanceof RaftdError)) throw error;
    if (error.code === 'UNAUTHENTICATED' && !isNode) jobs = await askLeader();
    const detail = `not checked: ${error.message}`;
    if (jobs === undefined) return [{ check: 'jobs', ...warning, detail, remedy: UNREAD_REMEDY }];
  }
  const problems = jobs.flatMap(({ name, problem, warning: zone, lastRun }) => {
    const isSkipped = lastRun?.result === 'skipped';
    const text = problem ?? (isSkipped ? 'the last tick was skipped' : undefined);
    const found = [text, zone].filter((it) => it !== undefined);
    return found.map((it) => ({ name, detail: `${name}: ${it}` }));
  });
  const remedy = remedyFor(problems.map(({ name }) => name));
  if (problems.length > 0)
    return problems.map(({ detail }) => ({ check: 'job', ...warning, detail, remedy }));
  if (jobs.length === 0) return [];
  const detail = `${jobs.length} checked, none failing or overdue`;
  return [{ check: 'jobs', node: null, result: 'ok', detail, remedy: null }];
}

/** Returns the one remedy for all job problems. It names the job if that is one plain name. */
function remedyFor([job = '', ...others]: readonly string[]): string {
  const hasSlash = [job, ...others].some((it) => it.includes('/'));
  const any = `raftctl ${hasSlash ? '--namespace=/ ' : ''}job runs NAME`;
  const isOne = others.every((it) => it === job) && /^\w[\w./:-]*$/.test(job);
  return `Run ${isOne ? jobCommand('runs', job) : any}, and see the job alerts in docs/runbook.md.`;
}
