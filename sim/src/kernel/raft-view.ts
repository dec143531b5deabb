import {
  type Configuration,
  type ConfirmedRead,
  type Entry,
  type LoadedState,
  type LogIndex,
  type LogPosition,
  type NodeId,
  Raft,
  type RaftOptions,
  type RaftState,
  type Role,
  type Snapshot,
  type Term,
} from '@raftd/raft';
import type { CoreView, ProgressView } from './core-view.js';

/** A live view of the real core's state for checkers. */
class RaftView implements CoreView {
  readonly #raft: Raft;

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
    const progress = role.progress.find(({ id }) => id === peer);
    if (progress === undefined) return undefined;
    const { match, next, flow } = progress;
    const inflight = flow.type === 'replicate' ? flow.inflight : undefined;
    return {
      match,
      next,
      inflightMessages: inflight === undefined ? 0 : inflight.lastIndexes.length - inflight.head,
      inflightBytes: inflight?.bytes ?? 0,
      oldestInflight: inflight?.lastIndexes[inflight.head],
      isFetching: flow.type === 'snapshot',
    };
  }
}

export function viewOf(raft: Raft): CoreView {
  return new RaftView(raft);
}

export function createRaft(options: RaftOptions, loaded: LoadedState, nowMs: number): Raft {
  return new Raft(options, loaded, nowMs);
}
