import type { Message } from '@raftd/raft';
import { BASE_BOUNDS, type ClusterBounds } from './cluster/bounds.js';

/**
 * The size of the state space that the model checker explores. Tests use `small`, CI uses `ci`, and
 * `large` is run only on request.
 */
export type ScopeSize = 'small' | 'ci' | 'large';

const CRASHES: ClusterBounds = {
  ...BASE_BOUNDS,
  name: 'three nodes, of which one crashes',
  termsMax: 3,
  campaignsMax: 3,
  crashesMax: 1,
  crashesOfOneMax: 1,
  slowWritesMax: 1,
  entriesMax: 9,
  votes: 'messages',
  network: 'everything',
  carries: carriesGrants,
};

/** Four nodes expose a vote that is counted twice. With three, one peer already gives a quorum. */
const FOUR: ClusterBounds = {
  ...CRASHES,
  name: 'four nodes in one term',
  nodeCount: 4,
  founderCount: 4,
  termsMax: 1,
  campaignsMax: 3,
  crashesMax: 0,
  slowWritesMax: 0,
  carries: (message) => carriesGrants(message) || message.type === 'vote-response',
};

/** Enough terms for the log with the later last term to be the shorter one. */
const LOGS: ClusterBounds = {
  ...CRASHES,
  name: 'three nodes with logs that differ',
  termsMax: 4,
  campaignsMax: 4,
  crashesMax: 0,
  slowWritesMax: 0,
  valuesMax: 1,
};

/**
 * Elections with crashes, and with late and duplicate votes. Logs differ only by entries that
 * leaders append and never send.
 */
export function electionBounds(size: ScopeSize): readonly ClusterBounds[] {
  switch (size) {
    case 'small':
      return [
        { ...CRASHES, termsMax: 2, campaignsMax: 2, slowWritesMax: 1 },
        { ...FOUR, campaignsMax: 2 },
      ];
    case 'ci':
      return [CRASHES, FOUR, LOGS];
    case 'large':
      return [{ ...CRASHES, crashesMax: 3, slowWritesMax: 3 }, { ...FOUR, campaignsMax: 4 }, LOGS];
  }
}

/** Drops vote refusals, because they only make a candidate give up sooner. */
function carriesGrants(message: Message): boolean {
  if (message.type === 'vote-response') return message.granted;
  return message.type === 'vote-request' || message.type === 'heartbeat';
}
