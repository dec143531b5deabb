import type { LeaseId, RenewalResult } from '@raftd/protocol';
import type { CoreOptions } from '../core/core-options.js';
import type { Instant } from '../time/instant.js';
import type { RenewalMetrics } from '../leases/renewal-metrics.js';
import type { Security } from '../security/options.js';

/** What the keep-alive thread needs to serve a client. It must be cloneable. */
export interface WorkerTask {
  /** The addresses of the nodes, as HOST:PORT. */
  readonly addresses: readonly string[];
  readonly options: CoreOptions;
  readonly security?: Security;
  /** Renewals stop when the main thread's last heartbeat is older than this. */
  readonly blockedMaxMs: number;
  /** The shared memory of the main thread's `Heartbeat`. */
  readonly pulse: SharedArrayBuffer;
}

/** A message from the main thread to the keep-alive thread. */
export type WorkerCommand =
  | {
      readonly type: 'keep';
      readonly lease: LeaseId;
      readonly instance?: string | undefined;
      readonly ttlMs: number;
      /** When the command that created the lease was first sent, on the main thread's clock. */
      readonly sentAtMs: number;
      /** The buffer of the lease's `LeaseMemory`. */
      readonly memory: SharedArrayBuffer;
    }
  | { readonly type: 'drop'; readonly lease: LeaseId }
  /**
   * Implements `onStuck: 'exit'`: the thread kills the process if the holder's callback keeps
   * running after this lease may have expired.
   */
  | { readonly type: 'guard'; readonly lease: LeaseId };

/** A message from the keep-alive thread to the main thread. */
export type WorkerReport =
  /** The thread has connected, or with `background`, has started. */
  | { readonly type: 'ready'; readonly canKill?: boolean }
  | {
      readonly type: 'renewed';
      readonly result: RenewalResult;
      readonly instance?: string | undefined;
      readonly sentAt: Instant;
      /** The thread's `LeaseLoad.unitRatio`, which says how costly its renewals are. */
      readonly unitRatio: number;
      readonly renewals: RenewalMetrics;
    }
  /**
   * The thread lost its connection, so the lease may be at risk until the next renewal succeeds.
   */
  | { readonly type: 'shaken'; readonly lease: LeaseId; readonly atMs: number };

/** What the keep-alive thread is to do for one of the clients that it serves. */
export type ClientOrder =
  | WorkerCommand
  /** `trusted` has the main thread's default CAs, if the client uses them. */
  | { readonly type: 'start'; readonly task: WorkerTask; readonly trusted: string[] | undefined }
  | { readonly type: 'stop' };

/**
 * A message to the keep-alive thread. `nowMs` is the main thread's monotonic clock. A message
 * without an order answers `read-clock`.
 */
export interface ToThread {
  readonly nowMs: number;
  readonly client?: number | undefined;
  readonly order?: ClientOrder | undefined;
}

/** A message to the main thread. `read-clock` asks for a reading of its monotonic clock. */
export type FromThread =
  | { readonly client: number; readonly report: WorkerReport }
  | { readonly client: number; readonly startError: unknown }
  | 'read-clock';
