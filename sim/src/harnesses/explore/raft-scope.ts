import type { ClusterBounds } from './cluster/bounds.js';
import { ClusterScope } from './cluster/cluster-scope.js';
import type { ClusterState } from './cluster/cluster-state.js';
import { type Chosen, oneOf } from './one-of.js';
import type { Scope } from './scope.js';

/**
 * Combines several cluster setups (`worlds`) into one state space for the model checker. The first
 * transition chooses the setup.
 */
export function raftScope(
  name: string,
  worlds: readonly ClusterBounds[],
): Scope<Chosen<ClusterState>> {
  return oneOf(
    name,
    worlds.map((bounds) => ({ what: bounds.name, scope: new ClusterScope(bounds) })),
  );
}
