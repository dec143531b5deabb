import { BASE_BOUNDS, type ClusterBounds } from './cluster/bounds.js';
import type { ScopeSize } from './elections.js';

/**
 * Bounds in which any voter may be removed and added again, one at a time (§4.1), over at most
 * three terms.
 */
const SINGLE: ClusterBounds = {
  ...BASE_BOUNDS,
  name: 'voters are removed and added again, one at a time',
  termsMax: 3,
  campaignsMax: 3,
  changesMax: 2,
  changes: ['add', 'remove'],
  entriesMax: 5,
};

/** A node that was never a member may also be added. */
const NEWCOMER: ClusterBounds = {
  ...SINGLE,
  name: 'a new node joins three voters',
  nodeCount: 4,
  termsMax: 2,
  campaignsMax: 2,
};

/** A new node replaces a voter. Under any leader, both voter sets must agree (§4.3). */
const JOINT: ClusterBounds = {
  ...NEWCOMER,
  name: 'a new node replaces a voter',
  crashesMax: 1,
  crashesOfOneMax: 1,
  changesMax: 1,
  changes: ['replace'],
};

/**
 * Single and joint membership changes across leader changes, including uncommitted configurations
 * and leaders that remove themselves.
 */
export function membershipBounds(size: ScopeSize): readonly ClusterBounds[] {
  switch (size) {
    case 'small':
      return [
        { ...SINGLE, termsMax: 2, campaignsMax: 2, changesMax: 1 },
        { ...JOINT, nodeCount: 3, founderCount: 2 },
      ];
    case 'ci':
      return [SINGLE, NEWCOMER, JOINT];
    case 'large':
      return [
        { ...SINGLE, changesMax: 3, entriesMax: 6 },
        { ...NEWCOMER, termsMax: 3, campaignsMax: 3 },
        { ...JOINT, termsMax: 3, campaignsMax: 3 },
      ];
  }
}
