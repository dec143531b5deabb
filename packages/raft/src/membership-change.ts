import { assert } from './assert.js';
import { hasOwnTermCommit } from './commit.js';
import { encodeConfiguration } from './configuration-codec.js';
import { sendCommitNotices } from './heartbeat.js';
import { isJoint, isVoter } from './membership.js';
import { appendOwn, type Proposed } from './proposal.js';
import { becomeFollower } from './roles.js';
import type { LeaderState, RaftState } from './state.js';
import { resign } from './transfer.js';
import type { Configuration, ConfigurationMember, NodeId } from './types.js';

export type ChangeProposed =
  | Proposed
  /** The leader has not committed an entry of its term yet (§4.1). */
  | { readonly type: 'rejected'; readonly code: 'NOT_READY' }
  /** The previous change is uncommitted or still in joint consensus. */
  | { readonly type: 'rejected'; readonly code: 'CHANGE_PENDING' };

/**
 * Proposes a configuration of voters and learners. If more than one voter changes, the leader
 * enters joint consensus and leaves it automatically.
 */
export function changeConfiguration(
  state: RaftState,
  role: LeaderState,
  target: Configuration,
): ChangeProposed {
  const { membership, commitIndex } = state;
  if (role.transfer !== undefined) return { type: 'rejected', code: 'TRANSFERRING' };
  if (!hasOwnTermCommit(state)) return { type: 'rejected', code: 'NOT_READY' };
  if (membership.index > commitIndex || isJoint(membership)) {
    return { type: 'rejected', code: 'CHANGE_PENDING' };
  }
  return appendConfiguration(state, nextStep(membership.configuration, target));
}

function appendConfiguration(state: RaftState, configuration: Configuration): Proposed {
  return appendOwn(state, 'configuration', encodeConfiguration(configuration));
}

/**
 * Returns the next configuration on the way to `target`. If at most one voter changes, that is
 * `target` itself, because the old and new majorities overlap. Otherwise it is a joint
 * configuration (§4.3).
 */
function nextStep(from: Configuration, target: Configuration): Configuration {
  const before = votersOf(from);
  const after = votersOf(target);
  const coming = after.filter((id) => !before.includes(id));
  const going = before.filter((id) => !after.includes(id));
  if (coming.length + going.length <= 1) return target;
  const staying = target.members.map((member): ConfigurationMember => {
    assert(!going.includes(member.id), 'cannot demote a voter in a joint change');
    return coming.includes(member.id) ? { ...member, role: 'joining' } : member;
  });
  const leaving = from.members
    .filter(({ id }) => going.includes(id))
    .map((member): ConfigurationMember => ({ ...member, role: 'leaving' }));
  return { members: [...staying, ...leaving] };
}

function votersOf({ members }: Configuration): readonly NodeId[] {
  return members.filter(({ role }) => role === 'voter').map(({ id }) => id);
}

/**
 * Acts once the latest configuration is committed. If it is joint, the leader leaves joint
 * consensus, even if an earlier leader began the change. Otherwise, a leader that is no
 * longer a voter steps down (§4.2.2, R-037).
 */
export function settleMembership(state: RaftState, role: LeaderState): void {
  const { membership, commitIndex, options } = state;
  if (membership.index > commitIndex) return;
  if (isJoint(membership)) {
    if (hasOwnTermCommit(state))
      appendConfiguration(state, withoutJointRoles(membership.configuration));
  } else if (!isVoter(membership, options.id)) {
    sendCommitNotices(state, role);
    resign(state, role);
    becomeFollower(state);
  }
}

function withoutJointRoles({ members }: Configuration): Configuration {
  return {
    members: members
      .filter(({ role }) => role !== 'leaving')
      .map((member) => (member.role === 'joining' ? { ...member, role: 'voter' } : member)),
  };
}
