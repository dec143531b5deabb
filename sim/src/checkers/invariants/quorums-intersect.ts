import type { NodeProbe } from '../../kernel/cluster-probe.js';
import { alwaysMeet } from '../../kernel/quorums.js';
import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * S21: if two nodes could both be elected, any two quorums of their configurations overlap (§4.1).
 * The check skips a node whose log is missing any committed entry, because that node cannot be
 * elected.
 */
export function quorumsIntersect(): Invariant {
  return {
    id: 'S21',
    onStepped: ({ node, log, before, after }, cluster) => {
      const isSame = log.truncatedFrom === undefined && log.appendedFrom > after.lastIndex;
      if (isSame && before !== undefined) return;
      const own = cluster.node(node);
      for (const other of cluster.nodes) {
        if (isAlike(own, other)) continue;
        if (!own.log.hasAllCommitted || !other.log.hasAllCommitted) continue;
        const [one, another] = [own.log.configuration, other.log.configuration];
        if (alwaysMeet(one.configuration, another.configuration)) continue;
        const places = `at ${one.index} and at ${another.index}`;
        throw new InvariantBroken(
          'S21',
          `${node} and ${other.id} have disjoint quorums in the configurations ${places}`,
        );
      }
    },
  };
}

function isAlike(one: NodeProbe, other: NodeProbe): boolean {
  const { index } = one.log.configuration;
  return (
    index === other.log.configuration.index && one.log.termAt(index) === other.log.termAt(index)
  );
}
