import type { PeerTransport } from '@raftd/server';
import type { EventQueue } from '../../../kernel/event-queue.js';
import type { StormEvent } from '../events.js';
import type { FaultKind } from '../fault-kind.js';
import type { Listeners } from '../listeners.js';
import type { StormPlan } from '../plan.js';
import type { StormProfile } from '../profile.js';

export interface PeerNetworkOptions {
  readonly eventQueue: EventQueue;
  readonly plan: StormPlan;
  readonly listeners: Listeners;
  readonly seed: number;
  readonly profile: StormProfile;
  readonly observe: (event: StormEvent) => void;
  readonly onFault: (kind: FaultKind) => void;
}

/** One process's outbound peer connections. */
export interface PeerDials extends PeerTransport {
  start(): void;
}
