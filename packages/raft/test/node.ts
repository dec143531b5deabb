import {
  checkInvariants,
  configurationOf,
  DEFAULT_LIMITS,
  DEFAULT_OPTIONS,
  type ConfirmedRead,
  type Entry,
  type HardState,
  type LogIndex,
  type LogStart,
  type LogWrite,
  type Message,
  type NodeId,
  Raft,
  type RaftLimits,
  type RaftOptions,
  type Snapshot,
  type SnapshotFetch,
  type Term,
} from '../src/index.js';

export type NodeSettings = Partial<Omit<RaftOptions, 'limits'>> & {
  readonly limits?: Partial<RaftLimits>;
};

export function optionsOf(id: NodeId, settings: NodeSettings = {}): RaftOptions {
  const limits = { ...DEFAULT_LIMITS, ...settings.limits };
  return { ...DEFAULT_OPTIONS, random: () => 0, ...settings, id, limits };
}

export const NO_HARD_STATE: HardState = { term: 0 as Term, votedFor: undefined, promiseMs: 0 };

/** Turns an endless exchange into a failure, because no timeout can stop a synchronous test. */
export const TURNS_MAX = 1_000;

/** The state that survives a crash. */
export interface Disk {
  hardState: HardState;
  start: LogStart | undefined;
  entries: Entry[];
}

/**
 * A Raft instance, the code that processes its `Ready` output, and a simulated disk. A write to the
 * disk completes only when `persist` is called.
 */
export class TestNode {
  readonly id: NodeId;
  readonly voters: readonly NodeId[];
  readonly settings: NodeSettings;
  raft: Raft;
  disk: Disk;
  /** Sent messages, in order. */
  sent: Message[] = [];
  applied: Entry[] = [];
  /** The last snapshot restored since the node started. */
  restored: Snapshot | undefined;
  /** The last snapshot download that Raft requested. */
  fetch: SnapshotFetch | undefined;
  /** The ranges that were read from disk, such as `2-5`. */
  loads: string[] = [];
  confirmed: ConfirmedRead[] = [];
  aborted: number[] = [];
  #inFlight: { write: LogWrite; after: readonly Message[] } | undefined;

  constructor(
    id: string,
    voters: readonly string[],
    given: { nowMs?: number; disk?: Partial<Disk>; settings?: NodeSettings } = {},
  ) {
    this.id = id as NodeId;
    this.voters = voters as readonly NodeId[];
    this.settings = given.settings ?? {};
    this.disk = { hardState: NO_HARD_STATE, start: undefined, entries: [], ...given.disk };
    this.raft = this.#load(given.nowMs ?? 0);
  }

  #load(nowMs: number): Raft {
    const loaded = { ...this.disk, configuration: configurationOf(this.voters) };
    return new Raft(optionsOf(this.id, this.settings), loaded, nowMs);
  }

  get role(): string {
    return this.raft.state.role.type;
  }

  get term(): number {
    return this.raft.state.hardState.term;
  }

  get commitIndex(): number {
    return this.raft.state.commitIndex;
  }

  /** The entries in memory as index/term pairs, such as `1/1 2/1 3/2`. */
  get log(): string {
    return describeLog(this.raft.state.log.entries);
  }

  get write(): LogWrite | undefined {
    return this.#inFlight?.write;
  }

  /** Restarts from the disk. Volatile state and the write in flight are lost. */
  restart(nowMs: number): void {
    this.#inFlight = undefined;
    this.sent = [];
    this.applied = [];
    this.restored = undefined;
    this.fetch = undefined;
    this.raft = this.#load(nowMs);
  }

  step(message: Message, nowMs: number): void {
    this.raft.step(message, nowMs);
    this.pump();
  }

  /** Processes every pending `Ready`. */
  pump(): void {
    checkInvariants(this.raft.state);
    let turns = 0;
    for (let ready = this.raft.ready(); ready !== undefined; ready = this.raft.ready()) {
      if ((turns += 1) > TURNS_MAX) throw new Error(`${this.id} never becomes idle`);
      if (ready.write !== undefined) {
        this.#inFlight = { write: ready.write, after: ready.messagesAfterWrite };
      }
      this.sent.push(...ready.messages);
      this.fetch = ready.fetch ?? this.fetch;
      if (ready.restore !== undefined) {
        this.restored = ready.restore;
        this.applied = [];
        this.raft.applied(ready.restore.index);
      }
      this.applied.push(...ready.committed);
      this.confirmed.push(...ready.confirmedReads);
      this.aborted.push(...ready.abortedReads);
      const last = ready.committed.at(-1);
      if (last !== undefined) this.raft.applied(last.index);
      for (const load of ready.loads ?? []) {
        this.loads.push(`${load.after + 1}-${load.through}`);
        const isWanted = ({ index }: Entry) => index > load.after && index <= load.through;
        this.raft.loaded(load, this.disk.entries.filter(isWanted));
      }
      checkInvariants(this.raft.state);
    }
  }

  /** Completes the write in flight, if there is one. */
  persist(nowMs: number): boolean {
    if (this.#inFlight === undefined) return false;
    const { write, after } = this.#inFlight;
    this.#inFlight = undefined;
    this.disk.hardState = write.hardState ?? this.disk.hardState;
    writeTo(this.disk, write);
    this.sent.push(...after);
    this.raft.persisted(write.lastTerm, write.lastIndex, nowMs);
    this.pump();
    return true;
  }

  /** Handles a message, completes all writes, and returns what the node sent in response. */
  answer(message: Message, nowMs: number): Message[] {
    this.take();
    this.step(message, nowMs);
    for (let turns = 0; this.persist(nowMs); turns += 1)
      if (turns > TURNS_MAX) throw new Error(`${this.id} never stops writing`);
    return this.take();
  }

  /** Returns and clears the messages sent so far. */
  take(): Message[] {
    const { sent } = this;
    this.sent = [];
    return sent;
  }
}

/** Applies a write in storage order: truncate, compact, append. */
function writeTo(disk: Disk, { truncateFrom, start, entries }: LogWrite): void {
  const baseOf = (): number => disk.start?.base.index ?? 0;
  if (truncateFrom !== undefined) disk.entries.length = truncateFrom - baseOf() - 1;
  if (start !== undefined) {
    disk.entries.splice(0, start.base.index - baseOf());
    disk.start = start;
  }
  const [first] = entries;
  if (first !== undefined && first.index !== baseOf() + disk.entries.length + 1) {
    throw new Error(`a write leaves a gap before ${first.index}`);
  }
  disk.entries.push(...entries);
}

function describeLog(entries: readonly Entry[]): string {
  return entries.map((one) => `${one.index}/${one.term}`).join(' ');
}

/** Entries with the given terms, from index 1. */
export function entriesOf(...terms: number[]): Entry[] {
  return terms.map((term, at) => entryOf(at + 1, term));
}

export function entryOf(index: number, term: number, bytes = 1): Entry {
  return {
    index: index as LogIndex,
    term: term as Term,
    kind: 'command',
    clusterTimeMs: 0,
    payload: new Uint8Array(bytes).fill(index % 256),
  };
}

export function hardStateOf(term: number, votedFor?: string, promiseMs = 0): HardState {
  return { term: term as Term, votedFor: votedFor as NodeId | undefined, promiseMs };
}
