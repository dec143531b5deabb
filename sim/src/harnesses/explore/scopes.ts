import { electionBounds, type ScopeSize } from './elections.js';
import { explore } from './explore.js';
import { LEASE_VARIANTS, LEASE_VARIANTS_LARGE } from './lease/lease-config.js';
import { leaseScope } from './lease/lease-scope.js';
import { membershipBounds } from './membership.js';
import { preVoteBounds } from './prevote.js';
import { raftScope } from './raft-scope.js';
import { replicationBounds } from './replication.js';
import type { Exploration, ExploreLimits } from './scope.js';
import { snapshotBounds } from './snapshot.js';

/**
 * The names of the bounded state spaces (scopes) that the model checker can explore. Workers take
 * them in this order, which gives two workers about the same amount of work.
 */
export const SCOPE_NAMES = [
  'elections',
  'prevote',
  'replication',
  'membership',
  'lease',
  'snapshot',
] as const;

export type ScopeName = (typeof SCOPE_NAMES)[number];

/** Searches a scope by name. The `ci` size takes a minute or two, and `large` has no time limit. */
export function exploreScope(
  name: ScopeName,
  size: Exclude<ScopeSize, 'small'> = 'ci',
  limits: Partial<ExploreLimits> = {},
): Exploration {
  switch (name) {
    case 'elections':
      return explore(raftScope(name, electionBounds(size)), limits);
    case 'prevote':
      return explore(raftScope(name, preVoteBounds(size)), limits);
    case 'replication':
      return explore(raftScope(name, replicationBounds(size)), limits);
    case 'membership':
      return explore(raftScope(name, membershipBounds(size)), limits);
    case 'snapshot':
      return explore(raftScope(name, snapshotBounds(size)), limits);
    case 'lease':
      return explore(leaseScope(size === 'ci' ? LEASE_VARIANTS : LEASE_VARIANTS_LARGE), limits);
  }
}
