import type { CreateInvariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/** S10: at most one node leads each term during the whole run (Election Safety, §3.4). */
export const electionSafety: CreateInvariant = ({ leaders }) => ({
  id: 'S10',
  onStepped: ({ node, after }) => {
    if (after.role !== 'leader') return;
    const earlier = leaders.get(after.term);
    if (earlier === undefined) leaders.set(after.term, node);
    else if (earlier !== node) {
      throw new InvariantBroken('S10', `term ${after.term} has leaders ${earlier} and ${node}`);
    }
  },
});
