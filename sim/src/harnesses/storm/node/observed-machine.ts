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
} from '@raftd/protocol';
import type { Entry, LogIndex, NodeId } from '@raftd/raft';
import type { StateMachine, StateRestore, StateSnapshot } from '@raftd/server';
import type { CoreView } from '../../../kernel/core-view.js';
import { checksum } from '../checksum.js';
import type { StormEvent } from '../events.js';
import { SlicedRestore, SlicedSnapshot } from './sliced-state.js';

/**
 * The number of entries between calls to `checkInvariants`, which is slow because it reads the
 * whole state.
 */
const CHECK_EVERY = 64;

export interface MachineDependencies {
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
 * Returns the leases that an expiry entry named and that no longer exist. This needs a query,
 * because the expiry of an unused lease produces no change event.
 */
export function leasesGone(
  machine: Pick<Coordinator, 'query'>,
  payload: Uint8Array,
  result: CommandResult,
): readonly LeaseId[] {
  if (result.type !== 'done' || payload.length === 0) return NONE;
  const decoded = decodeCommand(payload);
  if (!decoded.ok || decoded.value.command.type !== 'expire-leases') return NONE;
  return decoded.value.command.leases
    .map(({ lease }) => lease)
    .filter((lease) => !isThere(machine, lease));
}

function isThere(machine: Pick<Coordinator, 'query'>, lease: LeaseId): boolean {
  const shown = machine.query({ type: 'lease-show', lease });
  return shown.type === 'lease-show' && shown.lease !== undefined;
}
