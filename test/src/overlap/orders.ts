import type { Hold, Refusal } from './evidence.js';

/** A message from the test to a worker or to its preloaded machine.ts. */
export type Order =
  | {
      readonly type: 'stand';
      readonly election: string;
      readonly ttlMs: number;
      readonly graceMs: number | undefined;
    }
  /** Holds up the event loop for so long. */
  | { readonly type: 'block'; readonly ms: number }
  /** From that moment of the host's monotonic clock on the wall clock is off by so much more. */
  | { readonly type: 'step-clock'; readonly atNs: bigint; readonly byMs: number }
  /** Writers may go on until they have been refused, but no longer than this. */
  | { readonly type: 'report'; readonly patienceMs: number };

export type Answer =
  | { readonly type: 'ready' }
  | { readonly type: 'unblocked'; readonly atNs: bigint }
  | { readonly type: 'clock-set' }
  | {
      readonly type: 'report';
      readonly holds: readonly Hold[];
      readonly refusals: readonly Refusal[];
    };
