/** A permutation of the nodes: element i is the new index of node i. */
export type Renaming = readonly number[];

/** Returns all permutations of the first `alikeCount` nodes, starting with the identity. */
export function allRenamings(nodeCount: number, alikeCount: number): readonly Renaming[] {
  let partial: number[][] = [[]];
  for (let node = 0; node < alikeCount; node += 1) {
    partial = partial.flatMap((renaming) => extensions(renaming, alikeCount));
  }
  return partial.map((renaming) => [...renaming, ...identityOf(nodeCount).slice(alikeCount)]);
}

export function identityOf(nodeCount: number): Renaming {
  return Array.from({ length: nodeCount }, (_, position) => position);
}

function extensions(renaming: readonly number[], nodeCount: number): number[][] {
  const longer: number[][] = [];
  for (let position = 0; position < nodeCount; position += 1) {
    if (!renaming.includes(position)) longer.push([...renaming, position]);
  }
  return longer;
}
