import type { Violation } from '../scope.js';
import type { StateWriter } from '../state-writer.js';
import type { ClientNode } from './client-node.js';
import type { MachineNode } from './machine-node.js';

/**
 * The current Raft leader. Each leader advances cluster time by its own clock. Cluster time is
 * stored in log entries and determines when leases expire.
 */
export type Leader =
  | { readonly type: 'first' }
  /** There is no leader: nothing is logged, and cluster time does not advance. */
  | { readonly type: 'none' }
  /** Its cluster time is `behind` steps behind the first leader's clock. */
  | { readonly type: 'second'; readonly behind: number };

/** Commands that a leader has decided on but not yet logged. */
export interface Decided {
  readonly payloads: readonly Uint8Array[];
  /** A description that is equal for equal commands. */
  readonly text: string;
}

export interface LeaseState {
  /** The variant whose bounds apply. */
  readonly variant: number;
  /** Whether this is the initial state of its variant. */
  readonly isInitial: boolean;
  /** True time, in steps. */
  readonly step: number;
  readonly machine: MachineNode;
  readonly leader: Leader;
  readonly decided: Decided | undefined;
  readonly clients: readonly ClientNode[];
  /** For each lease, the true time of the entry that last moved its deadline, or −1. */
  readonly extendedAt: readonly number[];
  /** The highest token that the external resource has seen. */
  readonly resource: number;
  readonly duplicates: number;
  readonly pauses: number;
  readonly leaderChanges: number;
  readonly foreignEnds: number;
  /** A violation in the step that led to this state. */
  readonly broken: Violation | undefined;
}

export function encodeLeaseState(state: LeaseState, into: StateWriter): void {
  const { leader, broken } = state;
  into.word(state.variant);
  into.flag(state.isInitial);
  into.word(state.step);
  into.word(state.machine.id);
  into.word(leader.type === 'first' ? 0 : leader.type === 'none' ? 1 : 2);
  into.word(leader.type === 'second' ? leader.behind : 0);
  into.text(state.decided?.text ?? '');
  for (const client of state.clients) into.word(client.id);
  for (const step of state.extendedAt) into.word(step);
  into.word(state.resource);
  into.word(state.duplicates);
  into.word(state.pauses);
  into.word(state.leaderChanges);
  into.word(state.foreignEnds);
  into.text(broken === undefined ? '' : `${broken.invariant} ${broken.sentence}`);
}
