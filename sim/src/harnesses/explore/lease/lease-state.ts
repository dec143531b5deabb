import type { LoggedCommand } from '@raftd/coordinator';
import type { StateWriter, Violation } from '../scope.js';
import type { ClientGraph } from './client-graph.js';
import type { ClientNode } from './client-node.js';
import { clientName, type LeaseCommands } from './lease-commands.js';
import { type LeaseConfig, STEP_MS } from './lease-config.js';
import { type Applied, broken, type MachineNode } from './machine-rules.js';
import type { ReplicatedMachine } from './replicated-machine.js';

/**
 * The current Raft leader. Each leader advances cluster time by its own clock. Cluster time is
 * stored in log entries and determines when leases expire.
 */
type Leader =
  | { readonly type: 'first' }
  /** There is no leader: nothing is logged, and cluster time does not advance. */
  | { readonly type: 'none' }
  /** The next leader. Its cluster time is `behind` steps behind the first leader's clock. */
  | { readonly type: 'second'; readonly behind: number };

/** Commands that a leader has decided on but not yet logged. */
export interface Decided {
  readonly payloads: readonly Uint8Array[];
  /** A description that is equal for equal commands. */
  readonly text: string;
}

/** One state of the lease scope: the time, the state machine, the leader and all clients. */
export interface LeaseState {
  /** The variant whose bounds apply. */
  readonly variant: number;
  /** Whether this is the initial state of its variant. */
  readonly isInitial: boolean;
  /** True time, in steps. */
  readonly step: number;
  readonly machine: MachineNode;
  readonly leader: Leader;
  /** The commands that a leader has decided to propose and that are not in the log yet. */
  readonly decided: Decided | undefined;
  readonly clients: readonly ClientNode[];
  /** For each lease, the true time of the entry that last moved its deadline, or −1. */
  readonly extendedAt: readonly number[];
  /** The highest token that the external resource has seen. */
  readonly resource: number;
  /** This field and the three after it count the faults so far that `LeaseConfig` limits. */
  readonly duplicates: number;
  readonly pauses: number;
  readonly leaderChanges: number;
  readonly foreignEnds: number;
  /** A violation in the step that led to this state. */
  readonly broken: Violation | undefined;
}

/** Implements `Scope.encode` for the lease scope. */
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

/** The objects that all states share while the model checker explores one `LeaseConfig`. */
export interface LeaseParts {
  readonly config: LeaseConfig;
  readonly commands: LeaseCommands;
  readonly machine: ReplicatedMachine;
  /** One graph per client. */
  readonly clients: readonly ClientGraph[];
  readonly observations: Observations;
}

export function graphOf({ clients }: LeaseParts, client: number): ClientGraph {
  const graph = clients[client];
  if (graph === undefined) throw new RangeError(`there is no client ${client}`);
  return graph;
}

/** Situations that the model checker for leases is expected to reach. */
type Observation =
  | 'leader-changed'
  | 'client-suspended'
  | 'promoted-in-the-ending-entry'
  | 'expiry-beaten-by-renewal'
  | 'expiry-before-its-time'
  | 'renewal-of-an-ended-lease'
  | 'duplicate-applied'
  | 'ending-told'
  | 'stale-write-refused-by-key'
  | 'stale-write-refused-by-fence'
  | 'stale-write-refused-by-resource'
  | 'two-believe';

/** Counts the explored transitions by kind. */
export class Observations {
  readonly #counts = new Map<Observation, number>();

  note(observation: Observation): void {
    this.#counts.set(observation, (this.#counts.get(observation) ?? 0) + 1);
  }

  count(observation: Observation): number {
    return this.#counts.get(observation) ?? 0;
  }
}

/**
 * The timestamp that the leader would give a new entry, in time steps of `STEP_MS`. Undefined if
 * there is no leader.
 */
export function stampStep({ leader, step }: LeaseState): number | undefined {
  switch (leader.type) {
    case 'first':
      return step;
    case 'none':
      return undefined;
    case 'second':
      return step - leader.behind;
    default:
      return leader satisfies never;
  }
}

