import type { NodeId } from '@raftd/raft';
import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

interface Handover {
  readonly to: NodeId;
  readonly lastReadId: number;
}

/**
 * S36: a leader that hands over takes nothing on until it is over (§3.10, R-051): no command, or
 * its successor would lack it and lose; no read, for the successor may lead at any moment.
 */
export function handoverQuiet(): Invariant {
  const handovers = new Map<NodeId, Handover>();
  return {
    id: 'S36',
    onStepped: ({ node, cause, after, view, log }) => {
      const under = handovers.get(node);
      const isStill = under !== undefined && view.transferTo === under.to;
      if (isStill && cause.type === 'propose' && log.appendedFrom <= after.lastIndex) {
        throw broken(node, under, 'takes a command');
      }
      if (isStill && cause.type === 'read' && view.lastReadId !== under.lastReadId) {
        throw broken(node, under, 'takes a read');
      }
      const { transferTo: to, lastReadId } = view;
      if (to === undefined) handovers.delete(node);
      else if (!isStill) handovers.set(node, { to, lastReadId });
    },
  };
}

function broken(node: NodeId, { to }: Handover, what: string): InvariantBroken {
  return new InvariantBroken('S36', `${node} ${what} while it hands over to ${to}`);
}
