import {
  checkInvariants,
  type Configuration,
  configurationOf,
  DEFAULT_OPTIONS,
  type Entry,
  type HardState,
  type LogIndex,
  type LogStart,
  type LogWrite,
  type Message,
  NO_TERM,
  type NodeId,
  Raft,
  type RaftOptions,
  type Snapshot,
} from '@raftd/raft';
import type { ClusterBounds, PlantedDriverFault } from './bounds.js';

/**
 * A node's immutable state between two inputs: a real `Raft` instance, its disk and the write in
 * flight.
 */
export interface ExploredNode {
  /** The node's index in the cluster's list of node ids. */
  readonly position: number;
  readonly core: Raft;
  readonly disk: DurableDisk;
  readonly pending: PendingWrite | undefined;
  /** The last snapshot requested. It may arrive at any later time, and more than once. */
  readonly requestedSnapshot: Snapshot | undefined;
}

/** The result of one input. */
export interface InputResult {
  readonly node: ExploredNode;
  readonly sent: readonly SentMessage[];
  /** The index of the snapshot, if any, that was restored before `applied` was applied. */
  readonly restoredIndex: LogIndex | undefined;
  /** The committed entries that the node applied as a result of the input. */
  readonly applied: readonly Entry[];
}

/** A message, and its sender's durable state at the time of sending. */
export interface SentMessage {
  readonly message: Message;
  readonly disk: DurableDisk;
}

/** More consecutive `Ready` values than this indicate an endless loop. */
const READIES_MAX = 100;

/** All nodes begin at this time on their own clocks. */
const START_MS = 1000;

/**
 * Handles `Ready` in the same order as the server. The search decides when writes complete,
 * messages arrive and timers fire.
 */
export class Driver {
  readonly #bounds: ClusterBounds;
  readonly #ids: readonly NodeId[];
  readonly #initialConfiguration: Configuration;

  constructor(bounds: ClusterBounds, ids: readonly NodeId[]) {
    this.#bounds = bounds;
    this.#ids = ids;
    this.#initialConfiguration = configurationOf(ids.slice(0, bounds.initialMemberCount));
  }

  /** Starts the node from its durable state. */
  boot(position: number, disk: DurableDisk): InputResult {
    const loaded = { ...disk, configuration: this.#initialConfiguration };
    const core = new Raft(this.#optionsOf(position), loaded, START_MS);
    return this.#handleReady(
      { position, core, disk, pending: undefined, requestedSnapshot: undefined },
      [],
    );
  }

  /** Gives one input to a copy of the core, and handles the resulting `Ready` values. */
  step(node: ExploredNode, act: (core: Raft) => void): InputResult {
    const core = node.core.fork();
    act(core);
    return this.#handleReady({ ...node, core }, []);
  }

  /** Completes the write in flight, sends the messages that waited for it and notifies Raft. */
  completeWrite(node: ExploredNode, { write, held }: PendingWrite): InputResult {
    const disk = landed(node.disk, write);
    const core = node.core.fork();
    const sent = held.map((message) => ({ message, disk }));
    core.persisted(write.lastTerm, write.lastIndex, core.state.nowMs);
    return this.#handleReady({ ...node, core, disk, pending: undefined }, sent);
  }

  /**
   * Crashes and restarts the node. `write` is the write in flight if it reached the disk before the
   * crash. Otherwise it is undefined, and that write is lost.
   */
  crash(node: ExploredNode, write: LogWrite | undefined): InputResult {
    const disk = write === undefined ? node.disk : landed(node.disk, write);
    return this.boot(node.position, found(disk, this.#bounds.fault));
  }

  #handleReady(node: ExploredNode, sentBefore: readonly SentMessage[]): InputResult {
    const { core, disk } = node;
    checkInvariants(core.state);
    const sent = [...sentBefore];
    const applied: Entry[] = [];
    let { pending, requestedSnapshot } = node;
    let restoredIndex: LogIndex | undefined;
    for (let count = 0; ; count += 1) {
      const ready = core.ready();
      if (ready === undefined) break;
      if (count > READIES_MAX) throw new Error('the core returned too many Ready batches');
      if (ready.write !== undefined) {
        if (pending !== undefined) throw new Error('the core has two writes in flight');
        pending = { write: ready.write, held: ready.messagesAfterWrite };
        if (this.#bounds.fault === 'messages-before-write') {
          for (const message of ready.messagesAfterWrite) sent.push({ message, disk });
          pending = { write: ready.write, held: [] };
        }
      }
      for (const message of ready.messages) sent.push({ message, disk });
      requestedSnapshot = ready.fetch?.snapshot ?? requestedSnapshot;
      if (ready.restore !== undefined) {
        restoredIndex = ready.restore.index;
        core.applied(restoredIndex);
      }
      applied.push(...ready.committed);
      const last = ready.committed.at(-1);
      if (last !== undefined) core.applied(last.index);
    }
    checkInvariants(core.state);
    return { node: { ...node, pending, requestedSnapshot }, sent, restoredIndex, applied };
  }

  /**
   * Returns the node's Raft options: one entry per append and minimal timeouts. Only the search
   * advances the clock.
   */
  #optionsOf(position: number): RaftOptions {
    const { pipelineMax } = this.#bounds;
    return {
      ...DEFAULT_OPTIONS,
      id: this.#ids[position] as NodeId,
      heartbeatMs: 1,
      electionTimeoutMs: 2,
      random: () => 0,
      limits: {
        ...DEFAULT_OPTIONS.limits,
        appendBytesMax: 1,
        inflightMessagesMax: pipelineMax,
        logTailBytesMax: 1,
      },
    };
  }
}

/** The data that survives a crash. It is immutable, because copies of a node share it. */
export interface DurableDisk {
  readonly hardState: HardState;
  readonly start: LogStart | undefined;
  /** The entries after `start.base`. */
  readonly entries: readonly Entry[];
}

/** A write in flight, and the messages that wait for it. */
interface PendingWrite {
  readonly write: LogWrite;
  /** The messages to send once the write is durable. */
  readonly held: readonly Message[];
}

export const EMPTY_DISK: DurableDisk = {
  hardState: { term: NO_TERM, votedFor: undefined, promiseMs: 0 },
  start: undefined,
  entries: [],
};

/** The disk after an atomic write. */
function landed(disk: DurableDisk, write: LogWrite): DurableDisk {
  const { hardState, truncateFrom, entries } = write;
  const start = write.start ?? disk.start;
  const end = truncateFrom ?? Number.POSITIVE_INFINITY;
  const baseIndex = start?.base.index ?? 0;
  const kept = disk.entries.filter(({ index }) => index > baseIndex && index < end);
  const last = baseIndex + kept.length;
  const [first] = entries;
  if (first !== undefined && first.index !== last + 1) {
    throw new Error(`a write leaves a gap: ${first.index} after ${last}`);
  }
  return { hardState: hardState ?? disk.hardState, start, entries: [...kept, ...entries] };
}

/** The index of the last entry on disk. */
export function lastIndexOf({ start, entries }: DurableDisk): number {
  return (start?.base.index ?? 0) + entries.length;
}

/** The state that a restart loads, after any planted driver fault. */
function found(disk: DurableDisk, fault: PlantedDriverFault | undefined): DurableDisk {
  if (fault === 'vote-forgotten') {
    return { ...disk, hardState: { ...disk.hardState, votedFor: undefined } };
  }
  return fault === 'tail-forgotten' ? { ...disk, entries: disk.entries.slice(0, -1) } : disk;
}
