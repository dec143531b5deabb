import { TurnBudget } from '@raftd/protocol';
import type { Snapshot } from '@raftd/raft';
import type { NodeHistory } from '../history/node-history.js';
import type { ServerLimits } from '../options.js';
import type { Clock, Logger, Ports, StateMachine, Storage, Timers } from '../ports.js';
import { freezeState } from './frozen-state.js';
import { LogPace } from './log-pace.js';
import type { SnapshotWriter, StateSnapshot } from './snapshot-ports.js';

/** The part of `Replica` that `SnapshotMaker` uses to measure and compact the log. */
export interface CompactedLog {
  /** Log bytes applied since the last snapshot. Only these can be compacted. */
  readonly appliedLogBytes: number;
  /** All log bytes since the last snapshot. */
  readonly logBytes: number;
  /** Whether the node is replaying its log after a start. */
  readonly isReplaying?: boolean;
  /** Metadata for a snapshot of the applied state, or undefined if nothing is applied. */
  snapshotPoint(): Snapshot | undefined;
  compact(snapshot: Snapshot): void;
  /** Sets the log size at which the leader rejects commands. */
  limitLog(bytes: number): void;
}

/** The leader rejects commands once the log reaches this multiple of the snapshot threshold. */
const LOG_CAP_FACTOR = 2;

/**
 * A leader that cannot write snapshots transfers leadership once its log reaches this multiple of
 * the snapshot threshold.
 */
const TRANSFER_FACTOR = 1.5;

/**
 * Below the normal threshold, a snapshot is taken only if the log is this many times the size of
 * the state, or if the node is not busy and the state is at most this many times the log.
 */
const EARLY_FACTOR = 8;

/** A node is not busy if, at its present pace, early snapshots would be at least this far apart. */
const CALM_MS = 600_000;

/** The delay before retrying a failed snapshot. */
const RETRY_MS = 10_000;

/**
 * After each part, a snapshot pauses for this multiple of the time that the part took. All nodes
 * begin at about the same entry, and renewals would be late if the nodes gave the snapshot all
 * their spare time.
 */
const PAUSE_FACTOR = 3;

/**
 * Once the log has grown by this fraction of the threshold during a snapshot, the snapshot speeds
 * up, so that it ends before the log has grown by as much again. One part per loop iteration is too
 * slow for that if each iteration also applies many entries.
 */
const GROWTH_WHILE_WRITING = 0.125;

/**
 * The most that one loop iteration encodes when a snapshot speeds up. The time limit matters for
 * small records, such as leases, which cost many times as much per byte as large values.
 */
const STEP_BYTES_MAX = 1024 * 1024;
const STEP_MS_MAX = 10;

interface PendingSnapshot {
  readonly snapshot: Snapshot;
  readonly state: StateSnapshot;
  readonly writer: SnapshotWriter;
  readonly sinceMs: number;
  /** The size of the applied log when the snapshot began. */
  readonly logBytes: number;
  writtenBytes: number;
  /** The pause that the parts so far require and that has not been taken yet (`PAUSE_FACTOR`). */
  pauseMs: number;
}

/**
 * Writes snapshots so that the log can be compacted (§5.1). It yields to the event loop between
 * parts, so requests are not blocked.
 */
export class SnapshotMaker {
  readonly #machine: StateMachine;
  readonly #storage: Storage;
  readonly #timers: Timers;
  readonly #clock: Clock;
  readonly #log: Logger;
  readonly #limits: ServerLimits;
  readonly #replica: CompactedLog;
  readonly #history: Pick<NodeHistory, 'flush'>;
  /** Called when a snapshot fails while the log is near its size limit. */
  readonly #onFailing: () => void;
  readonly #budget: TurnBudget;
  readonly #pace = new LogPace();
  #pending: PendingSnapshot | undefined;
  #retryAtMs = 0;
  /** Whether the latest snapshot is unreadable and must be replaced. */
  #isDamaged = false;

  constructor(
    ports: Pick<Ports, 'machine' | 'storage' | 'timers' | 'clock' | 'log'>,
    limits: ServerLimits,
    replica: CompactedLog,
    history: Pick<NodeHistory, 'flush'>,
    onFailing: () => void,
  ) {
    this.#onFailing = onFailing;
    this.#machine = ports.machine;
    this.#storage = ports.storage;
    this.#timers = ports.timers;
    this.#clock = ports.clock;
    this.#log = ports.log;
    this.#limits = limits;
    this.#replica = replica;
    this.#history = history;
    this.#budget = new TurnBudget(ports.clock, STEP_BYTES_MAX, STEP_MS_MAX);
  }

