import type { EventQueue } from '../../kernel/event-queue.js';
import type { NodeTarget, StormCommand } from './command.js';
import type { StormEvent } from './events.js';
import type { Listeners } from './listeners.js';
import type { StormPlan } from './plan.js';

type ClientCommandType =
  | 'operate'
  | 'cut-client'
  | 'mend-client'
  | 'reset-client'
  | 'freeze-client'
  | 'thaw-client'
  | 'kill-client'
  | 'start-client'
  | 'jump-client-clock';

/** The simulation commands that act on clients. All other commands act on the simulated cluster. */
export type ClientCommand = Extract<StormCommand, { readonly type: ClientCommandType }>;

export interface PoolDependencies extends Listeners {
  /** `seed` determines the clients' random choices, and `profile` their number and network. */
  readonly plan: StormPlan;
  readonly eventQueue: EventQueue;
  /** The node addresses, by position. */
  readonly addresses: readonly string[];
  /** The address of a command's current target, if there is one. */
  addressOf(target: NodeTarget): string | undefined;
  /** Counts, checks and records; never throws. */
  observe(event: StormEvent): void;
  /** Call this after client code has run, so that its promises settle before the next event. */
  touched(): void;
}
