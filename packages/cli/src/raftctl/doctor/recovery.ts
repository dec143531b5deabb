import { commandLine } from '@raftd/jobs';

import type { Finding, ProbedNode } from './checks.js';

const REMEDY =
  'Correct the key checkpoint/NAME with raftctl --namespace=/ put, unless the steps since the ' +
  'backup are safe to repeat. Then resume the election.';

/** The elections that a recovery has paused, according to the Raft leader. */
export function recoveryFindings(nodes: readonly ProbedNode[], leader: string): readonly Finding[] {
  const probe = nodes.find(({ node }) => node.id === leader)?.probe;
  const { count = 0, names = [] } =
    (probe?.type === 'status' && probe.status.pausedByRecovery) || {};
  const fact = 'paused by a recovery, because its checkpoint may be behind';
  const details = names.map((it) => `${it}: ${fact}; run "${commandLine('election resume', it)}"`);
  if (count > names.length)
    details.push(
      `${count - names.length} more, which "raftctl election list" shows: each is ${fact}`,
    );
  const warning = { check: 'checkpoint', node: null, result: 'warning', remedy: REMEDY } as const;
  return details.map((detail) => ({ ...warning, detail }));
}
