import { otherVoters } from './membership.js';
import type { RaftState } from './state.js';
import type { NodeId } from './types.js';

/**
 * After the leader is reported down, voters start their pre-votes one after another. This is the
 * delay between two voters, as a fraction of the heartbeat interval.
 */
const STAGGER = 0.2;

/**
 * Handles a report that a peer's process is gone. If the peer was the leader, forgets it and
 * shortens the election timer. This is equivalent to an early election timeout, so it is safe even
 * if the leader is still running. If this node promised not to vote for others during the leader's
 * lease, it still waits until that promise expires. A leader abandons a transfer to the peer, as
 * it would at the transfer's timeout.
 */
export function onPeerDown(state: RaftState, peer: NodeId): void {
  const { role, options } = state;
  if (role.type === 'leader' && role.transfer?.to === peer) role.transfer = undefined;
  if (role.type !== 'follower' || role.leader?.id !== peer) return;
  role.leader = undefined;
  const freeAtMs = Math.max(state.nowMs, state.promise?.untilMs ?? state.nowMs);
  const rank = otherVoters(state).filter((id) => id !== peer && id < options.id).length;
  const startMs = freeAtMs + rank * STAGGER * options.heartbeatMs;
  role.electionDeadlineMs = Math.min(role.electionDeadlineMs, startMs);
  state.fastElectionUntilMs = freeAtMs + options.electionTimeoutMs;
}

/**
 * Whether the leader was reported down and has no successor yet. This lasts for one election
 * timeout from the report or, if later, from the end of this node's promise not to vote for others.
 */
export function isFastElection({ nowMs, fastElectionUntilMs }: RaftState): boolean {
  return fastElectionUntilMs !== undefined && nowMs < fastElectionUntilMs;
}

/**
 * When to repeat a pre-vote after the leader was reported down. The retry is early because voters
 * reject pre-votes until they too notice that the leader is down.
 */
export function fastRetryMs(state: RaftState): number {
  return state.nowMs + otherVoters(state).length * STAGGER * state.options.heartbeatMs;
}
