import type { EventQueue } from '../../../kernel/event-queue.js';
import type { StormEvent } from '../events.js';
import type { FaultKind } from '../fault-kind.js';
import type { Listeners } from '../listeners.js';
import type { StormPlan } from '../plan.js';

export interface PeerNetworkOptions {
  readonly eventQueue: EventQueue;
  readonly plan: StormPlan;
  readonly listeners: Listeners;
  readonly observe: (event: StormEvent) => void;
  readonly onFault: (kind: FaultKind) => void;
}
