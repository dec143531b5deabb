import type { Finding, ProbedNode } from './checks.js';

/** The same threshold as the alert `RaftdRenewalsSlow`. */
const WARN_RATIO = 0.5;

const REMEDY = 'Use longer TTLs, share leases with onLease, or give the nodes faster CPUs.';

/**
 * Checks how close lease renewals are to their load limit. Every node is checked, because any may
 * lead next.
 */
export function leaseLoadFindings(nodes: readonly ProbedNode[]): readonly Finding[] {
  return nodes.flatMap(({ node, probe }): Finding[] => {
    if (probe.type !== 'status') return [];
    const ratio = probe.status.renewalLoadRatio;
    const refuses = ratio > 1 && probe.status.role === 'leader';
    const result = refuses ? 'failed' : ratio > WARN_RATIO ? 'warning' : 'ok';
    const load = `renewals take ${Math.round(100 * ratio)}% of their limit`;
    const detail = refuses ? `${load}, so new leases are refused` : load;
    const remedy = result === 'ok' ? null : REMEDY;
    return [{ check: 'lease load', node: node.id ?? node.address, result, detail, remedy }];
  });
}
