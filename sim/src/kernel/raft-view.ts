import type {
  Configuration,
  ConfirmedRead,
  Entry,
  LoadedState,
  LogIndex,
  LogPosition,
  NodeId,
  RaftLimits,
  RaftOptions,
  RaftState,
  Role,
  Snapshot,
  Term,
} from '@raftd/raft';
import { DEFAULT_LIMITS, DEFAULT_OPTIONS, Raft } from '@raftd/raft';
import type { Bounds } from '../checkers/invariants/bounded.js';
import type { CoreView, ProgressView } from './core-view.js';
import type { WorldProfile } from './profile.js';

/**
 * The cache of follower progress views is cleared at this size, so that views from earlier terms do
 * not accumulate.
 */
const VIEWS_MAX = 16;

/** A live view of the real core's state for checkers. */
class RaftView implements CoreView {
  readonly #raft: Raft;
  /** The progress views of the current term. */
  readonly #progress = new Map<Progress, ProgressView>();

  constructor(raft: Raft) {
    this.#raft = raft;
  }

  get #state(): Readonly<RaftState> {
    return this.#raft.state;
  }

  get term(): Term {
    return this.#state.hardState.term;
  }

  get votedFor(): NodeId | undefined {
    return this.#state.hardState.votedFor;
  }

  get role(): Role {
    return this.#state.role.type;
  }

  get leaderId(): NodeId | undefined {
    return this.#raft.leader();
  }

  get commitIndex(): LogIndex {
    return this.#state.commitIndex;
  }

  get appliedIndex(): LogIndex {
    return this.#state.appliedIndex;
  }

  get lastIndex(): LogIndex {
    const { base, entries } = this.#state.log;
    return (base.index + entries.length) as LogIndex;
  }

  get base(): LogPosition {
    return this.#state.log.base;
  }

  get snapshot(): Snapshot | undefined {
    return this.#state.start?.snapshot;
  }

  get configuration(): Configuration {
    return this.#state.membership.configuration;
  }

  get configurationIndex(): LogIndex {
    return this.#state.membership.index;
  }

  get formerConfigurations(): number {
    return this.#state.supersededMemberships.length;
  }

  get tailBytes(): number {
    const { log, start } = this.#state;
    const kept = (start?.snapshot.index ?? log.base.index) - log.base.index;
    return kept <= 0 ? 0 : (log.bytesThrough[kept - 1] ?? Number.NaN) - log.bytesBefore;
  }

  get logBytesMax(): number {
    return this.#state.logBytesMax;
  }

  get electionDeadlineMs(): number | undefined {
    const { role } = this.#state;
    return role.type === 'leader' ? undefined : role.electionDeadlineMs;
  }

  get transferTo(): NodeId | undefined {
    const { role } = this.#state;
    return role.type === 'leader' ? role.transfer?.to : undefined;
  }

  get pendingReads(): number {
    const { role } = this.#state;
    return role.type === 'leader' ? role.reads.pending.length : 0;
  }

  get lastReadId(): number {
    return this.#state.lastReadId;
  }

  get confirmedReads(): readonly ConfirmedRead[] {
    return this.#state.outbox.confirmedReads;
  }

  get leaseLeftMs(): number | undefined {
    const { role, nowMs } = this.#state;
    if (role.type !== 'leader' || role.leaseEndMs === undefined) return undefined;
    return role.leaseEndMs - nowMs;
  }

  get heldMessages(): number {
    const { afterNextWrite, afterWriteInFlight } = this.#state.persistence;
    return afterNextWrite.length + afterWriteInFlight.length;
  }

  entryAt(index: LogIndex): Entry | undefined {
    const { base, entries } = this.#state.log;
    return entries[index - base.index - 1];
  }

  progressOf(peer: NodeId): ProgressView | undefined {
    const { role } = this.#state;
    if (role.type !== 'leader') return undefined;
    for (const progress of role.progress) {
      if (progress.id === peer) return this.#viewOf(progress);
    }
    return undefined;
  }

  #viewOf(progress: Progress): ProgressView {
    const known = this.#progress.get(progress);
    if (known !== undefined) return known;
    if (this.#progress.size >= VIEWS_MAX) this.#progress.clear();
    const view = new LiveProgress(progress);
    this.#progress.set(progress, view);
    return view;
  }
}

/** A live view of one follower's progress. */
class LiveProgress implements ProgressView {
  readonly #progress: Progress;

  constructor(progress: Progress) {
    this.#progress = progress;
  }

  get match(): LogIndex {
    return this.#progress.match;
  }

  get next(): LogIndex {
    return this.#progress.next;
  }

  get inflightMessages(): number {
    const { flow } = this.#progress;
    if (flow.type !== 'replicate') return 0;
    return flow.inflight.lastIndexes.length - flow.inflight.head;
  }

  get inflightBytes(): number {
    const { flow } = this.#progress;
    return flow.type === 'replicate' ? flow.inflight.bytes : 0;
  }

  get oldestInflight(): LogIndex | undefined {
    const { flow } = this.#progress;
    return flow.type === 'replicate' ? flow.inflight.lastIndexes[flow.inflight.head] : undefined;
  }

  get isFetching(): boolean {
    return this.#progress.flow.type === 'snapshot';
  }
}

type LeaderState = Extract<RaftState['role'], { readonly type: 'leader' }>;
type Progress = LeaderState['progress'][number];

export function viewOf(raft: Raft): CoreView {
  return new RaftView(raft);
}

export function createRaft(options: RaftOptions, loaded: LoadedState, nowMs: number): Raft {
  return new Raft(options, loaded, nowMs);
}

function limitsOf(profile: WorldProfile): RaftLimits {
  const { appendBytesMax, inflightMessagesMax, logTailBytesMax } = profile;
  return { ...DEFAULT_LIMITS, appendBytesMax, inflightMessagesMax, logTailBytesMax };
}

export function raftOptionsOf(
  profile: WorldProfile,
  { id, incarnation }: { readonly id: NodeId; readonly incarnation: string },
  random: () => number,
): RaftOptions {
  const { heartbeatMs, electionTimeoutMs, leaseReads, clockRateBound } = profile;
  const times = { heartbeatMs, electionTimeoutMs, leaseReads, clockRateBound };
  const limits = limitsOf(profile);
  return { ...DEFAULT_OPTIONS, ...times, id, incarnation, random, limits };
}

/** The configured limits, which S32 and S24 check. */
export function boundsOf(profile: WorldProfile): Bounds {
  const { clockRateBound } = profile;
  return { ...limitsOf(profile), clockRateBound };
}
