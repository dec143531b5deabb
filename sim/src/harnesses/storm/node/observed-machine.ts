import type { Applied, Coordinator } from '@raftd/coordinator';
import {
  type CarriedLease,
  type ClientCommand,
  type CommandResult,
  decodeCommand,
  type LeaseId,
  type Query,
  type QueryResult,
  type Refusal,
  snapshotCodec,
} from '@raftd/protocol';
import type { Entry, LogIndex, NodeId } from '@raftd/raft';
import type { StateMachine, StateRestore, StateSnapshot } from '@raftd/server';
import type { CoreView } from '../../../kernel/core-view.js';
import type { StormEvent } from '../events.js';
import { checksum } from './snapshot-files.js';

/**
 * The number of entries between calls to `checkInvariants`, which is slow because it reads the
 * whole state.
 */
const CHECK_EVERY = 64;

interface MachineDependencies {
  readonly node: NodeId;
  /** The size limit of snapshot parts. */
  readonly partBytesMax: number;
  /** The node's Raft state, for looking up entries. */
  readonly view: () => CoreView | undefined;
  readonly observe: (event: StormEvent) => void;
}

/** Wraps the real state machine and reports each applied entry. */
export class ObservedMachine implements StateMachine {
  readonly machine: Coordinator;
  readonly #around: MachineDependencies;

  constructor(machine: Coordinator, around: MachineDependencies) {
    this.machine = machine;
    this.#around = around;
  }

  apply(index: number, clusterTimeMs: number, payload: Uint8Array): Applied {
    const { node, observe } = this.#around;
    observe({ type: 'applied', node, entry: this.#entryOf(index, clusterTimeMs, payload) });
    const applied = this.machine.apply(index, clusterTimeMs, payload);
    const { result, changes } = applied;
    if (index % CHECK_EVERY === 0) this.machine.checkInvariants();
    observe({
      type: 'machine-applied',
      node,
      index: index,
      clusterTimeMs,
      payload,
      result,
      changes,
      leasesGone: leasesGone(this.machine, payload, result),
    });
    return applied;
  }

  query(query: Query): QueryResult {
    return this.machine.query(query);
  }

  due(clusterTimeMs: number, wallTimeMs: number): readonly Uint8Array[] {
    return this.machine.due(clusterTimeMs, wallTimeMs);
  }

  raiseFeatureLevel(level: number): Uint8Array | undefined {
    return this.machine.raiseFeatureLevel(level);
  }

  unavailable(command: ClientCommand): Refusal | undefined {
    return this.machine.unavailable(command);
  }

  checkState(): Uint8Array | undefined {
    return this.machine.checkState();
  }

  snapshot(): StateSnapshot {
    return new SlicedSnapshot(this.machine.snapshot(), this.#around.partBytesMax);
  }

  beginRestore(): StateRestore {
    const restore = new SlicedRestore(this.machine.beginRestore());
    return {
      add: (slice) => {
        restore.add(slice);
      },
      finish: () => {
        restore.finish();
        this.#tellState();
      },
    };
  }

  /** Reports the checksum of a snapshot taken now. */
  #tellState(): void {
    this.machine.checkInvariants();
    const { node, observe } = this.#around;
    const state = this.snapshot();
    let sum = 0;
    for (let part = state.next(); part !== undefined; part = state.next()) {
      sum = checksum(part, sum);
    }
    observe({ type: 'state-seen', node, index: state.index, checksum: sum });
  }

  /** Uses the arguments that the server actually passed, so that wrong ones are detected. */
  #entryOf(index: number, clusterTimeMs: number, payload: Uint8Array): Entry {
    const { node, view } = this.#around;
    const logged = view()?.entryAt(index as LogIndex);
    if (logged === undefined) throw new Error(`${node} applies ${index}, which is not in its log`);
    const isAsLogged =
      logged.index === index &&
      logged.clusterTimeMs === clusterTimeMs &&
      logged.payload === payload;
    return isAsLogged ? logged : { ...logged, index: index as LogIndex, clusterTimeMs, payload };
  }

  connectionsLost(leases: readonly CarriedLease[]): Uint8Array {
    return this.machine.connectionsLost(leases);
  }

  needsTime(): boolean {
    return this.machine.needsTime();
  }

  get sizeBytes(): number {
    return this.machine.sizeBytes;
  }

  get revision(): number {
    return this.machine.revision;
  }

  get clusterTimeMs(): number {
    return this.machine.clusterTimeMs;
  }

  get featureLevel(): number {
    return this.machine.featureLevel;
  }

  get initialized(): boolean {
    return this.machine.initialized;
  }
}

const NONE: readonly LeaseId[] = [];

/**
 * Returns the leases that an expiry or a release named and that no longer exist. This needs a
 * query, because the end of an unused lease produces no change event.
 */
export function leasesGone(
  machine: Pick<Coordinator, 'query'>,
  payload: Uint8Array,
  result: CommandResult,
): readonly LeaseId[] {
  if ((result.type !== 'done' && result.type !== 'withdraw') || payload.length === 0) return NONE;
  const decoded = decodeCommand(payload);
  if (decoded.ok && decoded.value.command.type === 'release') {
    const { lease } = decoded.value.command;
    return isThere(machine, lease) ? NONE : [lease];
  }
  if (!decoded.ok || decoded.value.command.type !== 'expire-leases') return NONE;
  return decoded.value.command.leases
    .map(({ lease }) => lease)
    .filter((lease) => !isThere(machine, lease));
}

function isThere(machine: Pick<Coordinator, 'query'>, lease: LeaseId): boolean {
  const shown = machine.query({ type: 'lease-show', lease });
  return shown.type === 'lease-show' && shown.lease !== undefined;
}

/**
 * Each snapshot part is split into slices. A slice's first byte says whether more slices of that
 * part follow.
 */
const MORE = 1;
const LAST = 0;

/**
 * Splits snapshot parts deterministically into smaller ones, so that faults can interrupt the
 * transfer of a small state.
 */
class SlicedSnapshot implements StateSnapshot {
  readonly #whole: StateSnapshot;
  readonly #bytesMax: number;
  #left: Uint8Array | undefined;

