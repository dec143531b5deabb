import type { NodeId } from '@raftd/raft';
import type { CoreView } from '../../kernel/core-view.js';

/**
 * The Raft state of one node in the "core": the quorum of nodes on which the simulator ends all
 * faults, to check that the cluster makes progress again.
 */
export interface CoreMember {
  readonly id: NodeId;
  /** Undefined while the node is down. */
  readonly view: Pick<CoreView, 'role' | 'term' | 'commitIndex' | 'leaderId'> | undefined;
  /** The term of the entry at its commit index. */
  readonly commitTerm: number | undefined;
}

/** The highest commit index and term in the repaired quorum at one point in time. */
export interface CoreProgress {
  readonly commitIndex: number;
  readonly term: number;
}

export function progressOf(core: readonly CoreMember[]): CoreProgress {
  return {
    commitIndex: Math.max(...core.map(({ view }) => view?.commitIndex ?? 0)),
    term: Math.max(...core.map(({ view }) => view?.term ?? 0)),
  };
}

/**
 * Returns the leader that all healthy nodes follow. Its term and commit index must be at least
 * those in `before`, and it must have committed an entry of its own term. This excludes a deposed
 * leader.
 */
export function leaderOfCore(
  core: readonly CoreMember[],
  before: CoreProgress,
): NodeId | undefined {
  const leader = core.find(({ id, view, commitTerm }) => {
    if (view?.role !== 'leader' || view.term < before.term) return false;
    if (view.commitIndex < before.commitIndex || commitTerm !== view.term) return false;
    return core.every((other) => other.id === id || follows(other, id, view.term));
  });
  return leader?.id;
}

function follows({ view }: CoreMember, leader: NodeId, term: number): boolean {
  return view?.term === term && view.leaderId === leader;
}
