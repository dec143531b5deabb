import type {
  Configuration,
  Entry,
  LoadedState,
  LogIndex,
  LogWrite,
  Message,
  NodeId,
  Raft,
  Ready,
  Snapshot,
  SnapshotFetch,
} from '@raftd/raft';
import type { ProcessClock } from './clock.js';
import type { NodeProbe } from './cluster-probe.js';
import type { CoreView } from './core-view.js';
import { CoreWatch } from './core-watch.js';
import type { DriverFault, SimulatedDisk, SnapshotFile } from './disk.js';
import type { ReadKind, WorldEvent } from './events.js';
import { type ChainHash, EMPTY_CHAIN, extendChain, type LogMirror } from './log-mirror.js';

/** An input to a node. A frozen node queues its inputs until it resumes. */
type Input =
  | { readonly type: 'message'; readonly message: Message }
  /** `clusterTimeMs` defaults to the last entry's timestamp plus 1 ms. */
  | {
      readonly type: 'propose';
      readonly payload: Uint8Array;
      readonly clusterTimeMs?: number;
    }
  | { readonly type: 'read'; readonly kind: ReadKind }
  | { readonly type: 'written'; readonly write: LogWrite; readonly held: readonly Message[] }
  | { readonly type: 'change'; readonly target: Configuration }
  | { readonly type: 'transfer'; readonly to: NodeId | undefined }
  | { readonly type: 'step-down' }
  | FileInput;

interface NodeDependencies extends Omit<SnapshotDependencies, 'node' | 'deliver'> {
  /** The cluster's initial configuration. */
  readonly initialConfiguration: Configuration;
  readonly clock: ProcessClock;
  readonly faults: ReadonlySet<DriverFault>;
  trueMs(): number;
  /** The highest commit index that any node has reached. */
  highestCommit(): LogIndex;
  /** Returns the true time at which a write started now completes. */
  writeDueMs(): number;
  send(message: Message): void;
  /** Creates the Raft instance. `life` counts the node's boots, starting at 1. */
  createCore(loaded: LoadedState, life: number): Raft;
}

/** A node's identity, which changes when its disk is wiped. */
export interface NodeIdentity {
  readonly incarnation: string;
  /** The checkers' copy of this incarnation's log. */
  readonly log: LogMirror;
}

/** The number of inputs that a frozen node queues, which models its socket buffers. */
const INBOX_MAX = 128;
/** More consecutive `Ready` values than this indicate an endless loop. */
const READY_MAX = 100;

/** Drives a real core by the `Ready` contract, on a simulated disk and clock. */
export class RaftNode implements NodeProbe {
  readonly id: NodeId;
  readonly clock: ProcessClock;
  readonly #dependencies: NodeDependencies;
  /** The contents of the node's wiped disks, by incarnation. */
  readonly #formerDisks = new Map<string, SimulatedDisk>();
  #identity: NodeIdentity;
  #core: Raft | undefined;
  #watch: CoreWatch | undefined;
  #runNumber = 0;
  #frozenAtMs: number | undefined;
  /** The inputs that arrived while the node was frozen. */
  #inbox: Input[] = [];
  readonly #snapshots: NodeSnapshots;
  #wakeDueMs: number | undefined;
  /** The true time of the last call to `wake`. */
  #wokenAtMs = Number.NEGATIVE_INFINITY;

