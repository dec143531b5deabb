import type { NodeId } from '@raftd/raft';
import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

interface Handover {
  readonly to: NodeId;
  readonly lastReadId: number;
}

/**
 * S36: during a leadership transfer, a leader accepts no commands, because new entries would leave
 * the target's log behind and make it lose the election. It also accepts no reads, because the
 * target may already lead (§3.10, R-051).
 */
export function transferQuiet(): Invariant {
  const handovers = new Map<NodeId, Handover>();
  return {
    id: 'S36',
    onStepped: ({ node, cause, after, view, log }) => {
      const under = handovers.get(node);
      const isStill = under !== undefined && view.transferTo === under.to;
      if (isStill && cause.type === 'propose' && log.appendedFrom <= after.lastIndex) {
        throw broken(node, under, 'accepts a command');
      }
      if (isStill && cause.type === 'read' && view.lastReadId !== under.lastReadId) {
        throw broken(node, under, 'accepts a read');
      }
      const { transferTo: to, lastReadId } = view;
      if (to === undefined) handovers.delete(node);
      else if (!isStill) handovers.set(node, { to, lastReadId });
    },
  };
}

function broken(node: NodeId, { to }: Handover, what: string): InvariantBroken {
  return new InvariantBroken('S36', `${node} ${what} while transferring leadership to ${to}`);
}
