import { assert, assertNever } from './assert.js';
import { advanceCommit, takeCommitted } from './commit.js';
import { type RaftOptions, validateOptions } from './config.js';
import {
  electionTimeout,
  onOwnVoteDurable,
  onPreVoteRequest,
  onPreVoteResponse,
  onVoteRequest,
  onVoteResponse,
} from './election.js';
import {
  onHeartbeat,
  onHeartbeatResponse,
  sendCommitNotices,
  sendScheduledHeartbeats,
  startRound,
} from './heartbeat.js';
import { onPeerDown } from './leader-loss.js';
import { mayServeLeaseReads, restorePromise } from './lease.js';
import { appliedLogBytes, logBytes } from './limits.js';
import { dropLoaded, onLoaded, unloadApplied } from './loads.js';
import { changeConfiguration, type ChangeProposed, settleMembership } from './membership-change.js';
import { adoptConfigurations, agreedValue, isSingleVoter } from './membership.js';
import type { AppendAccepted, AppendRejected, HeartbeatResponse, Message } from './messages.js';
import {
  completeWrite,
  releaseDurableAck,
  takeMessagesAfterWrite,
  takeWrite,
} from './persistence.js';
import {
  appendProposal,
  lastClusterTimeMs,
  type Proposed,
  type ProposeOptions,
} from './proposal.js';
import { type ReadRequested, registerRead } from './read-index.js';
import type { LogLoad, Ready } from './ready.js';
import { onAppendAccepted, onAppendRejected, onAppendRequest, sendAppends } from './replication.js';
import { becomeFollower, followLeader } from './roles.js';
import {
  compactLog,
  installSnapshot,
  onSnapshotOffer,
  snapshotPoint,
  takeInstallation,
} from './snapshot.js';
import {
  forkState,
  isEmpty,
  type LeaderState,
  makeOutbox,
  makeState,
  type RaftState,
} from './state.js';
import { passTermGate } from './term-gate.js';
import {
  advanceTime,
  excuseApply,
  checkQuorum,
  fireTimers,
  isWritingVote,
  nextDeadlineMs,
  onVoteSent,
} from './timers.js';
import { onTimeoutNow, resign, startTransfer, type TransferRequested } from './transfer.js';
import type {
  Configuration,
  Entry,
  EntryKind,
  LoadedState,
  LogIndex,
  NodeId,
  Snapshot,
  Term,
} from './types.js';
import { isUpToDate } from './up-to-date.js';

/**
 * A Raft node without IO. The caller (the "driver") passes the local monotonic time in milliseconds
 * with each input, then calls `ready()` until it returns undefined.
 */
export class Raft {
  #state: RaftState;

  /** @throws {InvalidOption} */
  constructor(options: RaftOptions, loaded: LoadedState, nowMs: number) {
    validateOptions(options);
    const waitMs = options.electionTimeoutMs * (1 + options.random());
    const state = makeState(options, loaded, { nowMs, electionDeadlineMs: nowMs + waitMs });
    this.#state = state;
    adoptConfigurations(state, loaded.unloaded?.selected ?? []);
    adoptConfigurations(state, loaded.entries);
    restorePromise(state);
    // A single voter can campaign immediately.
    const { role } = state;
    if (role.type === 'follower' && isSingleVoter(state)) role.electionDeadlineMs = nowMs;
  }

  /** The node's internal state, not a copy. Callers must not modify it. */
  get state(): Readonly<RaftState> {
    return this.#state;
  }

  /**
   * Handles a message. Messages may be lost, delayed, duplicated, reordered or predate a restart.
   */
  step(message: Message, nowMs: number): void {
    const state = this.#state;
    advanceTime(state, nowMs);
    // Accept messages from non-members, because the local configuration may be outdated (§4.1).
    const { id } = state.options;
    if (message.to !== id || message.from === id) return;
    if (passTermGate(state, message)) dispatch(state, message);
  }

