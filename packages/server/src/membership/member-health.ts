import type { NodeId, RaftState } from '@raftd/raft';

/** A learner within this many entries of the commit index can be promoted. */
const CAUGHT_UP_ENTRIES = 1_000;

/**
 * The leader's view of a member. `alive`: it responded within the last election timeout, or is the
 * leader itself. `silent`: it has not responded for an election timeout. `unheard`: it has never
 * answered a heartbeat, but the leader started sending less than an election timeout ago.
 */
export type Liveness = 'alive' | 'silent' | 'unheard';

/** The faults that a member can have although it is alive. */
export interface MemberFaults {
  /** Whether the member's pending write, or its wait for entries, has reached the stall time. */
  isStalled(id: NodeId): boolean;
  /** Whether the member is short of disk space although the leader is not. */
  hasLessRoom(id: NodeId): boolean;
  /**
   * Whether the member's free space is known from a recent report. Every raftd release sends such
   * reports.
   */
  hasReported(id: NodeId): boolean;
}

/** The leader's view of member health, used to validate membership changes. */
export interface MemberHealth extends MemberFaults {
  livenessOf(id: NodeId): Liveness;
  /** Whether the member is replicating and close to the commit index (§4.2.1). */
  isCaughtUp(id: NodeId): boolean;
}

/** Derives member health from Raft state. On a non-leader, all other members are `silent`. */
export function memberHealth(
  state: Readonly<RaftState>,
  nowMs: number,
  sickness: MemberFaults,
): MemberHealth {
  const { role, options, commitIndex } = state;
  const progressOf = (id: NodeId) =>
    role.type === 'leader' ? role.progress.find((progress) => progress.id === id) : undefined;
  return {
    isStalled: (id) => sickness.isStalled(id),
    hasLessRoom: (id) => sickness.hasLessRoom(id),
    hasReported: (id) => sickness.hasReported(id),
    livenessOf: (id) => {
      if (id === options.id) return 'alive';
      const progress = progressOf(id);
      // A member that has not responded yet is `unheard` for one election timeout before it becomes
      // `silent`, because `contactMs` starts at the time when the leader began to track it.
      if (progress === undefined || nowMs - progress.contactMs > options.electionTimeoutMs) {
        return 'silent';
      }
      return progress.ackedRound === 0 ? 'unheard' : 'alive';
    },
    isCaughtUp: (id) => {
      const progress = progressOf(id);
      if (progress?.flow.type !== 'replicate' || sickness.isStalled(id)) return false;
      return progress.match >= commitIndex - CAUGHT_UP_ENTRIES;
    },
  };
}
