import {
  type ClusterIdentity,
  type Entry,
  type HardState,
  type LogIndex,
  type LogLoad,
  type LogStart,
  type LogWrite,
  NO_INDEX,
  type NodeId,
} from '@raftd/raft';
import type { DiskProbe } from '../../../kernel/cluster-probe.js';
import { type DiskWrite, type DriverFault, SimulatedDisk } from '../../../kernel/disk.js';
import type { ScheduledEvent, EventQueue } from '../../../kernel/event-queue.js';
import type { RandomStream } from '../../../kernel/random.js';
import type { FaultKind, PersistedPart } from '../plan.js';
import { HistoryDirectory } from './history-files.js';
import { incarnationOf } from './identity.js';
import { type FileOperation, SnapshotDirectory } from './snapshot-files.js';

interface StormDiskOptions {
  readonly id: NodeId;
  readonly eventQueue: EventQueue;
  /** Determines how long each write takes, and whether a failed write reaches the disk. */
  readonly draws: RandomStream;
  /** Like `draws`, for snapshot files. */
  readonly fileDraws: RandomStream;
  readonly writeMs: readonly [low: number, high: number];
  readonly faults: ReadonlySet<DriverFault>;
  /** Called when a fault takes effect. */
  readonly onFault: (kind: FaultKind) => void;
}

interface PendingWrite {
  readonly content: DiskWrite;
  readonly done: (error: DiskFault | undefined) => void;
  readonly completion: ScheduledEvent;
}

/** The duration of a file operation that does not wait for the disk. */
const CACHED_MS: readonly [low: number, high: number] = [0.02, 0.3];

/** Free space values above and below what a node requires. */
const EMPTY_BYTES = 1e12;
const LOW_SPACE_BYTES = 1e6;

/** The effect of a crash on the write in flight. */
interface DiskLoss {
  readonly lostWrites: number;
  /** The write that reached the disk without being acknowledged. */
  readonly landed: DiskWrite | undefined;
}

/** The percentage of failed writes that still reach the disk. */
const FAILED_YET_LANDED_PERCENT = 50;

/** The percentage of log reads that fail while the next write is set to fail. */
const FAILED_READ_PERCENT = 50;

/**
 * The percentage of crashes that corrupt a history file, and the percentage of unsynced changes
 * that a crash undoes.
 */
const HISTORY_DAMAGED_PERCENT = 20;
const HISTORY_UNDONE_PERCENT = 30;

/**
 * A host's disk. One write is in flight at a time and is durable on completion. The disk can be
 * slow, full, failing, corrupted or wiped.
 */
export class StormDisk implements DiskProbe {
  /** The snapshot files. */
  readonly directory: SnapshotDirectory = new SnapshotDirectory();
  readonly history: HistoryDirectory = new HistoryDirectory();
  readonly #options: StormDiskOptions;
  #content: SimulatedDisk;
  /** The acknowledged contents before the disk was damaged or wiped, kept for the checkers. */
  #formerContent: SimulatedDisk | undefined;
  /** The number of disks that this host has had. Each wipe adds one. */
  #generation = 1;
  /** The number of the last batch in the log. */
  #sealedBatch = 0;
  /** The number of the last acknowledged batch. A log that ends before it has lost data. */
  #markedBatch = 0;
  /** The batch that a crash left partly written. */
  #torn: DiskWrite | undefined;
  /** The index of the first entry of the last batch. */
  #lastBatchFrom: LogIndex = NO_INDEX;
  #damagedIndex: number | undefined;
  #pending: PendingWrite | undefined;
  readonly #fileOperations = new Set<ScheduledEvent>();
  /** While the disk hangs, the functions that start its waiting operations. */
  #waitingWhileHung: Set<() => void> | undefined;
  /** The stall that is added to each synced write and log read. */
  #extraMs = 0;
  #stalledUntilMs = 0;
  #isFull = false;
  #isLowOnSpace = false;
  #failsNext = false;

