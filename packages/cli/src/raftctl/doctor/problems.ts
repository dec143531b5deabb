import type { StatusDocument } from '@raftd/monitor';

import type { Finding, ProbedNode } from './checks.js';

type Cause = StatusDocument['problems'][number]['cause'];

const LIMIT = [
  'limits',
  'Reduce the load, or free or raise the limit. See docs/runbook.md.',
] as const;

/**
 * For each problem cause, the check that it fails and the remedy. Causes that map to undefined are
 * covered by the `ready` check.
 */
const CHECKS: Readonly<Record<Cause, readonly [check: string, remedy: string] | undefined>> = {
  disk_low: ['disk', 'Free up disk space, and start the node if it has exited.'],
  disk_stalled: [
    'fsync',
    'Read the kernel log. Repair or replace the disk. If all disks are this slow, ' +
      'raise --election-timeout.',
  ],
  link_stalled: ['replication', 'Check the MTU, firewalls and proxies between the nodes.'],
  log_full: ['snapshot', "Look for snapshot_save_failed in the node's log, or reduce the writes."],
  no_space: [
    'quorum',
    'Free up disk space on each node that is short of it, and start any that are down.',
  ],
  no_progress: ['quorum', 'Follow the remedies of the other checks that fail.'],
  no_leader: undefined,
  catching_up: undefined,
  quota_full: LIMIT,
  overloaded: LIMIT,
  limit_reached: LIMIT,
};

const UNSEEN_LEADER = "Follow the remedies of the leader's other checks, and run doctor again.";

/** Adds the problems that the nodes report. Each replaces a better result of the same check. */
export function withProblems(
  findings: readonly Finding[],
  examined: readonly ProbedNode[],
): readonly Finding[] {
  const statuses = examined.flatMap(({ probe }) => (probe.type === 'status' ? [probe.status] : []));
  const problems = statuses.flatMap((status) => status.problems);
  const failures = new Map<string, Finding>();
  for (const { cause, member, message: detail } of problems) {
    const [check, remedy = null] = CHECKS[cause] ?? [];
    const node = check === 'quorum' ? null : member;
    if (check !== undefined)
      failures.set(`${cause} ${node}`, { check, node, result: 'failed', detail, remedy });
  }
  // Having a leader does not prove that entries commit. Only its own problems show that.
  const isConfirmed = statuses.some(({ role }) => role === 'leader');
  const all = findings.map((one): Finding => {
    if (isConfirmed || one.check !== 'quorum' || one.result !== 'ok') return one;
    const detail = `${one.detail}, but doctor could not see whether it commits`;
    return { ...one, result: 'warning', detail, remedy: UNSEEN_LEADER };
  });
  for (const failure of failures.values()) {
    const at = all.findIndex(
      ({ node, check, result }) =>
        node === failure.node && check === failure.check && result !== 'failed',
    );
    if (at !== -1) all[at] = failure;
    else all.splice(all.findLastIndex(({ node }) => node === failure.node) + 1, 0, failure);
  }
  return all;
}
