import { errorBody, type ErrorBody, type PeerReport } from '@raftd/protocol';
import { isLogFull, isQuorum, lastIndex, type NodeId } from '@raftd/raft';
import type { Ports } from '../ports.js';
import type { Replica } from '../replica/replica.js';
import type { Snapshots } from '../snapshots/snapshots.js';
import { limitCause } from './limit-cause.js';
import { OwnDisk } from './own-disk.js';
import { PeerReports, REACHABLE_MS } from './peer-reports.js';
import { type Problem, Problems } from './problems.js';
import { ReplicationProgress } from './replication-progress.js';
import { RunningClock } from './running-clock.js';
import { WriteTime } from './write-time.js';

/** Free space beyond a snapshot and a full log. It leaves time to act before the disk fills. */
const SPARE_BYTES = 256 * 1024 * 1024;

/**
 * The *stall time* is how long work may wait before it counts as stalled. It is at least
 * `REDIAL_MS` plus this many election timeouts, which is the longest that an election timer runs.
 */
const STALL_ELECTIONS = 2;
const REDIAL_MS = 1_000;

/**
 * A write counts as slow after this share of the stall time, so that the leader learns of it early.
 */
const SLOW_SHARE = 1 / 4;

/** A wait of this many stall times is no longer explained by an election or by one slow write. */
const LONG_STALLS = 3;

/** How many writes storing an entry can take: the one in flight, and then its own. */
const WRITES_PER_ENTRY = 2;

/** On slow disks, the stall time is this many usual writes. Storing a vote takes as long as two. */
const STALL_WRITES = 3;

/**
 * A leader that stepped down because its entries reached no quorum counts as unhealthy for this
 * long, so that the next leader does not hand leadership back at once. Two such periods outlast the
 * 10 s for which a client retries a write. The period doubles with each such step-down, and is
 * reset once a term has lasted long enough. It doubles at most twice (`SUSPECT_MAX_MS`), because a
 * longer period also delays the recovery.
 */
const SUSPECT_MS = 5_500;
const SUSPECT_MAX_MS = 4 * SUSPECT_MS;

/**
 * How much slower than the quorum the target of a transfer may write. A transfer takes four writes,
 * and a failover seven.
 */
const TARGET_SLOWER_BY = 1.5;

/**
 * The state counts as having shrunk if it falls below this share of its size at the last quota
 * refusal. The share is below 1, because sessions change the size a little.
 */
const SHRUNK_SHARE = 0.99;

/** A node ticks at least four times a second, so a longer gap is a pause of the process. */
const TICK_MAX_MS = 300;

/** A node's view of the problems that keep it and its peers from working. */
export interface Health {
  readonly problems: readonly Problem[];
  /** The members that a quorum cannot rely on, even if they answer heartbeats. */
  readonly impaired: readonly NodeId[];
  /**
   * The members that are short of space. While a quorum has room, only this node is listed, because
   * an alarm makes etcd's tools take a node for unhealthy. This node is also listed while it has
   * the problem `quota_full`, unless the state has shrunk since the last refusal.
   */
  readonly spaceAlarms: readonly NodeId[];
  /** The age of this node's pending disk write, or 0. */
  readonly pendingWriteMs: number;
  /** On the leader, the age of the oldest uncommitted entry. Otherwise 0. */
  readonly uncommittedMs: number;
}

/** Finds the members that are short of space or make no progress, and whether a quorum is left. */
export class NodeHealth {
  readonly reports: PeerReports;
  readonly problems: Problems;
  readonly progress: ReplicationProgress;
  readonly #disk: OwnDisk;
  readonly #self: NodeId;
  readonly #ports: Ports;
  readonly #replica: Replica;
  readonly #snapshots: Snapshots;
  /** The stall time of a cluster with fast disks. */
  readonly #stallMinMs: number;
  /** The usual write time of the slowest voter that this leader's commits depend on. */
  #quorumWriteMs = 0;
  /** While this node's disk is stalled, the last committed entry that it had stored by then. */
  #commitAtStall: number | undefined;
  readonly #clock = new RunningClock();
  /** When each current condition was first seen. The key of a pending write is the write itself. */
  #conditionsSinceMs = new Map<unknown, number>();
  #previousConditionsSinceMs = new Map<unknown, number>();
  /** By peer, when it was last found to be down, on Raft's clock. */
  readonly #downAtMs = new Map<NodeId, number>();
  /** The time of the last tick on `#clock`, which leaves out pauses of the process. */
  #nowMs = 0;
  /** How long this node's pending write has taken so far. */
  #writingMs = 0;
  /** When this node's disk was last slow, or its log was last full. */
  #slowAtMs = Number.NEGATIVE_INFINITY;
  /** How long this node will count as unhealthy after its next `onLinksStalled`. */
  #suspectMs = SUSPECT_MS;
  /** Until this time, this node reports itself as unhealthy because of `onLinksStalled`. */
  #suspectUntilMs = 0;
  /** The free disk space that each member needs. */
  #neededBytes = 0;
  #hasCaughtUp = false;
  /** The state's memory use when a request was last refused because of the quota. */
  #usedAtRefusalBytes = 0;
  /** The messages of the members' current problems, which explain a refusal. */
  #causes: readonly string[] = [];
  /** The term and commit index at which commits were found to be stalled. */
  #blockedAt: { readonly term: number; readonly commitIndex: number } | undefined;
  #spaceRefusal: ErrorBody | undefined;
  #progressRefusal: ErrorBody | undefined;

