import { errorBody, type ErrorBody, type PeerReport } from '@raftd/protocol';
import { isLogFull, isQuorum, type NodeId } from '@raftd/raft';
import type { Ports } from '../ports.js';
import type { Replica } from '../replica/replica.js';
import type { Snapshots } from '../snapshots/snapshots.js';
import { limitCause } from './limit-cause.js';
import { PeerReports, REACHABLE_MS } from './peer-reports.js';
import { type Problem, Problems } from './problems.js';
import { ReplicationProgress } from './replication-progress.js';
import { RunningClock } from './running-clock.js';

/** Free space that a voter needs in addition to one snapshot and a full log. */
const SPARE_BYTES = 256 * 1024 * 1024;

/** Work has stalled after two election timeouts plus this time, which a redial may take. */
const REDIAL_MS = 1_000;

/** A write is slow after this share of the stall time. The leader must hear of it well in time. */
const SLOW_SHARE = 1 / 4;

/** A wait of this many stall times is no longer explained by an election or by one slow write. */
const LONG_STALLS = 3;

/** A longer time between two ticks is a pause of the process. */
const TICK_MAX_MS = 300;

/** What a node knows about the work that it and its peers cannot do. */
export interface Health {
  readonly problems: readonly Problem[];
  /** The members that a quorum cannot rely on, even if they answer heartbeats. */
  readonly impaired: readonly NodeId[];
  /**
   * The members that are short of space. While a quorum has room, only this node is listed, because
   * an alarm makes etcd's tools take a node for unhealthy.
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
  readonly progress: ReplicationProgress = new ReplicationProgress();
  readonly #self: NodeId;
  readonly #ports: Ports;
  readonly #replica: Replica;
  readonly #snapshots: Snapshots;
  readonly #stallMs: number;
  readonly #clock = new RunningClock();
  /** When each condition that now holds was first seen. A pending write is its own key. */
  #since = new Map<unknown, number>();
  #sinceBefore = new Map<unknown, number>();
  #nowMs = 0;
  #writingMs = 0;
  #slowAtMs = Number.NEGATIVE_INFINITY;
  #neededBytes = 0;
  #causes: readonly string[] = [];
  #blockedAt: { readonly term: number; readonly commitIndex: number } | undefined;
  #spaceRefusal: ErrorBody | undefined;
  #progressRefusal: ErrorBody | undefined;

  constructor(ports: Ports, replica: Replica, snapshots: Snapshots) {
    const { id, electionTimeoutMs } = replica.state.options;
    this.#self = id;
    this.#ports = ports;
    this.#replica = replica;
    this.#snapshots = snapshots;
    this.#stallMs = REDIAL_MS + 2 * electionTimeoutMs;
    this.reports = new PeerReports(id, ports);
    this.problems = new Problems(ports.log);
  }

  /** Whether this node leads, and its entries make no progress toward a quorum. */
  get isBlocked(): boolean {
    const { role, term, commitIndex } = this.#replica;
    const at = this.#blockedAt;
    return role === 'leader' && at?.term === term && at.commitIndex === commitIndex;
  }

  /** Set while the reachable voters with room are no quorum. */
  get spaceRefusal(): ErrorBody | undefined {
    return this.#spaceRefusal;
  }

  /** Set once this leader has been blocked for so long that callers should learn why. */
  get progressRefusal(): ErrorBody | undefined {
    return this.isBlocked ? this.#progressRefusal : undefined;
  }

  /** Whether the member has no room for another snapshot and a full log. */
  isShort(id: NodeId): boolean {
    return this.reports.freeBytesOf(id) < this.#neededBytes;
  }