  constructor(options: StormDiskOptions) {
    this.#options = options;
    this.#content = this.#empty();
  }

  // ---- state that the checkers read ----

  get hardState(): HardState {
    return (this.#formerContent ?? this.#content).hardState;
  }

  get start(): LogStart | undefined {
    return (this.#formerContent ?? this.#content).start;
  }

  get lastIndex(): number {
    return (this.#formerContent ?? this.#content).lastIndex;
  }

  entryAt(index: LogIndex): Entry | undefined {
    return (this.#formerContent ?? this.#content).entryAt(index);
  }

  /** The log start that the next process will load. */
  get logStart(): LogStart | undefined {
    return this.#content.start;
  }

  /** The incarnation of this disk. */
  get incarnation(): string {
    return incarnationOf(this.#options.id, this.#generation);
  }

  get hasIdentity(): boolean {
    return this.#content.durable.identity !== undefined;
  }

  get isFull(): boolean {
    return this.#isFull;
  }

  /** The free space that is reported to the process. */
  get freeBytes(): number {
    if (this.#isFull) return 0;
    return this.#isLowOnSpace ? LOW_SPACE_BYTES : EMPTY_BYTES;
  }

  /** Whether the log ends with a partly written batch. */
  get hasTornTail(): boolean {
    return this.#torn !== undefined;
  }

  /**
   * Whether a record is corrupt or the end of the log is lost, so that the next start must fail.
   */
  get isDamaged(): boolean {
    return this.#damagedIndex !== undefined || this.#sealedBatch < this.#markedBatch;
  }

  // ---- operations of the process ----

  /** Opens the data directory and recovers it as the real storage does, dropping a torn batch. */
  open(): Recovered {
    const { hardState, entries, identity } = this.#content.durable;
    const recovered = recover({
      incarnation: this.incarnation,
      cluster: identity,
      hardState,
      entries: entries.slice(),
      sealedBatch: this.#sealedBatch,
      markedBatch: this.#markedBatch,
      torn: this.#torn,
      damagedIndex: this.#damagedIndex,
    });
    if (recovered.type !== 'opened') return recovered;
    this.directory.open(this.logStart?.snapshot);
    this.#storeRecovered(recovered.content);
    return recovered;
  }

  /** Writes one synced batch. Calls `done` once, asynchronously, unless the node crashes first. */
  write(content: DiskWrite, done: (error: DiskFault | undefined) => void): void {
    if (this.#pending !== undefined) throw new Error('one write in flight at a time');
    const { draws, writeMs } = this.#options;
    const tookMs = draws.between(writeMs[0], writeMs[1]) + this.#stallMs();
    if (this.#extraMs > 0 || this.#waitingWhileHung !== undefined)
      this.#options.onFault('disk-stall');
    const completion = this.#scheduleCompletion(tookMs, true, () => {
      this.#complete();
    });
    this.#pending = { content, done, completion };
  }

  /**
   * Runs a file operation, possibly concurrently with others. Calls `done` once, asynchronously,
   * unless the node crashes first.
   */
  runFile({ synced, commit }: FileOperation, done: (error: DiskFault | undefined) => void): void {
    const { fileDraws, writeMs } = this.#options;
    const [low, high] = synced ? writeMs : CACHED_MS;
    const tookMs = fileDraws.between(low, high) + (synced ? this.#stallMs() : 0);
    const completion = this.#scheduleCompletion(tookMs, synced, () => {
      this.#fileOperations.delete(completion);
      const fault = this.#isFull ? this.#takeFault() : undefined;
      if (fault === undefined) commit();
      done(fault);
    });
    this.#fileOperations.add(completion);
  }

  /** Reads log entries as they are now. It fails if the log is damaged or the disk is failing. */
  read(
    { after, through }: LogLoad,
    done: (error: DiskFault | undefined, entries: readonly Entry[]) => void,
  ): void {
    const { fileDraws } = this.#options;
    const entries: Entry[] = [];
    for (let index = after + 1; index <= through; index += 1) {
      const entry = this.#content.entryAt(index as LogIndex);
      if (entry !== undefined) entries.push(entry);
    }
    const fails = this.isDamaged || (this.#failsNext && fileDraws.percent(FAILED_READ_PERCENT));
    const tookMs = fileDraws.between(CACHED_MS[0], this.#options.writeMs[1]) + this.#stallMs();
    const completion = this.#scheduleCompletion(tookMs, true, () => {
      this.#fileOperations.delete(completion);
      done(fails ? new DiskFault('DISK_FAILED') : undefined, entries);
    });
    this.#fileOperations.add(completion);
  }

  /** Schedules the end of an operation. On a hung disk, `tookMs` counts from the repair. */
  #scheduleCompletion(tookMs: number, canHang: boolean, end: () => void): ScheduledEvent {
    const { eventQueue } = this.#options;
    const hung = canHang ? this.#waitingWhileHung : undefined;
    if (hung === undefined) return eventQueue.at(eventQueue.nowMs + tookMs, end);
    let completion: ScheduledEvent | undefined;
    const start = (): void => {
      completion = this.#scheduleCompletion(tookMs, false, end);
    };
    hung.add(start);
    return {
      cancel: () => {
        hung.delete(start);
        completion?.cancel();
      },
    };
  }

  // ---- faults ----

  /** Simulates a crash. The write in flight is never acknowledged. */
  powerFail(landed: PersistedPart): DiskLoss {
    const pending = this.#pending;
    this.#pending = undefined;
    pending?.completion.cancel();
    for (const completion of this.#fileOperations) completion.cancel();
    this.#fileOperations.clear();
    this.#stalledUntilMs = 0;
    this.directory.powerFail(this.#options.fileDraws.next());
    const { fileDraws } = this.#options;
    this.history.powerFail(() => fileDraws.percent(HISTORY_UNDONE_PERCENT));
    if (fileDraws.percent(HISTORY_DAMAGED_PERCENT)) {
      this.history.damage(Math.floor(fileDraws.between(0, 1_000)));
    }
    const hasLanded = pending !== undefined && landed === 'whole';
    if (hasLanded) this.#persist(pending.content);
    if (pending !== undefined && landed === 'torn') {
      this.#torn = pending.content;
      this.#options.onFault('torn-write');
    }
    const lostWrites = this.#content.crash(0) + (pending === undefined || hasLanded ? 0 : 1);
    this.#content.forget(this.#options.faults);
    return { lostWrites, landed: hasLanded ? pending.content : undefined };
  }

  /** Fails the write in flight, or else the next one. */
  failWrite(): void {
    this.#failsNext = true;
  }

  /** Adds `extraMs` to every later synced write and log read. 0 ends the stall. */
  stall(extraMs: number): void {
    this.#extraMs = extraMs;
  }

  /** The time at which the stalls of the operations in flight end. */
  get stalledUntilMs(): number {
    return this.#stalledUntilMs;
  }

  /** Returns how long an operation that starts now stalls. */
  #stallMs(): number {
    const untilMs = this.#options.eventQueue.nowMs + this.#extraMs;
    this.#stalledUntilMs = Math.max(this.#stalledUntilMs, untilMs);
    return this.#extraMs;
  }

  /** Synced writes and log reads that start from now on wait for `heal`. */
  hang(): void {
    this.#waitingWhileHung ??= new Set();
  }

  /** Makes the disk full, so that writes fail with ENOSPC. */
  fill(): void {
    this.#isFull = true;
  }

  /** Makes the disk nearly full. */
  makeLowOnSpace(): void {
    this.#isLowOnSpace = true;
  }

  /** Undoes `fill` and `makeLowOnSpace`. */
  free(): void {
    this.#isFull = false;
    this.#isLowOnSpace = false;
  }

  /** Clears all pending faults. */
  heal(): void {
    for (const start of this.#waitingWhileHung ?? []) start();
    this.#waitingWhileHung = undefined;
    this.#extraMs = 0;
    this.free();
    this.#failsNext = false;
  }

  /**
   * Corrupts the record at `fraction` of the log. 0 corrupts the owner record, and 1 loses the end
   * of the log.
   */
  corrupt(fraction: number): boolean {
    if (this.#sealedBatch === 0 || this.isDamaged) return false;
    const records = this.#content.lastIndex - this.#baseIndex + 1;
    const at = Math.min(Math.floor(fraction * (records + 1)), records);
    this.#formerContent ??= this.#content;
    this.#content = this.#content.copy();
    if (at === records) {
      this.#content.loseFrom(this.#lastBatchFrom);
      this.#sealedBatch = this.#markedBatch - 1;
    } else {
      if (at > 0) this.#content.flipBit((this.#baseIndex + at) as LogIndex);
      this.#damagedIndex = at === 0 ? 0 : this.#baseIndex + at;
    }
    return true;
  }

  /** Whether the current snapshot is damaged. */
  get hasDamagedSnapshot(): boolean {
    const { snapshot } = this.logStart ?? {};
    return snapshot !== undefined && this.directory.find(snapshot)?.damagedPart !== undefined;
  }

  /** Returns false if there is no snapshot. */
  corruptSnapshot(part: number): boolean {
    const { snapshot } = this.logStart ?? {};
    return snapshot !== undefined && this.directory.damage(snapshot, part);
  }

  /** Like `wipe`, but returns the old contents for the checkers. */
  replace(): DiskProbe {
    const former = this.#formerContent ?? this.#content;
    this.wipe();
    this.#formerContent = undefined;
    return former;
  }

  /** Replaces the disk with an empty one. */
  wipe(): void {
    this.#formerContent ??= this.#content;
    this.#content = this.#empty();
    this.#generation += 1;
    this.#sealedBatch = 0;
    this.#markedBatch = 0;
    this.#torn = undefined;
    this.#lastBatchFrom = NO_INDEX;
    this.#damagedIndex = undefined;
    this.directory.clear();
    this.history.clear();
  }

  get #baseIndex(): number {
    return this.logStart?.base.index ?? 0;
  }

  #empty(): SimulatedDisk {
    return new SimulatedDisk({ skipsSync: this.#options.faults.has('lying-disk') });
  }

  #complete(): void {
    const pending = this.#pending;
    if (pending === undefined) throw new Error('a write completed that was never started');
    this.#pending = undefined;
    const fault = this.#takeFault();
    if (fault !== undefined) {
      const landed = this.#options.draws.percent(FAILED_YET_LANDED_PERCENT);
      if (landed && fault.code === 'DISK_FAILED') this.#persist(pending.content);
      pending.done(fault);
      return;
    }
    this.#persist(pending.content);
    this.#markedBatch = this.#sealedBatch;
    pending.done(undefined);
  }

  #takeFault(): DiskFault | undefined {
    if (this.#failsNext) {
      this.#failsNext = false;
      this.#options.onFault('write-failure');
      return new DiskFault('DISK_FAILED');
    }
    if (!this.#isFull) return undefined;
    this.#options.onFault('disk-full');
    return new DiskFault('DISK_FULL');
  }

  #persist(content: DiskWrite): void {
    if (content.type === 'log') this.#formerContent = undefined;
    this.#lastBatchFrom = firstIndexOf(content, this.#content.lastIndex);
    this.#sealedBatch += 1;
    this.#apply(content);
    const start = content.type === 'log' ? content.write.start : undefined;
    if (start !== undefined) this.directory.keepFrom(start.snapshot.index);
  }

  /** Stores the result of recovery. */
  #storeRecovered({ entries, hardState, cluster }: DiskContent): void {
    this.#torn = undefined;
    this.#markedBatch = this.#sealedBatch;
    const { durable, lastIndex } = this.#content;
    if (cluster !== undefined && durable.identity === undefined) {
      this.#apply({ type: 'identity', identity: cluster });
    }
    const base = this.#baseIndex;
    const foundIndex = (base + entries.length) as LogIndex;
    if (foundIndex === lastIndex && hardState === durable.hardState) return;
    const kept = Math.min(foundIndex, lastIndex);
    const write: LogWrite = {
      hardState,
      truncateFrom: (kept + 1) as LogIndex,
      start: undefined,
      entries: entries.slice(kept - base),
      lastIndex: foundIndex,
      lastTerm: entries.at(-1)?.term ?? hardState.term,
    };
    this.#apply({ type: 'log', write });
  }

  #apply(content: DiskWrite): void {
    this.#content.append(content, 0, () => undefined);
    this.#content.completeNext();
  }
}

/** Returns the index of a write's first entry, or the index after the log if it has no entries. */
function firstIndexOf(content: DiskWrite, lastIndex: number): LogIndex {
  const first = content.type === 'log' ? content.write.entries[0]?.index : undefined;
  return first ?? ((lastIndex + 1) as LogIndex);
}

/** Error codes of failed writes. Messages include the errno name, as real ones do. */
type DiskFaultCode = 'DISK_FAILED' | 'DISK_FULL';

const MESSAGES: Readonly<Record<DiskFaultCode, string>> = {
  DISK_FAILED: 'EIO: i/o error',
  DISK_FULL: 'ENOSPC: no space left on device',
};

/** The error of a simulated disk operation that failed. */
export class DiskFault extends Error {
  readonly code: DiskFaultCode;

  constructor(code: DiskFaultCode) {
    super(MESSAGES[code]);
    this.name = 'DiskFault';
    this.code = code;
  }
}

/** The contents of a data directory at startup, as the real storage would find them. */
interface DiskImage extends DiskContent {
  /** The number of the last batch in the log, according to the seal record that ends it. */
  readonly sealedBatch: number;
  /** The number of the last acknowledged batch, according to the mark file. */
  readonly markedBatch: number;
  /** A partly written batch, which recovery discards. */
  readonly torn: DiskWrite | undefined;
  /** The first record with a wrong checksum. 0 is the owner record. */
  readonly damagedIndex: number | undefined;
}

/** The data that a node loads from its disk at startup. */
export interface DiskContent {
  readonly incarnation: string;
  readonly cluster: ClusterIdentity | undefined;
  readonly hardState: HardState;
  readonly entries: readonly Entry[];
}

type Recovered =
  | { readonly type: 'opened'; readonly content: DiskContent }
  | { readonly type: 'refused'; readonly code: 'DATA_DAMAGED'; readonly fact: string };

/**
 * Models the recovery of `openLevelStorage`. A torn batch is lost whole, because LevelDB drops its
 * write-ahead record. Batches after `markedBatch` were never acknowledged and are kept. A log that
 * ends before `markedBatch`, or a bad checksum, means lost data: the node must not vote (I13).
 */
function recover(image: DiskImage): Recovered {
  const { damagedIndex, sealedBatch, markedBatch } = image;
  if (sealedBatch < markedBatch) {
    return damaged(
      `the log ends with batch ${sealedBatch}, but the last recorded batch is ${markedBatch}`,
    );
  }
  if (damagedIndex !== undefined) return damaged(`record ${damagedIndex} has a wrong checksum`);
  const { incarnation, cluster, hardState, entries } = image;
  return { type: 'opened', content: { incarnation, cluster, hardState, entries } };
}

function damaged(fact: string): Recovered {
  return { type: 'refused', code: 'DATA_DAMAGED', fact };
}
