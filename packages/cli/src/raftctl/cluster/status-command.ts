import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterStatus, NodeReport } from '@raftd/client';
import { formatSize } from '@raftd/node/internal/values';
import type { Command } from 'commander';

import type { Cell } from '../output/table.js';
import type { Output } from '../output/output.js';
import { namesOf, ON_A_NODE } from '../session/partial-view.js';
import { type GlobalOptions, withSession, withStream } from '../session/session.js';
import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { notice } from '../output/notice.js';

export function addStatusCommand(program: Command, globals: () => GlobalOptions): void {
  program
    .command('status')
    .description('show the state of every node; exit code 5 without a leader or with two clusters')
    .option('-w, --watch', 'repeat every second until interrupted')
    .action((options: { readonly watch?: true }) =>
      (options.watch ? watch : status)({
        ...globals(),
        explainsWait: true,
        allowsOtherClusters: true,
      }),
    );
}

const WATCH_EVERY_MS = 1_000;
const CLEAR_SCREEN = '\x1b[H\x1b[J';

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
    const found = await client.status();
    await print(output, found);
    const foreign = found.nodes.filter(isForeign).map(({ address }) => address);
    if (foreign.length > 0) {
      const message =
        `another cluster answers at ${foreign.join(', ')}: correct --endpoints, or start the ` +
        'nodes of the cluster that you do not keep with --rejoin';
      throw new ExitError(EXIT.unavailable, message);
    }
    const unseen = describeUnseen(found);
    if (found.leader === undefined) {
      const message = unseen ? `found no leader, but has ${unseen}` : 'the cluster has no leader';
      throw new ExitError(EXIT.unavailable, message);
    }
    // The JSON names these nodes itself, and scripts may treat any output on stderr as a failure.
    if (unseen && globals.output === 'table') notice(`warning: ${unseen}`);
  });
}

/** Names the nodes that did not answer, and says how to see them. Empty if all answered. */
function describeUnseen({ nodes }: ClusterStatus): string {
  const names = namesOf(nodes.filter((node) => !node.reachable && !isForeign(node)));
  const advice = `if only this machine may lack access, run this ${ON_A_NODE}`;
  return names && `no status from ${names}; ${advice}`;
}

function watch(globals: GlobalOptions): Promise<void> {
  const { stdout } = globals;
  return withStream(globals, async ({ client, output, signal }) => {
    for (;;) {
      const found = await client.status({ signal });
      if (globals.output === 'table') {
        await stdout.write(stdout.isTTY ? CLEAR_SCREEN : '\n', signal);
        const unseen = describeUnseen(found);
        const leader = found.leader ?? (unseen ? 'none found' : 'none');
        await output.value(null, `${new Date().toISOString()}  leader: ${leader}`);
        if (unseen) await output.value(null, unseen);
      }
      await print(output, found);
      await sleep(WATCH_EVERY_MS, undefined, { signal }).catch(() => signal.throwIfAborted());
    }
  });
}

function print(output: Output, { cluster, leader, nodes }: ClusterStatus): Promise<void> {
  const json = { cluster: cluster ?? null, leader: leader ?? null, nodes: nodes.map(jsonNode) };
  return output.rows(json, HEADINGS, nodes.map(rowOf));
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

function isForeign(node: NodeReport): boolean {
  return !node.reachable && node.error.code === 'WRONG_CLUSTER';
}

function rowOf(node: NodeReport): Cell[] {
  if (!node.reachable) {
    return [node.id, node.address, isForeign(node) ? 'other cluster' : 'unreachable'];
  }
  const { role, term, commitIndex, appliedIndex, lag, snapshotIndex, version } = node;
  const sizes = [node.logBytes, node.stateBytes, node.freeBytes].map(formatSize);
  const log = [commitIndex, appliedIndex, lag, snapshotIndex];
  return [
    node.id,
    node.address,
    role,
    term,
    ...log,
    ...sizes,
    version,
    formatQuota(node.quotaUsedBytes, node.quotaBytes),
  ];
}

function formatQuota(used: number | undefined, limit: number | undefined): Cell {
  if (used === undefined || limit === undefined) return undefined;
  return `${Math.floor((100 * used) / limit)}% of ${formatSize(limit)}`;
}
