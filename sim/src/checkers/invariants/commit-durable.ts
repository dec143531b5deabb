import type { ConfigurationMember } from '@raftd/raft';
import { isQuorumOf } from '../../kernel/quorums.js';
import { durableTermAt } from './durable-entry.js';
import type { CreateInvariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * S15: a committed entry is on the disks of a quorum. A joint configuration needs a quorum of both
 * the old and the new voters. The leader's disk counts only if the leader is a voter. Disks
 * of stopped nodes count.
 */
export const commitDurable: CreateInvariant = (history) => ({
  id: 'S15',
  onStepped: ({ node, before, after }, cluster) => {
    if (after.role !== 'leader' || after.commitIndex === (before?.commitIndex ?? 0)) return;
    const { log } = cluster.node(node);
    const term = log.termAt(after.commitIndex);
    const { configuration } = log.configuration;
    const isHolder = ({ id, incarnation }: ConfigurationMember): boolean => {
      const disk = cluster.node(id).diskOf(incarnation);
      return durableTermAt(disk, after.commitIndex, history) === term;
    };
    const holders = configuration.members.filter(isHolder).map(({ id }) => id);
    if (isQuorumOf(configuration, (id) => holders.includes(id))) return;
    const names = holders.join(', ');
    const entry = `${after.commitIndex}/${term ?? 0}`;
    throw new InvariantBroken(
      'S15',
      `${node} committed ${entry}, durable only on ${names || 'no node'}`,
    );
  },
});
