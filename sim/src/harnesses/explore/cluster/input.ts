import type { Message, NodeId, Raft, Term } from '@raftd/raft';
import { configurationOf, describeMessage } from '@raftd/raft';
import type { ClusterBounds } from './bounds.js';
import type { NodeSet } from './facts.js';

/** One input to one node. */
export type Input =
  | { readonly type: 'message'; readonly message: Message }
  /** The write in flight becomes durable. */
  | { readonly type: 'land' }
  /** A crash and restart. With `landed`, the write in flight is durable but unacknowledged. */
  | { readonly type: 'crash'; readonly landed: boolean }
  /** The election timer fires and an election starts. Used with `contact: 'free'`. */
  | { readonly type: 'campaign' }
  /** A whole election, won with the votes of `voters`. Used with `votes: 'at-once'`. */
  | { readonly type: 'elect'; readonly voters: readonly NodeId[] }
  /** The election timer fires after leader contact was lost. Used with `contact: 'kept'`. */
  | { readonly type: 'timer' }
  /** An election timeout passes without a message from the leader. */
  | { readonly type: 'silence' }
  /** The leader is reported down, whether or not it is. */
  | { readonly type: 'leader-down' }
  /** A leader's heartbeat is due. The leader runs its quorum check first. */
  | { readonly type: 'beat' }
  | { readonly type: 'propose'; readonly value: number }
  /** An operator requests a change to this voter set. */
  | { readonly type: 'change'; readonly voters: NodeSet }
  /** A snapshot of the applied state becomes durable. */
  | { readonly type: 'compact' }
  /** The requested snapshot arrives. */
  | { readonly type: 'install' };

export function describeInput(input: Input, id: NodeId): string {
  switch (input.type) {
    case 'message':
      return `${id} receives ${describeMessage(input.message)}`;
    case 'land':
      return `${id}: the write completes`;
    case 'crash':
      return `${id} crashes${input.landed ? ' after its write completed' : ''} and restarts`;
    case 'campaign':
      return `${id}: the timer fires, and a quorum grants the pre-vote`;
    case 'elect':
      return `${id} begins an election and asks ${input.voters.join(' and ') || 'nobody'}`;
    case 'timer':
      return `${id}: the timer fires`;
    case 'silence':
      return `${id} hears nothing for an election timeout`;
    case 'leader-down':
      return `${id} is told that its leader is down`;
    case 'beat':
      return `${id}: a heartbeat is due`;
    case 'propose':
      return `${id}: a client proposes value ${input.value}`;
    case 'change':
      return `${id} is asked to change the voters to ${positionsIn(input.voters).join(' ')}`;
    case 'compact':
      return `${id} takes a snapshot of its applied state`;
    case 'install':
      return `${id} has fetched the snapshot that it lacked`;
  }
}

/**
 * An input that goes to the `Raft` instance. Disk events are excluded, because the driver handles
 * them.
 */
export type CoreInput = Exclude<Input, { readonly type: 'land' | 'crash' | 'elect' | 'install' }>;

/** Any input to one node. */
export type NodeInput = Exclude<Input, { readonly type: 'elect' }>;

/** An input to one node other than a message. */
export type LocalInput = Exclude<Input, { readonly type: 'message' | 'elect' }>;

/** Calls the methods of the Raft core that correspond to the input. */
export function applyInput(core: Raft, input: CoreInput, bounds: ClusterBounds): void {
  const { nowMs, role } = core.state;
  switch (input.type) {
    case 'message':
      deliver(core, input.message, bounds);
      return;
    case 'campaign':
      campaign(core);
      return;
    case 'timer':
      core.tick(core.nextDeadlineMs() ?? nowMs);
      return;
    case 'silence':
      // On a follower, this only advances the time.
      core.heartbeatDue(nowMs + core.state.options.electionTimeoutMs);
      return;
    case 'leader-down':
      core.peerDown(core.leader() as NodeId, nowMs);
      return;
    case 'beat':
      if (role.type === 'leader') core.tick(role.heartbeatDeadlineMs);
      return;
    case 'propose':
      core.propose(Uint8Array.of(input.value), 'command', 0, nowMs);
      return;
    case 'change': {
      const voters = positionsIn(input.voters).map((position) => `n${position}` as NodeId);
      core.changeConfiguration(configurationOf(voters), nowMs);
      return;
    }
    case 'compact': {
      const snapshot = core.snapshotPoint();
      if (snapshot !== undefined) core.compact(snapshot);
      return;
    }
  }
}

/**
 * Delivers a message. If `contact` is `free`, an election timeout passes before each vote request,
 * because a request that is ignored is equivalent to a lost one. A leader then fails its quorum
 * check.
 */
function deliver(core: Raft, message: Message, { contact }: ClusterBounds): void {
  const { nowMs, hardState } = core.state;
  const isFree = contact === 'free' && message.type === 'vote-request';
  const atMs = isFree ? nowMs + core.state.options.electionTimeoutMs : nowMs;
  if (isFree && message.term > hardState.term) core.quorumCheck(atMs);
  core.step(message, atMs);
}

/**
 * Starts an election and grants its pre-votes immediately, which is always possible if no node has
 * contact with a leader.
 */
function campaign(core: Raft): void {
  const { nowMs, options, membership } = core.state;
  const atMs = nowMs + options.electionTimeoutMs;
  core.quorumCheck(atMs);
  core.electionTimeout(atMs);
  const term = (core.state.hardState.term + 1) as Term;
  for (const { id: from } of membership.configuration.members) {
    if (from === options.id || core.state.role.type !== 'pre-candidate') continue;
    core.step({ type: 'pre-vote-response', from, to: options.id, term, granted: true }, atMs);
  }
}

/** Returns the set's positions counted from 1, as in node names. */
function positionsIn(set: NodeSet): number[] {
  const positions: number[] = [];
  for (let position = 1; set >> (position - 1) !== 0; position += 1) {
    if (((set >> (position - 1)) & 1) === 1) positions.push(position);
  }
  return positions;
}