  constructor(id: NodeId, identity: NodeIdentity, dependencies: NodeDependencies) {
    this.id = id;
    this.clock = dependencies.clock;
    this.#identity = identity;
    this.#dependencies = dependencies;
    this.#snapshots = new NodeSnapshots({
      ...dependencies,
      node: id,
      deliver: (input) => {
        this.deliver(input);
      },
    });
  }

  get disk(): SimulatedDisk {
    return this.#dependencies.disk;
  }

  diskOf(incarnation: string): SimulatedDisk {
    return this.#formerDisks.get(incarnation) ?? this.disk;
  }

  get view(): CoreView | undefined {
    return this.#watch?.view;
  }

  get log(): LogMirror {
    return this.#identity.log;
  }

  get incarnation(): string {
    return this.#identity.incarnation;
  }

  /** The number of disks that the node has had, including the current one. */
  get disks(): number {
    return this.#formerDisks.size + 1;
  }

  get elapsedMs(): number {
    return this.clock.elapsedMs;
  }

  get isUp(): boolean {
    return this.#core !== undefined;
  }

  get isFrozen(): boolean {
    return this.#frozenAtMs !== undefined;
  }

  /** True time of the node's next timer; a node that is down or frozen has none. */
  get wakeDueMs(): number | undefined {
    return this.isFrozen ? undefined : this.#wakeDueMs;
  }

  /** The true time at which the next snapshot write, fetch or restore completes. */
  get fileDueMs(): number | undefined {
    return this.isFrozen ? undefined : this.#snapshots.dueMs;
  }

  leaseHeld(): boolean {
    return this.#watch?.leaseReadIndex(this.clock.monotonicMs()) !== undefined;
  }

  /** Starts the node from its durable state. */
  boot(): void {
    this.#runNumber += 1;
    this.#core = this.#dependencies.createCore(this.#load(), this.#runNumber);
    this.#watch = new CoreWatch(this.#core, {
      ...this.#dependencies,
      node: this.id,
      log: this.log,
      machineState: () => this.#snapshots.state,
    });
    this.#watch.booted();
    this.#drain(this.#core);
  }

  /**
   * Simulates a power failure, which loses memory and all but the oldest `landed` pending writes.
   */
  crash(landed: number): void {
    if (this.#core === undefined) return;
    this.#core = undefined;
    this.#watch = undefined;
    this.#frozenAtMs = undefined;
    this.#wakeDueMs = undefined;
    this.#inbox = [];
    this.#snapshots.clear();
    const pending = this.disk.pendingCount;
    const lost = this.disk.crash(landed);
    this.disk.forget(this.#dependencies.faults);
    this.#dependencies.observe({
      type: 'crashed',
      node: this.id,
      lostWrites: lost,
      landedWrites: Math.min(landed, pending),
    });
  }

  /** Wipes the disk, which gives the node a new identity. */
  wipeDisk(identity: NodeIdentity): void {
    this.crash(0);
    this.#formerDisks.set(this.incarnation, this.disk.copy());
    this.disk.wipe();
    this.#identity = identity;
    const { incarnation } = identity;
    this.#dependencies.observe({ type: 'emptied', node: this.id, incarnation });
  }

  /** Simulates SIGSTOP: the node handles no input while its clock keeps running. */
  freeze(): void {
    if (this.#core === undefined || this.isFrozen) return;
    this.#frozenAtMs = this.#dependencies.trueMs();
    this.#dependencies.observe({ type: 'frozen', node: this.id });
  }

  /** Simulates SIGCONT. As in a real event loop, either timers or queued inputs may run first. */
  thaw(options: { readonly timersFirst: boolean }): void {
    if (this.#frozenAtMs === undefined) return;
    const frozenMs = this.#dependencies.trueMs() - this.#frozenAtMs;
    this.#frozenAtMs = undefined;
    this.#dependencies.observe({ type: 'thawed', node: this.id, frozenMs });
    const inbox = this.#inbox;
    this.#inbox = [];
    if (options.timersFirst) this.wake();
    for (const input of inbox) this.deliver(input);
    if (!options.timersFirst) this.wake();
  }

  /** Fires the node's timer: ticks the Raft instance and processes its output. */
  wake(): void {
    this.#wokenAtMs = this.#dependencies.trueMs();
    if (this.#core === undefined) return;
    this.#core.tick(this.clock.monotonicMs());
    this.#drain(this.#core);
  }

  /** Completes the snapshot write, fetch or restore that is due first. */
  finishFile(): void {
    this.#snapshots.finishNext();
  }

  /** Starts writing a snapshot, unless the node is down, is frozen or has no snapshot point. */
  takeSnapshot(): void {
    const snapshot = this.#core?.snapshotPoint();
    if (snapshot !== undefined && !this.isFrozen) this.#snapshots.take(snapshot);
  }

  /** Delivers an input. It is dropped if the node is down, and queued if the node is frozen. */
  deliver(input: Input): void {
    if (this.#core === undefined) return;
    if (this.isFrozen) {
      const isOwn = input.type === 'written' || 'file' in input;
      if (isOwn || this.#inbox.length < INBOX_MAX) this.#inbox.push(input);
      return;
    }
    this.#handle(this.#core, input);
    // A lease read produces no `Ready`, so there is nothing to process after it.
    if (input.type !== 'read' || input.kind !== 'lease') this.#drain(this.#core);
  }

  #handle(core: Raft, input: Input): unknown {
    const nowMs = this.clock.monotonicMs();
    switch (input.type) {
      case 'message':
        return core.step(input.message, nowMs);
      case 'propose': {
        const stampMs = input.clusterTimeMs ?? this.#nextClusterTimeMs();
        return core.propose(input.payload, 'command', stampMs, nowMs);
      }
      case 'read':
        return this.#read(core, input.kind, nowMs);
      case 'written':
        for (const message of input.held) this.#send(message);
        return core.persisted(input.write.lastTerm, input.write.lastIndex, nowMs);
      case 'change':
        return core.changeConfiguration(input.target, nowMs);
      case 'transfer':
        return core.transferLeadership(input.to, nowMs);
      case 'step-down':
        return core.stepDown(nowMs);
      case 'compact':
        return core.compact(input.file.snapshot);
      case 'install':
        return core.installSnapshot(input.file.snapshot, nowMs);
      case 'restored':
        if (this.#snapshots.restored(input.file)) core.applied(input.file.snapshot.index);
        return;
    }
  }

  /**
   * Starts a read, whose answer `CoreWatch` reports. With a deliberate driver bug, a leader answers
   * without asking Raft.
   */
  #read(core: Raft, kind: ReadKind, nowMs: number): void {
    const { view } = this;
    const fault = kind === 'lease' ? 'lease-unchecked' : 'read-unconfirmed';
    if (this.#dependencies.faults.has(fault) && view?.role === 'leader') {
      this.#watch?.served(kind, view.commitIndex);
    } else if (kind === 'lease') core.leaseReadIndex(nowMs);
    else core.readIndex(nowMs);
  }

  /** Processes each pending `Ready` in the order that the driver contract requires. */
  #drain(core: Raft): void {
    for (let count = 0; ; count += 1) {
      const ready = core.ready();
      if (ready === undefined) break;
      if (count > READY_MAX) throw new Error(`${this.id} returned over ${READY_MAX} Ready batches`);
      this.#persist(core, ready);
      for (const message of ready.messages) this.#send(message);
      if (ready.restore !== undefined) this.#snapshots.restore(ready.restore);
      this.#apply(core, ready.committed);
      if (ready.fetch !== undefined) this.#snapshots.fetch(ready.fetch);
    }
    this.#setTimer(core);
  }

  #persist(core: Raft, ready: Ready): void {
    const { write, messagesAfterWrite } = ready;
    if (write === undefined) {
      if (messagesAfterWrite.length > 0)
        throw new Error('Ready has messagesAfterWrite but no write');
      return;
    }
    const isEarly = this.#dependencies.faults.has('persisted-early');
    if (this.disk.pendingCount > 0 && !isEarly)
      throw new Error(`${this.id} has two writes in flight`);
    const early = this.#dependencies.faults.has('messages-before-write');
    if (early) for (const message of messagesAfterWrite) this.#send(message);
    const held = early ? [] : messagesAfterWrite;
    const life = this.#runNumber;
    this.#dependencies.observe({ type: 'write-started', node: this.id, write });
    this.disk.append({ type: 'log', write }, this.#dependencies.writeDueMs(), () => {
      this.#dependencies.observe({ type: 'write-done', node: this.id, write });
      if (life === this.#runNumber) this.deliver({ type: 'written', write, held });
    });
    if (isEarly) core.persisted(write.lastTerm, write.lastIndex, this.clock.monotonicMs());
  }

  #send(message: Message): void {
    this.#dependencies.observe({ type: 'sent', message });
    this.#dependencies.send(message);
  }

  #apply(core: Raft, committed: readonly Entry[]): void {
    const times = this.#dependencies.faults.has('applied-twice') ? 2 : 1;
    for (const entry of committed) {
      for (let time = 0; time < times; time += 1) {
        this.#snapshots.apply(entry);
        this.#dependencies.observe({ type: 'applied', node: this.id, entry });
      }
    }
    const last = committed.at(-1);
    if (last !== undefined) core.applied(last.index);
  }

  /** Continues cluster time from the last timestamp in the log, as the real driver does. */
  #nextClusterTimeMs(): number {
    const { view } = this;
    const last = view?.entryAt(view.lastIndex) ?? view?.snapshot;
    return (last?.clusterTimeMs ?? 0) + 1;
  }

  #setTimer(core: Raft): void {
    const deadlineMs = core.nextDeadlineMs();
    if (deadlineMs === undefined) {
      this.#wakeDueMs = undefined;
      return;
    }
    // A real timer fires at most once per ms. This also avoids an endless loop on a stuck deadline.
    this.#wakeDueMs = Math.max(this.clock.trueMsAt(deadlineMs), this.#wokenAtMs + 1);
  }

  #load(): LoadedState {
    const { hardState, start, entries } = this.disk.durable;
    const configuration = this.#dependencies.initialConfiguration;
    return { hardState, start, entries: entries.slice(), configuration };
  }
}

