import type { ClientGraph } from './client-graph.js';
import type { LeaseConfig } from './lease-config.js';
import type { LeaseCommands } from './lease-commands.js';
import type { ReplicatedMachine } from './replicated-machine.js';
import type { Observations } from './observations.js';

/** The objects that all states share while the model checker explores one `LeaseConfig`. */
export interface LeaseParts {
  readonly config: LeaseConfig;
  readonly commands: LeaseCommands;
  readonly machine: ReplicatedMachine;
  /** One graph per client. */
  readonly clients: readonly ClientGraph[];
  readonly sightings: Observations;
}

export function graphOf({ clients }: LeaseParts, client: number): ClientGraph {
  const graph = clients[client];
  if (graph === undefined) throw new RangeError(`there is no client ${client}`);
  return graph;
}
