import type { StateCheck } from '@raftd/protocol';
import { isQuorum, type LogIndex, type Membership, type NodeId } from '@raftd/raft';
import { NodeFault } from '../faults.js';
import type { Checksum, Ports, StateMachine, Timers } from '../ports.js';
import type { StateSnapshot } from '../snapshots/snapshot-ports.js';

/** The number of recent checksums to keep. */
const CHECKS_MAX = 16;

export interface CheckHandlers {
  /** Called when this node has computed a checksum of its state. */
  readonly onChecked: (check: StateCheck) => void;
  /** Called when this node's checksum differs from that of a quorum. */
  readonly onFault: (fault: NodeFault) => void;
}

/**
 * Detects diverged replicas. At a `check-state` entry, each member checksums a snapshot in the
 * background and reports the result. A member that disagrees with a quorum exits, because its
 * replies may be wrong.
 */
export class StateChecks {
  readonly #machine: StateMachine;
  readonly #timers: Timers;
  readonly #checksum: Checksum;
  readonly #handlers: CheckHandlers;
  /** This node's latest checksums, oldest first. */
  readonly #own: StateCheck[] = [];
  /** The latest checksum reported by each peer. */
  readonly #others = new Map<NodeId, StateCheck>();
  /** The snapshot whose checksum is being computed. */
  #state: StateSnapshot | undefined;

  constructor(ports: Pick<Ports, 'machine' | 'timers' | 'checksum'>, handlers: CheckHandlers) {
    this.#machine = ports.machine;
    this.#timers = ports.timers;
    this.#checksum = ports.checksum;
    this.#handlers = handlers;
  }

  /** This node's latest checksums, oldest first. */
  get checks(): readonly StateCheck[] {
    return this.#own;
  }

  /** Whether a checksum is being computed. New checks are skipped until it is done. */
  get isBusy(): boolean {
    return this.#state !== undefined;
  }

  /** Starts computing the state checksum. Call it right after applying the entry at `index`. */
  begin(index: LogIndex): void {
    if (this.isBusy) return;
    const state = this.#machine.snapshot();
    this.#state = state;
    this.#add(index, state, 0);
  }

  /** Compares a peer's checksum with the local one. */
  onReport(from: NodeId, check: StateCheck | undefined, membership: Membership): void {
    const isMember = membership.configuration.members.some(({ id }) => id === from);
    if (check === undefined || !isMember) return;
    this.#others.set(from, check);
    const own = this.#own.find(({ index }) => index === check.index);
    if (own === undefined || own.checksum === check.checksum) return;
    const others = [...this.#others].filter(([, { index, checksum }]) => {
      return index === check.index && checksum === check.checksum;
    });
    const agreeing = others.map(([id]) => id);
    if (isQuorum(membership, agreeing)) this.#diverged(own, agreeing);
  }

  stop(): void {
    this.#state?.release();
    this.#state = undefined;
  }

  /** Adds the state's next part to the checksum `before`. After the last, reports the result. */
  #add(index: LogIndex, state: StateSnapshot, before: number): void {
    if (this.#state !== state) return;
    const part = state.next();
    if (part !== undefined) {
      const checksum = this.#checksum(part, before);
      this.#timers.defer(() => this.#add(index, state, checksum));
      return;
    }
    this.stop();
    const check: StateCheck = { index, checksum: before };
    this.#own.push(check);
    if (this.#own.length > CHECKS_MAX) this.#own.shift();
    this.#handlers.onChecked(check);
  }

  #diverged({ index }: StateCheck, agreeing: readonly NodeId[]): void {
    const message =
      `the state of this node differs from that of ${agreeing.join(', ')} at log index ` +
      `${index}: start it with --rejoin to copy the data from the cluster`;
    this.#handlers.onFault(new NodeFault('STATE_DIVERGED', message));
  }
}