/** Logs and applies a command at the current cluster time. Returns undefined without a leader. */
export function append(
  parts: LeaseParts,
  state: LeaseState,
  command: LoggedCommand,
): { readonly state: LeaseState; readonly applied: Applied } | undefined {
  const atStep = stampStep(state);
  if (atStep === undefined) return undefined;
  const applied = parts.machine.apply(state.machine, atStep, command);
  return { state: entered(parts, state, applied, command), applied };
}

/** Logs and applies each command that the leader decided on, at the current cluster time. */
export function appendDecided(parts: LeaseParts, state: LeaseState): LeaseState | undefined {
  const atStep = stampStep(state);
  if (atStep === undefined || state.decided === undefined) return undefined;
  let next: LeaseState = { ...state, decided: undefined };
  for (const payload of state.decided.payloads) {
    const applied = parts.machine.applyPayload(next.machine, atStep, payload);
    next = entered(parts, next, applied, parts.machine.commandOf(payload));
  }
  return next;
}

/** Returns the state after an entry was applied, with any grant notification sent. */
function entered(
  parts: LeaseParts,
  state: LeaseState,
  { node, granted }: Applied,
  command: LoggedCommand,
): LeaseState {
  note(parts, state, node, command);
  const before = state.machine;
  const extendedAt = state.extendedAt.map((at, client) => {
    const endsAtMs = endOf(node, client);
    return endsAtMs !== undefined && endsAtMs !== endOf(before, client) ? state.step : at;
  });
  const clients =
    granted === undefined
      ? state.clients
      : state.clients.map((client, at) =>
          at === granted.client ? graphOf(parts, at).grantPushed(client, granted.token) : client,
        );
  const shortened = shortenedInTrueTime(parts, state, node, command);
  return { ...state, machine: node, clients, extendedAt, broken: state.broken ?? shortened };
}

/** The cluster time at which a client's lease expires, in milliseconds. */
function endOf(node: MachineNode, client: number): number | undefined {
  const lease = node.view.leases[client];
  return lease === undefined ? undefined : node.atStep * STEP_MS + lease.remainingMs;
}

/** L7: no lease expires early in true time, regardless of leader changes and their clocks. */
function shortenedInTrueTime(
  { config }: LeaseParts,
  state: LeaseState,
  node: MachineNode,
  command: LoggedCommand,
): Violation | undefined {
  if (command.stamp !== undefined) return undefined;
  for (const [client, extendedAt] of state.extendedAt.entries()) {
    const isOver = endOf(state.machine, client) !== undefined && endOf(node, client) === undefined;
    const lived = state.step - extendedAt;
    if (!isOver || lived >= config.ttlSteps) continue;
    const name = clientName(client);
    return broken('L7', `the lease of ${name} expired ${lived} steps after it was extended`);
  }
  return undefined;
}

function note(
  { observations }: LeaseParts,
  { machine }: LeaseState,
  node: MachineNode,
  { command, stamp }: LoggedCommand,
): void {
  const { leases } = machine.view;
  const isOver = (client: number): boolean =>
    leases[client] !== undefined && node.view.leases[client] === undefined;
  const { holder } = machine.past;
  if (holder !== 0 && node.past.holder > holder) observations.note('promoted-in-the-ending-entry');
  if (command.type === 'expire-leases') {
    for (const [client, lease] of leases.entries()) {
      const named = command.leases.find(({ lease: id }) => id === lease?.lease);
      if (named === undefined || isOver(client)) continue;
      const renewed = machine.past.leases[client]?.renewals !== named.renewals;
      observations.note(renewed ? 'expiry-beaten-by-renewal' : 'expiry-before-its-time');
    }
  }
  if (command.type === 'lease-renew' && stamp !== undefined) {
    const client = stamp.session.charCodeAt(stamp.session.length - 1) - 65;
    if (machine.past.leases[client]?.ended) observations.note('renewal-of-an-ended-lease');
  }
}