  constructor(ports: Ports, replica: Replica, snapshots: Snapshots) {
    const { id, electionTimeoutMs } = replica.state.options;
    this.#self = id;
    this.#ports = ports;
    this.#replica = replica;
    this.#snapshots = snapshots;
    this.#stallMinMs = REDIAL_MS + STALL_ELECTIONS * electionTimeoutMs;
    this.progress = new ReplicationProgress(
      () => new WriteTime(this.#stallMinMs, this.#disk.time.usualMs),
    );
    this.#disk = new OwnDisk(this.#stallMinMs);
    this.reports = new PeerReports(id, ports);
    this.problems = new Problems(ports.log);
  }

  /** How long a write usually takes on this node or, if that is longer, on a leader's quorum. */
  get writeMs(): number {
    return Math.max(this.#disk.time.usualMs, this.#quorumWriteMs);
  }

  /** How long this node's disk may be behind an equally fast one. */
  get diskLagMaxMs(): number {
    return Math.max(this.#stallMinMs, WRITES_PER_ENTRY * this.#disk.time.usualMs);
  }

  /** Whether the pending log write has taken an election timeout, and much longer than usual. */
  get isWriteOverdue(): boolean {
    const { pendingWrite, state } = this.#replica;
    const usualMs = WRITES_PER_ENTRY * this.#disk.time.usualMs;
    return this.#disk.ageOf(pendingWrite) >= Math.max(state.options.electionTimeoutMs, usualMs);
  }

  get #stallMs(): number {
    const forDisksMs = Math.min(STALL_WRITES * this.writeMs, this.#longStallMs);
    return Math.max(this.#stallMinMs, forDisksMs);
  }

  get #longStallMs(): number {
    return LONG_STALLS * this.#stallMinMs;
  }

  /** Whether this node leads, and its entries make no progress toward a quorum. */
  get isBlocked(): boolean {
    const { role, term, commitIndex } = this.#replica;
    const at = this.#blockedAt;
    return role === 'leader' && at?.term === term && at.commitIndex === commitIndex;
  }

  /** The error for writes while the reachable voters with free space do not form a quorum. */
  get spaceRefusal(): ErrorBody | undefined {
    return this.#spaceRefusal;
  }

  /** The error for writes once this leader has been unable to commit for a long time. */
  get progressRefusal(): ErrorBody | undefined {
    return this.isBlocked ? this.#progressRefusal : undefined;
  }

  /** Whether the member has no room for another snapshot and a full log. */
  isShortOfSpace(id: NodeId): boolean {
    return this.reports.freeBytesOf(id) < this.#neededBytes;
  }

  /** Whether the member's pending write, or its wait for entries, has reached the stall time. */
  isStalled(id: NodeId): boolean {
    return Math.max(this.progress.waitingMs(id), this.#writingMsOf(id)) >= this.#stallMs;
  }

  /** Whether a transfer to the voter would stop writes for longer than a failover. */
  isSlow(id: NodeId): boolean {
    const timeOf = (one: NodeId): number => this.progress.longestMs(one);
    const { electionTimeoutMs } = this.#replica.state.options;
    const limitMs = electionTimeoutMs + TARGET_SLOWER_BY * this.#quorumTimeOf(timeOf);
    // Also require the voter's own report, because the measured times may be outdated, or due to an
    // outage or a long link.
    return timeOf(id) > limitMs && this.reports.isHealthy(id) === false;
  }

  /** Whether a recent report from the peer is known. */
  hasReported(id: NodeId): boolean {
    return this.reports.recent(id) !== undefined;
  }

  /** Whether the member is short of space although this node is not. */
  hasLessRoom(id: NodeId): boolean {
    return this.isShortOfSpace(id) && !this.isShortOfSpace(this.#self);
  }

  /** The healthy voters that are in contact with a healthy quorum which excludes this node. */
  successors(): readonly NodeId[] {
    const { membership } = this.#replica;
    const { reports } = this;
    const counts = (id: NodeId): boolean => id !== this.#self && reports.isHealthy(id) !== false;
    return membership.voters.filter((id) => {
      const healthy = reports.recent(id)?.health.healthy.filter(counts) ?? [];
      return healthy.includes(id) && isQuorum(membership, healthy);
    });
  }

  /** Whether this node leads, and the peer has answered recently and has not gone down since. */
  answers(id: NodeId): boolean {
    const { nowMs, options } = this.#replica.state;
    const sinceDownMs = nowMs - (this.#downAtMs.get(id) ?? Number.NEGATIVE_INFINITY);
    return this.#silentMs(id) <= options.electionTimeoutMs && this.#silentMs(id) < sinceDownMs;
  }

  /**
   * Why this node cannot finish writes. Undefined if it can. Also undefined if the other nodes
   * cannot finish writes either, because this node is then still needed for reads.
   */
  notReady(): string | undefined {
    const isDiskStalled = this.#commitAtStall !== undefined;
    if (!(isDiskStalled || this.isBlocked) || !this.#othersWork()) return undefined;
    return isDiskStalled ? this.#diskStalled(this.#self).message : this.#withCauses(NO_PROGRESS);
  }

  /**
   * Whether this node is up to date, or is a follower that waits only for its disk while the other
   * voters do no better.
   */
  keepsUp(monotonicMs: number): boolean {
    const replica = this.#replica;
    if (replica.isUpToDate(monotonicMs)) return true;
    const { role, options, persistence } = replica.state;
    const leader = role.type === 'follower' ? role.leader : undefined;
    // A node that has not caught up since it started may be far behind.
    if (leader === undefined || !this.#hasCaughtUp || replica.isRestoring) return false;
    return (
      monotonicMs - leader.contactMs < options.electionTimeoutMs &&
      leader.commitBound <= leader.matchedIndex &&
      replica.appliedIndex === persistence.durableIndex &&
      !this.#othersWork()
    );
  }

  /**
   * Whether the other voters can commit without this node. Nodes with slow disks never report that
   * they are healthy, so their commits count as evidence too.
   */
  #othersWork(): boolean {
    const { commitIndex, membership } = this.#replica;
    const hasMissedCommit = commitIndex > (this.#commitAtStall ?? commitIndex);
    const writing = membership.voters.filter((id) => !this.isStalled(id));
    return (hasMissedCommit && isQuorum(membership, writing)) || this.successors().length > 0;
  }

  /** Adds the members' problems to an error that they may have caused. */
  explain(error: ErrorBody): ErrorBody {
    return { ...error, message: this.#withCauses(error.message) };
  }

  /** Returns the current problems and the measurements that monitoring shows. */
  summary(): Health {
    const alarming = this.#spaceRefusal === undefined ? [this.#self] : this.#members();
    const problems = this.problems.list();
    const isAtQuota =
      problems.some(({ cause }) => cause === 'quota_full') &&
      this.#ports.machine.memoryUse().total >= SHRUNK_SHARE * this.#usedAtRefusalBytes;
    return {
      problems,
      impaired: this.#members().filter((id) => this.isShortOfSpace(id) || this.isStalled(id)),
      spaceAlarms: alarming.filter(
        (id) => this.isShortOfSpace(id) || (isAtQuota && id === this.#self),
      ),
      pendingWriteMs: Math.round(this.#writingMs),
      uncommittedMs: Math.round(this.progress.uncommittedMs),
    };
  }

  onReport(from: NodeId, report: PeerReport): void {
    this.reports.onReport(from, report);
    if (report.health.receivingFrom.includes(this.#self)) this.progress.noteProgress(from);
  }

  onPeerDown(id: NodeId): void {
    this.#downAtMs.set(id, this.#replica.state.nowMs);
  }

  /** Records that `bytes` of an unfinished frame have arrived from a peer. */
  onReceiving(from: NodeId, bytes: number): void {
    const { term, state } = this.#replica;
    this.reports.onReceiving(from, bytes, `${term} ${lastIndex(state.log)}`);
  }

  /** Called when this leader steps down because its entries do not reach a quorum. */
  onLinksStalled(): void {
    this.#suspectUntilMs = this.#nowMs + this.#suspectMs;
    this.#suspectMs = Math.min(2 * this.#suspectMs, SUSPECT_MAX_MS);
    const message = `${this.#self} stepped down, because its entries did not reach a quorum`;
    this.problems.recordEvent({ cause: 'link_stalled', member: this.#self, message });
  }

  /** Called with each error that a client is sent. */
  onRefusal(error: ErrorBody): void {
    const cause = limitCause(error);
    if (cause === undefined) return;
    if (cause === 'quota_full') this.#usedAtRefusalBytes = this.#ports.machine.memoryUse().total;
    const message = `a request was refused: ${error.message}`;
    this.problems.recordEvent({ cause, member: this.#self, message });
  }

  /** Updates the measurements and the list of problems. Called on every tick. */
  observe(monotonicMs: number): void {
    this.#nowMs = this.#clock.advance(monotonicMs, TICK_MAX_MS);
    this.#previousConditionsSinceMs = this.#conditionsSinceMs;
    this.#conditionsSinceMs = new Map();
    this.progress.observe(this.#replica.state, this.#nowMs);
    this.#hasCaughtUp ||= this.#replica.isUpToDate(monotonicMs);
    this.#quorumWriteMs = this.#quorumTimeOf((id) => this.progress.writeMs(id));
    const isSettled = this.#lastedMs(this.#replica.term) > SUSPECT_MAX_MS + this.#longStallMs;
    if (isSettled) this.#suspectMs = SUSPECT_MS;
    this.#measureDisk();
    const ofMembers = this.#members().flatMap((id) => this.#problemsOf(id));
    this.#causes = ofMembers.map(({ message }) => message);
    const ofQuorum = [this.#checkSpace(), this.#checkProgress(), this.#checkLeader(monotonicMs)];
    this.problems.observe([...ofMembers, ...ofQuorum.filter((one) => !!one)], this.#nowMs);
  }

  /** The time of the slowest voter that this leader's commits depend on. */
  #quorumTimeOf(timeOf: (id: NodeId) => number): number {
    const { voters } = this.#replica.membership;
    const active = voters.filter((id) => id === this.#self || this.answers(id));
    const times = active.map(timeOf).sort((one, other) => one - other);
    return times[Math.floor(voters.length / 2)] ?? 0;
  }

  #measureDisk(): void {
    const { pendingWrite, state, commitIndex, membership } = this.#replica;
    const ofSnapshot = this.#snapshots.pendingWrite;
    this.#disk.observe(pendingWrite, state, this.#nowMs);
    const snapshotMs = ofSnapshot ? this.#lastedMs(ofSnapshot) : 0;
    const writingMs = Math.max(this.#disk.ageOf(pendingWrite), snapshotMs);
    this.#writingMs = writingMs;
    const storedIndex = Math.min(commitIndex, state.persistence.durableIndex);
    this.#commitAtStall =
      writingMs < this.#stallMs ? undefined : (this.#commitAtStall ?? storedIndex);
    // All members have the same state, so they need the same space.
    this.#neededBytes = this.#ports.machine.sizeBytes + this.#snapshots.logCapBytes + SPARE_BYTES;
    if (writingMs >= SLOW_SHARE * this.#stallMinMs || isLogFull(state))
      this.#slowAtMs = this.#nowMs;
    // A slow disk must not look healthy between two writes.
    const isPrompt = this.#nowMs - this.#slowAtMs >= this.#stallMinMs;
    const isHealthy =
      isPrompt && !this.isShortOfSpace(this.#self) && this.#nowMs >= this.#suspectUntilMs;
    this.reports.observe(this.#nowMs, membership, { writingMs, isHealthy });
  }

  #problemsOf(member: NodeId): Problem[] {
    const problems: Problem[] = [];
    if (this.isShortOfSpace(member)) {
      const free = Math.floor(this.reports.freeBytesOf(member) / 2 ** 20);
      const needed = Math.ceil(this.#neededBytes / 2 ** 20);
      const state = `${this.#isReachable(member) ? 'is' : 'was'} ${free > 0 ? 'nearly ' : ''}full`;
      const message = `the disk of ${member} ${state} (${free} MiB free, ${needed} MiB needed)`;
      problems.push({ cause: 'disk_low', member, message });
    }
    if (this.#writingMsOf(member) >= this.#stallMs) problems.push(this.#diskStalled(member));
    const isFull = member === this.#self && isLogFull(this.#replica.state);
    if (isFull && this.#lastedMs('full') >= this.#stallMs) {
      const message = `the log of ${member} is full until it has written a snapshot`;
      problems.push({ cause: 'log_full', member, message });
    }
    const couldStore = this.answers(member) && this.reports.isHealthy(member) === true;
    const ableMs = couldStore ? this.#lastedMs(`able ${member}`) : 0;
    if (Math.min(ableMs, this.progress.waitingMs(member)) >= this.#stallMs) {
      const message = `heartbeats from ${this.#self} reach ${member}, but entries do not`;
      problems.push({ cause: 'link_stalled', member, message });
    }
    return problems;
  }

  #diskStalled(member: NodeId): Problem {
    const seconds = Math.floor(this.#writingMsOf(member) / 1_000);
    const message = `a disk write on ${member} has not finished for ${seconds} s`;
    return { cause: 'disk_stalled', member, message };
  }

  #checkSpace(): Problem | undefined {
    const { membership } = this.#replica;
    const id = membership.voters.find((voter) => this.isShortOfSpace(voter));
    const hasRoom = (voter: NodeId): boolean =>
      this.#isReachable(voter) && !this.isShortOfSpace(voter);
    this.#spaceRefusal = undefined;
    if (id === undefined || isQuorum(membership, membership.voters.filter(hasRoom)))
      return undefined;
    const message = this.#withCauses('writes are refused until a quorum has disk space');
    this.#spaceRefusal = errorBody('QUOTA_EXCEEDED', message, { id });
    // A follower may reach fewer voters than the leader does.
    if (this.#replica.role !== 'leader') return undefined;
    return { cause: 'no_space', member: id, message };
  }

  #checkProgress(): Problem | undefined {
    const { membership, term, commitIndex } = this.#replica;
    const isBlockedFor = (limitMs: number): boolean => {
      const moves = (id: NodeId): boolean => this.progress.waitingMs(id) < limitMs;
      if (this.progress.uncommittedMs < limitMs) return false;
      return !isQuorum(membership, membership.voters.filter(moves));
    };
    this.#blockedAt = isBlockedFor(this.#stallMs) ? { term, commitIndex } : undefined;
    if (this.#blockedAt === undefined) return undefined;
    const message = this.#withCauses(NO_PROGRESS);
    const isLong = isBlockedFor(this.#longStallMs);
    this.#progressRefusal = isLong ? errorBody('UNAVAILABLE', message) : undefined;
    return { cause: 'no_progress', member: this.#self, message };
  }

  #checkLeader(monotonicMs: number): Problem | undefined {
    if (this.keepsUp(monotonicMs)) return undefined;
    const cause = this.#replica.leader === undefined ? 'no_leader' : 'catching_up';
    if (this.#lastedMs(cause) < this.#longStallMs) return undefined;
    const state = cause === 'no_leader' ? 'knows no leader' : 'is catching up';
    return { cause, member: this.#self, message: `${this.#self} ${state}` };
  }

  /** Records that a condition holds, and returns for how long it has held without interruption. */
  #lastedMs(condition: unknown): number {
    const sinceMs = this.#previousConditionsSinceMs.get(condition) ?? this.#nowMs;
    this.#conditionsSinceMs.set(condition, sinceMs);
    return this.#nowMs - sinceMs;
  }

  #withCauses(message: string): string {
    return this.#causes.length === 0 ? message : `${message}: ${this.#causes.join('; ')}`;
  }

  #members(): readonly NodeId[] {
    return this.#replica.membership.configuration.members.map(({ id }) => id);
  }

  #writingMsOf(id: NodeId): number {
    return id === this.#self ? this.#writingMs : (this.reports.recent(id)?.health.writingMs ?? 0);
  }

  #isReachable(id: NodeId): boolean {
    // A node that has just started has yet to hear its peers.
    if (id === this.#self || this.#nowMs <= REACHABLE_MS) return true;
    if (this.#replica.role !== 'leader') return this.hasReported(id);
    return this.#silentMs(id) <= Math.max(REACHABLE_MS, this.#stallMs);
  }

  /** How long this leader has not heard from the peer. Infinity if this node does not lead. */
  #silentMs(id: NodeId): number {
    const { role, nowMs } = this.#replica.state;
    const peer = role.type === 'leader' ? role.progress.find((one) => one.id === id) : undefined;
    return peer === undefined ? Number.POSITIVE_INFINITY : nowMs - peer.contactMs;
  }
}

const NO_PROGRESS = 'the leader cannot commit';
