import type { Message } from '@raftd/raft';
import { BASE_BOUNDS, type ClusterBounds } from './cluster/bounds.js';
import type { ScopeSize } from './elections.js';

/** The link that drops all messages from `from` to `to`. The opposite direction works. */
const DEAF = { from: 'n1', to: 'n3' };

const BOUNDS: ClusterBounds = {
  ...BASE_BOUNDS,
  name: 'contact is lost once',
  termsMax: 2,
  campaignsMax: 2,
  entriesMax: 9,
  beatsMax: 1,
  contact: 'kept',
  silencesMax: 1,
  votes: 'messages',
  network: 'everything',
  carries: carriesElections,
  symmetric: false,
};

/** Long enough for a leader to notice that no quorum answers it. */
const BEATS: ClusterBounds = {
  ...BOUNDS,
  name: 'a leader checks its quorum',
  campaignsMax: 1,
  beatsMax: 3,
};

/** Both followers may be told that a running leader is down. Heartbeats get no replies. */
const REPORTED: ClusterBounds = {
  ...BOUNDS,
  name: 'the leader is reported down',
  loss: 'leader-down',
  silencesMax: 2,
  beatsMax: 0,
  carries: (message) => message.type !== 'heartbeat-response' && carriesElections(message),
};

/** Elections with PreVote, leader stickiness, CheckQuorum and a one-way link failure. */
export function preVoteBounds(size: ScopeSize): readonly ClusterBounds[] {
  switch (size) {
    case 'small':
      return [{ ...BOUNDS, beatsMax: 0, silencesMax: 0 }];
    case 'ci':
      return [BOUNDS, BEATS, REPORTED];
    case 'large':
      return [
        { ...BOUNDS, campaignsMax: 3, silencesMax: 2 },
        { ...BEATS, beatsMax: 4 },
        { ...REPORTED, campaignsMax: 3 },
      ];
  }
}

function carriesElections(message: Message): boolean {
  if (message.from === DEAF.from && message.to === DEAF.to) return false;
  switch (message.type) {
    case 'append-request':
    case 'append-accepted':
    case 'append-rejected':
      return false;
    case 'vote-response':
      return message.granted;
    default:
      return true;
  }
}
