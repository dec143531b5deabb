import type { ClusterBounds } from './cluster/bounds.js';
import { ClusterScope } from './cluster/cluster-scope.js';
import type { ClusterState } from './cluster/cluster-rules.js';
import {
  electionBounds,
  membershipBounds,
  preVoteBounds,
  replicationBounds,
  type ScopeSize,
  snapshotBounds,
} from './raft-bounds.js';
import { explore } from './explore.js';
import { LEASE_VARIANTS, LEASE_VARIANTS_LARGE, LOCK_VARIANTS } from './lease/lease-config.js';
import { leaseScope } from './lease/lease-scope.js';
import {
  type CombinedState,
  type Exploration,
  type ExploreLimits,
  oneOf,
  type Scope,
} from './scope.js';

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
  'lock',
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
    case 'lock': {
      const large = LEASE_VARIANTS_LARGE.map((one) => ({ ...one, acquires: true, resigners: 2 }));
      return explore(leaseScope(size === 'ci' ? LOCK_VARIANTS : large), limits);
    }
  }
}

/**
 * Combines several cluster setups (`worlds`) into one state space for the model checker. The first
 * transition chooses the setup.
 */
export function raftScope(
  name: string,
  worlds: readonly ClusterBounds[],
): Scope<CombinedState<ClusterState>> {
  return oneOf(
    name,
    worlds.map((bounds) => ({ what: bounds.name, scope: new ClusterScope(bounds) })),
  );
}

/**
 * The counts that the model checker is expected to report for one bounded state space (scope). They
 * change only if the code's behavior or the bounds change.
 */
export interface ExpectedCounts {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
}

/** The expected counts at the `ci` size. A commit that changes one must say why. */
const EXPECTED_COUNTS: Partial<Record<ScopeName, ExpectedCounts>> = {
  elections: { states: 347_320, transitions: 1_490_959, depth: 24 },
  prevote: { states: 936_374, transitions: 6_565_362, depth: 29 },
  replication: { states: 2_950_875, transitions: 8_125_295, depth: 29 },
  membership: { states: 2_340_068, transitions: 7_275_840, depth: 35 },
  snapshot: { states: 664_679, transitions: 1_865_711, depth: 26 },
  lease: { states: 1_568_780, transitions: 4_681_767, depth: 30 },
  lock: { states: 266_594, transitions: 694_447, depth: 23 },
};

/** Returns undefined if the scope has no expected counts yet. */
export function expectedCountsOf(name: ScopeName): ExpectedCounts | undefined {
  return EXPECTED_COUNTS[name];
}

/** Describes how the counts differ from the expected ones. Returns undefined if they match. */
export function describeCountMismatch(
  { scope, states, transitions, depth }: Exploration,
  golden: ExpectedCounts,
): string | undefined {
  const isAlike =
    states === golden.states && transitions === golden.transitions && depth === golden.depth;
  if (isAlike) return undefined;
  const found = `${states} states, ${transitions} transitions, depth ${depth}`;
  const known = `${golden.states}, ${golden.transitions} and ${golden.depth}`;
  return `${scope} has ${found}; expected ${known}`;
}
