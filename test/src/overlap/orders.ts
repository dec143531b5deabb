import type { Hold, Refusal } from './evidence.js';

/** A message from the test to a worker or to its preloaded machine.ts. */
export type Order =
  | {
      readonly type: 'stand';
      readonly election: string;
      readonly ttlMs: number;
      readonly graceMs: number | undefined;
      /** Leads in the body of `run()`, instead of through `campaign()`. */
      readonly hasBody: boolean;
    }
  /** Blocks the event loop for `ms`. */
  | { readonly type: 'block'; readonly ms: number }
  /** Throws outside the body, works for `ms` in an `exit` listener, and reports from there. */
  | { readonly type: 'crash'; readonly ms: number }
  /** Steps the wall clock by `byMs` when the host's monotonic clock reaches `atNs`. */
  | { readonly type: 'step-clock'; readonly atNs: bigint; readonly byMs: number }
  /** Requests the report. The writers first continue until refused, for at most `patienceMs`. */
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