/**
 * An input that tells a node that a snapshot was written (`compact`), downloaded (`install`) or
 * loaded into the state machine (`restored`).
 */
interface FileInput {
  readonly type: 'compact' | 'install' | 'restored';
  readonly file: SnapshotFile;
}

interface SnapshotDependencies {
  readonly node: NodeId;
  readonly disk: SimulatedDisk;
  /** Returns the true time at which a snapshot write, fetch or restore started now completes. */
  snapshotDueMs(): number;
  /** Decides whether a fetched snapshot is delivered a second time later. */
  isFetchedTwice(): boolean;
  /** Requests a snapshot from another node. Returns undefined on failure. */
  fetch(wanted: SnapshotFetch): SnapshotFile | undefined;
  observe(event: WorldEvent): void;
  deliver(input: FileInput): void;
}

/** A node's state machine and its snapshots. The state is a hash of all applied entries. */
class NodeSnapshots {
  readonly #dependencies: SnapshotDependencies;
  /** Pending file operations, ordered by completion time. A crash cancels them. */
  #tasks: { readonly dueMs: number; readonly finish: () => void }[] = [];
  #state: ChainHash = EMPTY_CHAIN;
  #isFetching = false;
  /** The snapshot that is being restored. A newer one replaces it. */
  #restoring: SnapshotFile | undefined;

