import type { Message } from '@raftd/raft';
import type { ClusterBounds } from './cluster/bounds.js';
import type { ScopeSize } from './elections.js';

/** Any node may compact its log at any time, which forces lagging nodes to install a snapshot. */
const BOUNDS: ClusterBounds = {
  name: 'logs are compacted and snapshots installed',
  nodeCount: 3,
  founderCount: 3,
  termsMax: 2,
  campaignsMax: 2,
  crashesMax: 1,
  crashesOfOneMax: 1,
  slowWritesMax: 0,
  valuesMax: 1,
  changesMax: 0,
  changes: [],
  snapshotsMax: 2,
  entriesMax: 4,
  pipelineMax: 1,
  beatsMax: 0,
  contact: 'free',
  silencesMax: 0,
  votes: 'at-once',
  network: 'latest',
  carries,
  symmetric: true,
  fault: undefined,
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

function carries({ type }: Message): boolean {
  switch (type) {
    case 'append-request':
    case 'append-accepted':
    case 'append-rejected':
    case 'snapshot-offer':
      return true;
    default:
      return false;
  }
}
