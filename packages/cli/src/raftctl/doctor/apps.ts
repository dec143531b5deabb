import type { Finding, ProbedNode } from './checks.js';

const REMEDY =
  'If one program is moving into its namespace, stop its old workers, and check what ran twice. ' +
  'If they are two programs, give each a namespace. See docs/operations/namespaces.md.';

/** The names that have a holder both in a namespace and outside, according to the Raft leader. */
export function appFindings(nodes: readonly ProbedNode[], leader: string): readonly Finding[] {
  const probe = nodes.find(({ node }) => node.id === leader)?.probe;
  const { count = 0, names = [] } = (probe?.type === 'status' && probe.status.heldTwice) || {};
  const details = names.map((it) => `${it} and ${it.replace(/^.*?\//, '')} are both at work`);
  if (count > names.length)
    details.push(`${count - names.length} more names are at work both in a namespace and outside`);
  const failure = { check: 'namespace', node: null, result: 'failed', remedy: REMEDY } as const;
  return details.map((detail) => ({ ...failure, detail }));
}
