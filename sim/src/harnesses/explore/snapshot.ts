import { BASE_BOUNDS, carriesAppends, type ClusterBounds } from './cluster/bounds.js';
import type { ScopeSize } from './elections.js';

/** Any node may compact its log at any time, which forces lagging nodes to install a snapshot. */
const BOUNDS: ClusterBounds = {
  ...BASE_BOUNDS,
  name: 'logs are compacted and snapshots installed',
  termsMax: 2,
  campaignsMax: 2,
  crashesMax: 1,
  crashesOfOneMax: 1,
  valuesMax: 1,
  snapshotsMax: 2,
  entriesMax: 4,
  carries: (message) => carriesAppends(message) || message.type === 'snapshot-offer',
};

/**
 * Replication with snapshots: any node compacts, and snapshots are installed over matching or
 * conflicting entries, with crashes.
 */
export function snapshotBounds(size: ScopeSize): readonly ClusterBounds[] {
  switch (size) {
    case 'small':
      return [{ ...BOUNDS, crashesMax: 0, snapshotsMax: 1 }];
    case 'ci':
      return [BOUNDS];
    case 'large':
      return [{ ...BOUNDS, termsMax: 3, campaignsMax: 3, slowWritesMax: 1 }];
  }
}