  isStalled(id: NodeId): boolean {
    return Math.max(this.progress.waitingMs(id), this.#writingMsOf(id)) >= this.#stallMs;
  }

  /** Whether this node leads, and the peer has answered it within an election timeout. */
  answers(id: NodeId): boolean {
    return this.#silentMs(id) <= this.#replica.state.options.electionTimeoutMs;
  }

  /** Why this node cannot finish writes. */
  notReady(): string | undefined {
    if (this.#writingMs >= this.#stallMs) return this.#diskStalled(this.#self).message;
    return this.isBlocked ? this.#withCauses(NO_PROGRESS) : undefined;
  }

  /** Adds the members' problems to an error that they may have caused. */
  explain(error: ErrorBody): ErrorBody {
    return { ...error, message: this.#withCauses(error.message) };
  }

  summary(): Health {
    const alarming = this.#spaceRefusal === undefined ? [this.#self] : this.#members();
    return {
      problems: this.problems.list(),
      impaired: this.#members().filter((id) => this.isShort(id) || this.isStalled(id)),
      spaceAlarms: alarming.filter((id) => this.isShort(id)),
      pendingWriteMs: Math.round(this.#writingMs),
      uncommittedMs: Math.round(this.progress.uncommittedMs),
    };
  }

  onReport(from: NodeId, report: PeerReport): void {
    this.reports.onReport(from, report);
    if (report.health?.receivingFrom.includes(this.#self)) this.progress.moved(from);
  }

  /** Called with each error that a client is sent. */
  onRefusal(error: ErrorBody): void {
    const cause = limitCause(error);
    if (cause === undefined) return;
    const message = `a request was refused: ${error.message}`;
    this.problems.happened({ cause, member: this.#self, message });
  }

  /** Called on every tick. */
  observe(monotonicMs: number): void {
    this.#nowMs = this.#clock.advance(monotonicMs, TICK_MAX_MS);
    this.#sinceBefore = this.#since;
    this.#since = new Map();
    const members = this.#members();
    this.progress.observe(this.#replica.state, this.#nowMs);
    this.#measureDisk(members);
    const ofMembers = members.flatMap((id) => this.#problemsOf(id));
    this.#causes = ofMembers.map(({ message }) => message);
    const ofQuorum = [this.#checkSpace(), this.#checkProgress(), this.#checkLeader(monotonicMs)];
    this.problems.observe([...ofMembers, ...ofQuorum.filter((one) => !!one)], this.#nowMs);
  }

  #measureDisk(members: readonly NodeId[]): void {
    const writes = [this.#replica.pendingWrite, this.#snapshots.pendingWrite];
    const writingMs = Math.max(...writes.map((write) => (write ? this.#lastedMs(write) : 0)));
    this.#writingMs = writingMs;
    // All members have the same state, so they need the same space.
    this.#neededBytes = this.#ports.machine.sizeBytes + this.#snapshots.logCapBytes + SPARE_BYTES;
    if (writingMs >= SLOW_SHARE * this.#stallMs || isLogFull(this.#replica.state))
      this.#slowAtMs = this.#nowMs;
    // A slow disk must not look healthy between two writes.
    const isHealthy = this.#nowMs - this.#slowAtMs >= this.#stallMs && !this.isShort(this.#self);
    this.reports.observe(this.#nowMs, members, { writingMs, isHealthy });
  }

  #problemsOf(member: NodeId): Problem[] {
    const problems: Problem[] = [];
    if (this.isShort(member)) {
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
    const id = membership.voters.find((voter) => this.isShort(voter));
    const hasRoom = (voter: NodeId): boolean => this.#isReachable(voter) && !this.isShort(voter);
    this.#spaceRefusal = undefined;
    if (id === undefined || isQuorum(membership, membership.voters.filter(hasRoom)))
      return undefined;
    const message = this.#withCauses('writes are refused until a quorum has disk space');
    this.#spaceRefusal = errorBody('QUOTA_EXCEEDED', message, { id });
    // A follower may reach fewer voters than the leader does.
    if (this.#replica.role !== 'leader') return undefined;
    return { cause: 'no_space', member: this.#self, message };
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
    const isLong = isBlockedFor(LONG_STALLS * this.#stallMs);
    this.#progressRefusal = isLong ? errorBody('UNAVAILABLE', message) : undefined;
    return { cause: 'no_progress', member: this.#self, message };
  }

  #checkLeader(monotonicMs: number): Problem | undefined {
    if (this.#replica.isUpToDate(monotonicMs)) return undefined;
    const cause = this.#replica.leader === undefined ? 'no_leader' : 'catching_up';
    if (this.#lastedMs(cause) < LONG_STALLS * this.#stallMs) return undefined;
    const state = cause === 'no_leader' ? 'knows no leader' : 'is catching up';
    return { cause, member: this.#self, message: `${this.#self} ${state}` };
  }

  /** Records that a condition holds, and returns for how long it has held on every tick. */
  #lastedMs(condition: unknown): number {
    const sinceMs = this.#sinceBefore.get(condition) ?? this.#nowMs;
    this.#since.set(condition, sinceMs);
    return this.#nowMs - sinceMs;
  }

  #withCauses(message: string): string {
    return this.#causes.length === 0 ? message : `${message}: ${this.#causes.join('; ')}`;
  }

  #members(): readonly NodeId[] {
    return this.#replica.membership.configuration.members.map(({ id }) => id);
  }

  #writingMsOf(id: NodeId): number {
    return id === this.#self ? this.#writingMs : (this.reports.recent(id)?.health?.writingMs ?? 0);
  }

  #isReachable(id: NodeId): boolean {
    // A node that has just started has yet to hear its peers.
    if (id === this.#self || this.#nowMs <= REACHABLE_MS) return true;
    if (this.#replica.role !== 'leader') return this.reports.recent(id) !== undefined;
    return this.#silentMs(id) <= Math.max(REACHABLE_MS, this.#stallMs);
  }

  #silentMs(id: NodeId): number {
    const { role, nowMs } = this.#replica.state;
    const peer = role.type === 'leader' ? role.progress.find((one) => one.id === id) : undefined;
    return peer === undefined ? Number.POSITIVE_INFINITY : nowMs - peer.contactMs;
  }
}

const NO_PROGRESS = 'the leader cannot commit';
