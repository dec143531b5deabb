import { isQuorumOf, type NodeSet, type VoterSets } from './facts.js';

/**
 * Caches the results of `winningSets`. It needs no size limit, because there are few combinations
 * of configuration and candidate.
 */
const KNOWN = new Map<string, readonly NodeSet[]>();

/**
 * Returns the minimal sets of other voters that give a candidate a quorum. The only set is empty if
 * the candidate's own vote is enough.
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