  /** Fires due timers. Call it at `nextDeadlineMs()`. Missed ticks are not replayed. */
  tick(nowMs: number): void {
    advanceTime(this.#state, nowMs);
    fireTimers(this.#state);
  }

  /** Fires the election timer regardless of its deadline. */
  electionTimeout(nowMs: number): void {
    advanceTime(this.#state, nowMs);
    electionTimeout(this.#state);
  }

  /** Reports that a peer's process seems to be gone. If it was the leader, an election follows. */
  peerDown(peer: NodeId, nowMs: number): void {
    advanceTime(this.#state, nowMs);
    onPeerDown(this.#state, peer);
  }

  /** Fires the heartbeat timer regardless of its deadline. */
  heartbeatDue(nowMs: number): void {
    advanceTime(this.#state, nowMs);
    const { role } = this.#state;
    if (role.type === 'leader') sendScheduledHeartbeats(this.#state, role);
  }

  /** Steps down if no quorum has responded for an election timeout. */
  quorumCheck(nowMs: number): void {
    advanceTime(this.#state, nowMs);
    checkQuorum(this.#state, 0);
  }

  /**
   * Appends an entry on the leader. Do not modify `payload` afterwards. `clusterTimeMs` is the
   * entry's timestamp. If it is lower than the last entry's timestamp, that timestamp is used
   * instead.
   */
  propose(
    payload: Uint8Array,
    kind: EntryKind,
    clusterTimeMs: number,
    nowMs: number,
    options: ProposeOptions = {},
  ): Proposed {
    const state = this.#state;
    advanceTime(state, nowMs);
    if (state.role.type !== 'leader') {
      return { type: 'rejected', code: 'NOT_LEADER', leader: this.leader() };
    }
    const { urgent = false } = options;
    return appendProposal(state, state.role, { kind, payload, clusterTimeMs, urgent });
  }

  /**
   * Proposes a configuration of voters and learners. The change is complete once `target` is the
   * committed configuration.
   */
  changeConfiguration(target: Configuration, nowMs: number): ChangeProposed {
    const state = this.#state;
    advanceTime(state, nowMs);
    if (state.role.type !== 'leader') {
      return { type: 'rejected', code: 'NOT_LEADER', leader: this.leader() };
    }
    return changeConfiguration(state, state.role, target);
  }

  /**
   * Transfers leadership to `to`, or to the most up-to-date voter (§3.10). Proposals and reads are
   * rejected until the transfer succeeds or `timeoutMs` passes, by default an election timeout.
   */
  transferLeadership(to: NodeId | undefined, nowMs: number, timeoutMs?: number): TransferRequested {
    const state = this.#state;
    advanceTime(state, nowMs);
    if (state.role.type !== 'leader') return { type: 'rejected', code: 'NOT_LEADER' };
    return startTransfer(state, state.role, to, timeoutMs ?? state.options.electionTimeoutMs);
  }

  /** Reports how long applying entries has just taken, so that the stall causes no election. */
  applyTook(spentMs: number, nowMs: number): void {
    excuseApply(this.#state, spentMs, nowMs);
  }

  /**
   * Steps down even if no successor is ready, for example because the disk has stalled. This node's
   * election timer starts after `waitMs`, so that a node with a shorter log can win. `to` is the
   * preferred successor.
   */
  stepDown(nowMs: number, waitMs: number = 0, to?: NodeId): void {
    const state = this.#state;
    advanceTime(state, nowMs);
    if (state.role.type !== 'leader') return;
    resign(state, state.role, to);
    becomeFollower(state, waitMs);
  }

  /** Metadata for a snapshot of the applied state, or undefined if nothing is applied. */
  snapshotPoint(): Snapshot | undefined {
    return snapshotPoint(this.#state);
  }

  /** Compacts the log. Call it once the snapshot from `snapshotPoint` is durable. */
  compact(snapshot: Snapshot): void {
    compactLog(this.#state, snapshot);
  }

  /**
   * Installs the snapshot from `Ready.fetch`. Call it once the snapshot is downloaded, verified and
   * durable.
   */
  installSnapshot(snapshot: Snapshot, nowMs: number): void {
    advanceTime(this.#state, nowMs);
    installSnapshot(this.#state, snapshot);
  }

  /** Sets the maximum log size after the last snapshot. The caller raises it as the state grows. */
  limitLog(bytes: number): void {
    this.#state.logBytesMax = bytes;
  }

  /**
   * Requests a linearizable read. A later `Ready` lists its id in `confirmedReads` or
   * `abortedReads`.
   */
  readIndex(nowMs: number): ReadRequested {
    const state = this.#state;
    advanceTime(state, nowMs);
    if (state.role.type !== 'leader') return { type: 'rejected', code: 'NOT_LEADER' };
    return registerRead(state, state.role);
  }

  /**
   * The read index if the leader lease is valid at `nowMs`, otherwise undefined. Call this again
   * just before sending the reply, because the lease may expire while the reply is built.
   */
  leaseReadIndex(nowMs: number): LogIndex | undefined {
    const { role, commitIndex } = this.#state;
    if (role.type !== 'leader') return undefined;
    return mayServeLeaseReads(this.#state, role, nowMs) ? commitIndex : undefined;
  }

  /** Reports that a `Ready.write` is durable. Pass that write's `lastTerm` and `lastIndex`. */
  persisted(term: Term, index: LogIndex, nowMs: number): void {
    const state = this.#state;
    advanceTime(state, nowMs);
    const wasVoting = isWritingVote(state);
    if (!completeWrite(state, term, index)) return;
    if (wasVoting) onVoteSent(state);
    const { role } = state;
    if (role.type === 'leader') advanceCommit(state, role);
    if (role.type === 'candidate' && role.electionDeadlineMs === undefined) {
      if (state.hardState === state.persistence.durableHardState) onOwnVoteDurable(state, role);
    }
  }

  /** Reports that all entries up to `index` are applied. */
  applied(index: LogIndex): void {
    const state = this.#state;
    assert(index <= state.handedIndex, 'applied an entry that ready() did not return');
    assert(index >= state.appliedIndex, 'applied index decreased');
    state.appliedIndex = index;
    const { installation } = state;
    if (installation !== undefined && index >= installation.snapshot.index) {
      state.installation = undefined;
    }
  }

  /**
   * Frees the applied entries. From then on, the caller must serve `Ready.loads`. A leader keeps up
   * to `lagBytesMax` of applied entries that it has yet to send to a peer.
   */
  unload(lagBytesMax: number): void {
    unloadApplied(this.#state, lagBytesMax);
  }

  /** Delivers the entries for an item of `Ready.loads`. Pass that same object as `load`. */
  loaded(load: LogLoad, entries: readonly Entry[]): void {
    onLoaded(this.#state, load, entries);
  }

  /** Takes the pending work that the caller must perform, or returns undefined if there is none. */
  ready(): Ready | undefined {
    const state = this.#state;
    if (state.role.type === 'leader') settleMembership(state, state.role);
    if (state.role.type === 'leader') sendQueued(state, state.role);
    else releaseDurableAck(state);
    const write = takeWrite(state);
    const messagesAfterWrite = write === undefined ? [] : takeMessagesAfterWrite(state);
    const restore = takeInstallation(state);
    const committed = takeCommitted(state);
    dropLoaded(state);
    const { outbox } = state;
    const isIdle = write === undefined && restore === undefined && committed.length === 0;
    if (isIdle && isEmpty(outbox)) return undefined;
    state.outbox = makeOutbox();
    const { messages, confirmedReads, abortedReads, fetch, loads } = outbox;
    return {
      write,
      messages,
      messagesAfterWrite,
      restore,
      committed,
      confirmedReads,
      abortedReads,
      fetch,
      loads,
    };
  }

  /** Size of the log after the last snapshot. */
  get logBytes(): number {
    return logBytes(this.#state);
  }

  /** The part of `logBytes` that a snapshot taken now would cover. */
  get appliedLogBytes(): number {
    return appliedLogBytes(this.#state);
  }

  /** Cluster time of the last entry, committed or not. */
  get lastClusterTimeMs(): number {
    return lastClusterTimeMs(this.#state);
  }

  /**
   * Whether a quorum responded to this leader within the last election timeout. If `beside` is set,
   * the other voters must form a quorum without the leader.
   */
  hearsQuorum(nowMs: number, { beside }: { readonly beside: boolean }): boolean {
    const state = this.#state;
    if (state.role.type !== 'leader') return false;
    const ownMs = beside ? Number.NEGATIVE_INFINITY : nowMs;
    const contactMs = agreedValue(state, state.role, ownMs, (progress) => progress.contactMs);
    return nowMs - contactMs < state.options.electionTimeoutMs;
  }

  /** When to call `tick` next. Undefined while a candidate is persisting its vote. */
  nextDeadlineMs(): number | undefined {
    return nextDeadlineMs(this.#state);
  }

  /** The leader of the current term, if known. */
  leader(): NodeId | undefined {
    const { role, options } = this.#state;
    if (role.type === 'leader') return options.id;
    return role.type === 'follower' ? role.leader?.id : undefined;
  }

  /**
   * Whether this node's applied state lags the leader's commit index by no more than normal
   * replication delay.
   */
  isUpToDate(nowMs: number): boolean {
    return isUpToDate(this.#state, nowMs);
  }

  /** Returns an independent copy that shares the `random` function. */
  fork(): Raft {
    const { options, membership, nowMs, hardState } = this.#state;
    // Use a stub for `random`, so that building the copy does not advance the original's generator.
    const withoutRandom = { ...options, random: () => 0 };
    const { configuration } = membership;
    const loaded = { hardState, start: undefined, entries: [], configuration };
    const copy = new Raft(withoutRandom, loaded, nowMs);
    copy.#state = forkState(this.#state);
    return copy;
  }
}

/**
 * Sends one round of heartbeats to confirm all waiting reads, then any new entries and commit
 * index.
 */
function sendQueued(state: RaftState, role: LeaderState): void {
  if (role.reads.roundDue) startRound(state, role);
  sendAppends(state, role);
  sendCommitNotices(state, role);
}

function dispatch(state: RaftState, message: Message): void {
  switch (message.type) {
    case 'pre-vote-request':
      return onPreVoteRequest(state, message);
    case 'pre-vote-response':
      return onPreVoteResponse(state, message);
    case 'vote-request':
      return onVoteRequest(state, message);
    case 'vote-response':
      return onVoteResponse(state, message);
    case 'append-request':
      return onAppendRequest(state, followLeader(state, message.from), message);
    case 'heartbeat':
      return onHeartbeat(state, followLeader(state, message.from), message);
    case 'snapshot-offer':
      return onSnapshotOffer(state, followLeader(state, message.from), message);
    case 'timeout-now':
      followLeader(state, message.from);
      return onTimeoutNow(state, message);
    case 'append-accepted':
    case 'append-rejected':
    case 'heartbeat-response':
      return dispatchToLeader(state, message);
    /* v8 ignore next */
    default:
      return assertNever(message);
  }
}

function dispatchToLeader(
  state: RaftState,
  message: AppendAccepted | AppendRejected | HeartbeatResponse,
): void {
  const { role } = state;
  if (role.type !== 'leader') return;
  // Ignore responses from removed members.
  const progress = role.progress.find((one) => one.id === message.from);
  if (progress === undefined) return;
  switch (message.type) {
    case 'append-accepted':
      return onAppendAccepted(state, role, progress, message);
    case 'append-rejected':
      return onAppendRejected(state, progress, message);
    case 'heartbeat-response':
      return onHeartbeatResponse(state, role, progress, message);
    /* v8 ignore next */
    default:
      return assertNever(message);
  }
}