  constructor(whole: StateSnapshot, bytesMax: number) {
    this.#whole = whole;
    this.#bytesMax = bytesMax;
  }

  get index(): number {
    return this.#whole.index;
  }

  next(): Uint8Array | undefined {
    const part = this.#left ?? this.#whole.next();
    if (part === undefined) return undefined;
    const slice = part.subarray(0, this.#bytesMax);
    const isLast = slice.length === part.length;
    this.#left = isLast ? undefined : part.subarray(this.#bytesMax);
    const bytes = new Uint8Array(slice.length + 1);
    bytes[0] = isLast ? LAST : MORE;
    bytes.set(slice, 1);
    return bytes;
  }

  release(): void {
    this.#left = undefined;
    this.#whole.release();
  }
}

/** Reassembles the slices into the original snapshot parts. */
class SlicedRestore implements StateRestore {
  readonly #whole: StateRestore;
  #slices: Uint8Array[] = [];

  constructor(whole: StateRestore) {
    this.#whole = whole;
  }

  add(slice: Uint8Array): void {
    this.#slices.push(slice.subarray(1));
    if (slice[0] !== LAST) return;
    const slices = this.#slices;
    this.#slices = [];
    this.#whole.add(Buffer.concat(slices));
  }

  finish(): void {
    this.#whole.finish();
  }
}

/** The applied index of the snapshot in these slices. */
export function indexIn(slices: readonly Uint8Array[]): number {
  let index = 0;
  const head = new SlicedRestore({
    add: (part) => {
      const decoded = snapshotCodec.decode(part);
      if (decoded.ok) index = decoded.value.appliedIndex;
    },
    finish: () => undefined,
  });
  for (const slice of slices) {
    head.add(slice);
    if (slice[0] === LAST) return index;
  }
  return index;
}
