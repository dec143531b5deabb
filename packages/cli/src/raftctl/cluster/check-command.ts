import type { CheckedNode, ClusterCheck } from '@raftd/client';
import type { Command } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { formatChecksum } from '../output/bytes.js';
import { ExitError } from '../exit.js';
import { SEE_STATUS } from '../session/partial-view.js';
import { type GlobalOptions, withSession } from '../session/session.js';

export function addCheckCommand(program: Command, globals: () => GlobalOptions): void {
  program
    .command('check')
    .description('compare the state checksums of all nodes; exit code 11 if they differ')
    .action(() => check(globals()));
}

function check(globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const checked = await client.checkState();
    const { index = null, agree, nodes } = checked;
    await output.rows(
      { index, agree, nodes: nodes.map(jsonNode) },
      ['NODE', 'ADDRESS', 'ENTRY', 'CHECKSUM'],
      nodes.map(({ id, address, checksum }) => {
        const shown = checksum === undefined ? 'unknown' : formatChecksum(checksum);
        return [id, address, checked.index, shown];
      }),
    );
    assertEqualStates(checked);
  });
}

function jsonNode(node: CheckedNode): object {
  const { id = null, address, checksum, error } = node;
  const shown = checksum === undefined ? null : formatChecksum(checksum);
  return { id, address, checksum: shown, error: error?.message ?? null };
}

function assertEqualStates({ agree, nodes }: ClusterCheck): void {
  const silent = nodes.filter(({ checksum }) => checksum === undefined);
  const reasons = silent.map(({ id, address, error }) => `${id ?? address}: ${error?.message}`);
  const unseen = `some nodes could not be checked. ${reasons.join('; ')}; ${SEE_STATUS}`;
  if (!agree) {
    const message =
      "the nodes' states differ, so reads depend on which node is the leader; restart each node " +
      'that differs from the majority with raftd --rejoin';
    throw new ExitError(EXIT.damaged, silent.length > 0 ? `${message}; ${unseen}` : message);
  }
  if (silent.length > 0) throw new ExitError(EXIT.unavailable, unseen);
}
