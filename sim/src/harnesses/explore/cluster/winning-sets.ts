import { isQuorumOf, type NodeSet, type VoterSets } from './facts.js';

/** By configuration and candidate, which are few. */
const KNOWN = new Map<string, readonly NodeSet[]>();

/**
 * The minimal sets of other voters that give a candidate a quorum. Empty if it needs none or cannot
 * win.
 */
export function winningSets(
  voters: VoterSets,
  position: number,
  nodeCount: number,
): readonly NodeSet[] {
  const key = `${voters.join(' ')}/${position}/${nodeCount}`;
  const known = KNOWN.get(key);
  if (known !== undefined) return known;
  const self = 1 << position;
  const winning: NodeSet[] = [];
  for (let others = 0; others < 1 << nodeCount; others += 1) {
    if ((others & self) === 0 && isQuorumOf(voters, others | self)) winning.push(others);
  }
  const least = winning.filter(
    (set) => !winning.some((other) => other !== set && (other & set) === other),
  );
  KNOWN.set(key, least);
  return least;
}
