import { BASE_BOUNDS, carriesAppends, type ClusterBounds } from './cluster/bounds.js';
import type { ScopeSize } from './elections.js';

/**
 * Limits the search to three elections and three proposed values. That is enough to reach states in
 * which logs hold entries of earlier leaders, including Figure 3.7 of the Raft dissertation.
 */
const LEADERS: ClusterBounds = {
  ...BASE_BOUNDS,
  name: 'three elections, three values, a crash',
  termsMax: 3,
  campaignsMax: 3,
  crashesMax: 1,
  crashesOfOneMax: 1,
  valuesMax: 3,
  entriesMax: 4,
};

/** A node may crash before, during or after a slow write. */
const CRASH: ClusterBounds = {
  ...LEADERS,
  name: 'a crash and a slow write',
  termsMax: 2,
  campaignsMax: 2,
  slowWritesMax: 1,
  valuesMax: 1,
};

/** Any message that was ever sent may arrive again, at any time and in any order. */
const ORDER: ClusterBounds = {
  ...LEADERS,
  name: 'any order of messages',
  termsMax: 2,
  campaignsMax: 2,
  crashesMax: 0,
  valuesMax: 1,
  pipelineMax: 2,
  network: 'everything',
  carries: (message) =>
    carriesAppends(message) || (message.type === 'heartbeat' && message.round === 0),
};

/**
 * Log replication with several leaders, client values and a crash. Each append has one entry, so
 * that an entry of an old term can reach a majority on its own (Figure 3.7).
 */
export function replicationBounds(size: ScopeSize): readonly ClusterBounds[] {
  switch (size) {
    case 'small':
      return [{ ...CRASH, slowWritesMax: 0 }];
    case 'ci':
      return [LEADERS, CRASH, ORDER];
    case 'large':
      return [
        { ...LEADERS, crashesMax: 2 },
        { ...CRASH, valuesMax: 2 },
        { ...ORDER, valuesMax: 2 },
      ];
  }
}
