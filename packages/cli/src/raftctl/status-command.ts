import type { NodeReport } from '@raftd/client';
import type { Command } from 'commander';

import type { Cell } from './table.js';
import { type GlobalOptions, withSession } from './session.js';
import { EXIT } from '../exit-codes.js';
import { shownSize } from '../size.js';
import { ExitError } from './exit.js';

export function addStatusCommand(program: Command, globals: () => GlobalOptions): void {
  program
    .command('status')
    .description('show the state of every node; exit code 5 if there is no leader')
    .action(() => status({ ...globals(), explainsWait: true }));
}

const HEADINGS = [
  'NODE',
  'ADDRESS',
  'ROLE',
  'TERM',
  'COMMIT',
  'APPLIED',
  'LAG',
  'SNAPSHOT',
  'LOG',
  'STATE',
  'FREE',
  'VERSION',
  'QUOTA',
];

function status(globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const { cluster, leader, nodes } = await client.status();
    await output.rows(
      { cluster: cluster ?? null, leader: leader ?? null, nodes: nodes.map(jsonNode) },
      HEADINGS,
      nodes.map(rowOf),
    );
    if (leader === undefined) throw new ExitError(EXIT.unavailable, 'the cluster has no leader');
  });
}

function jsonNode(node: NodeReport): object {
  const { id = null, address, reachable } = node;
  if (!node.reachable) {
    const unknown = { role: null, term: null, commitIndex: null, appliedIndex: null };
    const sizes = { snapshotIndex: null, logBytes: null, stateBytes: null, freeBytes: null };
    const quota = { quotaUsedBytes: null, quotaBytes: null };
    return { id, address, reachable, ...unknown, lag: null, version: null, ...sizes, ...quota };
  }
  const { role, term, commitIndex, appliedIndex, lag, version } = node;
  const { snapshotIndex = null, logBytes = null, stateBytes = null, freeBytes = null } = node;
  const known = { role, term, commitIndex, appliedIndex, lag, version };
  const { quotaUsedBytes = null, quotaBytes = null } = node;
  const sizes = { snapshotIndex, logBytes, stateBytes, freeBytes, quotaUsedBytes, quotaBytes };
  return { id, address, reachable, ...known, ...sizes };
}

function rowOf(node: NodeReport): Cell[] {
  if (!node.reachable) {
    const isForeign = node.error.code === 'WRONG_CLUSTER';
    return [node.id, node.address, isForeign ? 'other cluster' : 'unreachable'];
  }
  const { role, term, commitIndex, appliedIndex, lag, snapshotIndex, version } = node;
  const sizes = [node.logBytes, node.stateBytes, node.freeBytes].map(shownSize);
  const log = [commitIndex, appliedIndex, lag, snapshotIndex];
  return [
    node.id,
    node.address,
    role,
    term,
    ...log,
    ...sizes,
    version,
    shownQuota(node.quotaUsedBytes, node.quotaBytes),
  ];
}

function shownQuota(used: number | undefined, limit: number | undefined): Cell {
  if (used === undefined || limit === undefined) return undefined;
  return `${Math.floor((100 * used) / limit)}% of ${shownSize(limit)}`;
}