  constructor(dependencies: SnapshotDependencies) {
    this.#dependencies = dependencies;
  }

  /** The hash of all entries that the state machine has applied. */
  get state(): ChainHash {
    return this.#state;
  }

  /** The true time at which the next file operation completes, if one is pending. */
  get dueMs(): number | undefined {
    return this.#tasks[0]?.dueMs;
  }

  finishNext(): void {
    this.#tasks.shift()?.finish();
  }

  apply(entry: Entry): void {
    this.#state = extendChain(this.#state, entry);
  }

  /** Starts writing a snapshot of the current state. */
  take(snapshot: Snapshot): void {
    const { node, disk, observe, deliver } = this.#dependencies;
    const file = { snapshot, state: this.#state };
    this.#begin(() => {
      disk.saveFile(file);
      observe({ type: 'snapshot-taken', node, ...file });
      deliver({ type: 'compact', file });
    });
  }

  /** Fetches one snapshot at a time. Other offers are ignored, because the leader repeats them. */
  fetch(wanted: SnapshotFetch): void {
    if (this.#isFetching) return;
    this.#isFetching = true;
    const { disk, deliver, fetch, isFetchedTwice } = this.#dependencies;
    this.#begin(() => {
      this.#isFetching = false;
      const file = fetch(wanted);
      if (file === undefined) return;
      disk.saveFile(file);
      const install = (): void => {
        deliver({ type: 'install', file });
      };
      if (isFetchedTwice()) this.#begin(install);
      install();
    });
  }

  /** Starts loading a snapshot from the disk into the state machine. */
  restore(snapshot: Snapshot): void {
    const { node, disk, deliver } = this.#dependencies;
    const file = disk.fileOf(snapshot);
    if (file === undefined) throw new Error(`${node} has no file of snapshot ${snapshot.index}`);
    this.#restoring = file;
    this.#begin(() => {
      deliver({ type: 'restored', file });
    });
  }

  /** Completes a restore. Returns false if a newer one has superseded it. */
  restored(file: SnapshotFile): boolean {
    if (this.#restoring !== file) return false;
    this.#restoring = undefined;
    this.#state = file.state;
    return true;
  }

  /** Discards the state and all pending file operations, as a crash does. */
  clear(): void {
    this.#tasks = [];
    this.#state = EMPTY_CHAIN;
    this.#isFetching = false;
    this.#restoring = undefined;
  }

  #begin(finish: () => void): void {
    this.#tasks.push({ dueMs: this.#dependencies.snapshotDueMs(), finish });
    this.#tasks.sort((one, other) => one.dueMs - other.dueMs);
  }
}
