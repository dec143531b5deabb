import { holdMs } from '@raftd/client/internal';
import type { Scope, StateWriter, Violation, Visit } from '../scope.js';
import { ClientGraph } from './client-graph.js';
import { clientMoves, clusterMoves, requestMoves } from './moves.js';
import { believesItHolds } from './client-node.js';
import { LeaseCommands } from './lease-commands.js';
import {
  clientStepMs,
  LEASE_CONFIG,
  LEASE_VARIANTS,
  type LeaseConfig,
  marginMs,
  promisesExclusion,
  STEP_MS,
} from './lease-config.js';
import {
  encodeLeaseState,
  graphOf,
  type LeaseParts,
  type LeaseState,
  Observations,
} from './lease-state.js';
import { broken, overlap } from './machine-rules.js';
import { ReplicatedMachine } from './replicated-machine.js';

export interface LeaseScope extends Scope<LeaseState> {
  /** How often the search has reached each expected situation. */
  readonly observations: Observations;
}

/**
 * The state space for an exhaustive search of leases and fencing under pauses and leader changes.
 * It uses the real coordinator and the real `HeldLease`. Time advances in steps, and messages have
 * arbitrary delays.
 */
export function leaseScope(variants: readonly Partial<LeaseConfig>[] = LEASE_VARIANTS): LeaseScope {
  return new BoundedLeaseScope(variants.map((bounds) => ({ ...LEASE_CONFIG, ...bounds })));
}

class BoundedLeaseScope implements LeaseScope {
  readonly name: string;
  readonly observations: Observations = new Observations();
  readonly #variants: readonly LeaseParts[];

  constructor(configs: readonly LeaseConfig[]) {
    this.name = configs[0]?.acquires === true ? 'lock' : 'lease';
    const { observations } = this;
    this.#variants = configs.map((config) => {
      const machine = new ReplicatedMachine(config);
      const clients = Array.from(
        { length: config.clients },
        (_, at) => new ClientGraph(config, at),
      );
      const commands = new LeaseCommands(config);
      return { config, commands, machine, clients, observations: observations };
    });
  }

  /** Returns the first variant's initial state. Each initial state leads to the next variant's. */
  initial(): LeaseState {
    return firstState(this.#parts(0), 0);
  }

  successors(state: LeaseState, visit: Visit<LeaseState>): void {
    const parts = this.#parts(state.variant);
    if (state.isInitial && state.variant + 1 < this.#variants.length) {
      const variant = state.variant + 1;
      visit(() => `variant ${variant}`, firstState(this.#parts(variant), variant));
    }
    const seen: LeaseState = state.isInitial ? { ...state, isInitial: false } : state;
    clusterMoves(parts, seen, visit);
    for (const [client, node] of seen.clients.entries()) {
      const actor = { parts, state: seen, client, node, graph: graphOf(parts, client), visit };
      requestMoves(actor);
      clientMoves(actor);
    }
  }

  encode(state: LeaseState, into: StateWriter): void {
    encodeLeaseState(state, into);
  }

  violation(state: LeaseState): Violation | undefined {
    const { config } = this.#parts(state.variant);
    const shown = state.broken ?? state.machine.violation ?? this.#overlap(state, config);
    return (
      shown ?? (state.isInitial && promisesExclusion(config) ? unsafeMargin(config) : undefined)
    );
  }

  #parts(variant: number): LeaseParts {
    const parts = this.#variants[variant];
    if (parts === undefined) throw new RangeError(`there is no variant ${variant}`);
    return parts;
  }

  /** L4: two clients never act as the holder at the same time. */
  #overlap({ clients, step }: LeaseState, config: LeaseConfig): Violation | undefined {
    let first = -1;
    for (const [client, node] of clients.entries()) {
      if (!believesItHolds(node)) continue;
      if (first === -1) {
        first = client;
        continue;
      }
      this.observations.note('two-believe');
      return promisesExclusion(config) ? overlap(first, client, step) : undefined;
    }
    return undefined;
  }
}

/**
 * Returns a variant's initial state, in which the first client requests its lease at time 0. This
 * loses no behavior, because the clients are symmetric.
 */
function firstState({ machine, clients }: LeaseParts, variant: number): LeaseState {
  return {
    variant,
    isInitial: true,
    step: 0,
    machine: machine.first(),
    leader: { type: 'first' },
    decided: undefined,
    clients: clients.map((graph, at) =>
      at === 0 ? graph.askForLease(graph.first(), 0) : graph.first(),
    ),
    extendedAt: clients.map(() => -1),
    resource: 0,
    duplicates: 0,
    pauses: 0,
    leaderChanges: 0,
    foreignEnds: 0,
    broken: undefined,
  };
}

/**
 * Checks that on the slowest allowed clock, a client stops a full margin before the fastest leader
 * can expire its lease. The margin is for timer granularity, so drift must not use it.
 */
function unsafeMargin(config: LeaseConfig): Violation | undefined {
  const ttlMs = config.ttlSteps * STEP_MS;
  const endsMs = config.ttlSteps * clientStepMs(config);
  const spareMs = endsMs - holdMs(ttlMs) - marginMs(ttlMs);
  if (spareMs > -1e-6) return undefined;
  const heldMs = holdMs(ttlMs).toFixed(1);
  return broken(
    'L4',
    `a ${ttlMs} ms lease can end at ${endsMs.toFixed(1)} but is held to ${heldMs}`,
  );
}