  /** The log size that triggers a snapshot. */
  get thresholdBytes(): number {
    const { snapshotLogBytesMin, snapshotLogBytesMax } = this.#limits;
    return Math.min(Math.max(this.#machine.sizeBytes, snapshotLogBytesMin), snapshotLogBytesMax);
  }

  /** The log size at which the leader rejects commands. */
  get logCapBytes(): number {
    return LOG_CAP_FACTOR * this.thresholdBytes;
  }

  /** Updates the log size limit and starts a snapshot if one is due. Called on every tick. */
  observe(nowMs: number): void {
    this.#replica.limitLog(this.logCapBytes);
    const { appliedLogBytes } = this.#replica;
    this.#pace.observe(nowMs, appliedLogBytes);
    if (this.#pending !== undefined || nowMs < this.#retryAtMs) return;
    // A snapshot would only delay the end of the replay, and with it the first write.
    if (this.#replica.isReplaying === true) return;
    const isWorth = appliedLogBytes >= this.thresholdBytes || this.#isCheap();
    if (isWorth || (this.#isDamaged && appliedLogBytes > 0)) this.#begin(nowMs);
  }

  /** Whether an early snapshot, which shortens the next restart, costs little. */
  #isCheap(): boolean {
    const { earlySnapshotLogBytes: least } = this.#limits;
    if (least === undefined) return false;
    const { sizeBytes } = this.#machine;
    if (this.#replica.appliedLogBytes >= Math.max(least, EARLY_FACTOR * sizeBytes)) return true;
    const dueBytes = Math.max(least, sizeBytes / EARLY_FACTOR);
    return this.#pace.workBytes >= dueBytes && this.#pace.bytesPerMs * CALM_MS <= dueBytes;
  }

  /** Schedules a new snapshot from the in-memory state to replace an unreadable one. */
  replaceDamaged(): void {
    this.#isDamaged = true;
  }

  /** Aborts the snapshot in progress, on shutdown or before a restore. */
  stop(): void {
    this.#pending?.writer.abort();
    this.#end();
  }

  #begin(sinceMs: number): void {
    const snapshot = this.#replica.snapshotPoint();
    if (snapshot === undefined) return;
    const writer = this.#storage.snapshots.create(snapshot);
    const state = freezeState(this.#machine, snapshot);
    const logBytes = this.#replica.appliedLogBytes;
    this.#pending = { snapshot, state, writer, sinceMs, logBytes, writtenBytes: 0, pauseMs: 0 };
    this.#writeNext(this.#pending);
  }

  #writeNext(pending: PendingSnapshot): void {
    if (this.#pending !== pending) return;
    this.#budget.beginTurn();
    const startedAtMs = this.#clock.monotonicMs();
    const part = this.#nextPart(pending);
    pending.pauseMs += PAUSE_FACTOR * (this.#clock.monotonicMs() - startedAtMs);
    if (part === undefined) {
      // Make the history durable first, because it cannot be rebuilt from a compacted log.
      this.#history.flush(() => {
        if (this.#pending !== pending) return;
        pending.writer.finish((error) => this.#onFinished(pending, error));
      });
      return;
    }
    const done = (error: Error | undefined): void => {
      if (error !== undefined) this.#onFailed(pending, error);
      else this.#continueLater(pending);
    };
    pending.writer.writeAll([part, ...this.#overdueParts(pending)], done);
  }

  #continueLater(pending: PendingSnapshot): void {
    const next = (): void => this.#writeNext(pending);
    if (this.#isOverdue(pending)) pending.pauseMs = 0;
    const pauseMs = Math.floor(pending.pauseMs);
    pending.pauseMs -= pauseMs;
    if (pauseMs === 0) this.#timers.defer(next);
    else this.#timers.after(Math.min(pauseMs, PAUSE_FACTOR * STEP_MS_MAX), next);
  }

  /** Whether the snapshot must speed up because the log has grown (`GROWTH_WHILE_WRITING`). */
  #isOverdue({ logBytes, writtenBytes }: PendingSnapshot): boolean {
    const grown = this.#replica.appliedLogBytes - logBytes;
    const dueShare = grown / (GROWTH_WHILE_WRITING * this.thresholdBytes) - 1;
    return writtenBytes < dueShare * this.#machine.sizeBytes;
  }

  /** Yields further parts while `#isOverdue` holds and this loop iteration's budget lasts. */
  *#overdueParts(pending: PendingSnapshot): Generator<Uint8Array, void> {
    while (this.#isOverdue(pending) && !this.#budget.isSpent) {
      const part = this.#nextPart(pending);
      if (part === undefined) return;
      yield part;
    }
  }

  #nextPart(pending: PendingSnapshot): Uint8Array | undefined {
    this.#budget.beginStep();
    const part = pending.state.next();
    const bytes = part?.length ?? 0;
    this.#budget.endStep(bytes);
    pending.writtenBytes += bytes;
    return part;
  }

  #onFinished(pending: PendingSnapshot, error: Error | undefined): void {
    if (this.#pending !== pending) return;
    if (error !== undefined) {
      this.#onFailed(pending, error);
      return;
    }
    this.#end();
    this.#isDamaged = false;
    const { snapshot, writer } = pending;
    this.#log.info(
      { event: 'snapshot_saved', index: snapshot.index, parts: writer.parts },
      'saved a snapshot',
    );
    this.#replica.compact(snapshot);
  }

  /**
   * Schedules a retry of a failed snapshot. A leader whose log is near its size limit also
   * transfers leadership, because it cannot compact the log and would soon reject all writes.
   */
  #onFailed(pending: PendingSnapshot, error: Error): void {
    if (this.#pending !== pending) return;
    this.#end();
    this.#retryAtMs = pending.sinceMs + RETRY_MS;
    this.#log.error(
      { event: 'snapshot_save_failed', error: error.message },
      'failed to save a snapshot',
    );
    const isUrgent = this.#replica.logBytes >= TRANSFER_FACTOR * this.thresholdBytes;
    if (isUrgent) this.#onFailing();
  }

  #end(): void {
    this.#pending?.state.release();
    this.#pending = undefined;
  }
}
