import type { ReadKind } from '../../kernel/events.js';
import type { CreateInvariant, History, Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * S23: a linearizable read reflects everything committed before it began, and the leader that
 * confirms it has committed an entry in its own term (§6.4). This does not check that the read
 * waits until its index is applied. Invariant I12 checks that for the real server, and the
 * simulated nodes in `kernel/` always wait.
 */
export const readFresh: CreateInvariant = (history) => freshness(history, 'quorum');

/** The same check for lease reads, which depend on bounded clock drift. */
export const leaseReadFresh: CreateInvariant = (history) => ({
  ...freshness(history, 'lease'),
  restsOnClocks: true,
});

const freshness = ({ committed }: History, of: ReadKind): Invariant => ({
  id: 'S23',
  onReadAnswered: ({ node, kind, floorIndex, outcome }, cluster) => {
    if (kind !== of || outcome.type !== 'served') return;
    if (outcome.appliedIndex < floorIndex) {
      throw new InvariantBroken(
        'S23',
        `${node} served a ${kind} read at ${outcome.appliedIndex}; commit index ${floorIndex}`,
      );
    }
    if (outcome.readIndex > outcome.appliedIndex) {
      throw new InvariantBroken(
        'S23',
        `${node} answered a ${kind} read for ${outcome.readIndex} at ${outcome.appliedIndex}`,
      );
    }
    const { view, log } = cluster.node(node);
    if (view?.role !== 'leader') return;
    const ownTerm = committed.findLast(({ index }) => index <= view.commitIndex)?.term;
    if (ownTerm === view.term || log.termAt(view.commitIndex) === view.term) return;
    throw new InvariantBroken(
      'S23',
      `${node} answered a ${kind} read in term ${view.term} before it committed in that term`,
    );
  },
});
