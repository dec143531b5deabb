import type { Client, Leadership } from '@raftd/client';
import type { RandomStream } from '../../kernel/random.js';
import type { CallLog } from './call-log.js';
import type { SubscriptionType } from './operation.js';

/**
 * A leadership that a simulated client has won. The client uses it to write to a simulated resource
 * outside the cluster, which checks fencing tokens.
 */
export interface Holding {
  readonly leadership: Leadership;
  /** Whether the external resource has refused the token, which stops even a careless worker. */
  readonly isFenced: boolean;
  /**
   * Sends a write to the external resource, where it arrives later. `asked` says whether
   * `assertHeld()` passed right before.
   */
  write(asked: boolean): void;
}

/** The client process state that operations use. */
export interface Worker {
  readonly name: string;
  readonly client: Client;
  readonly callLog: CallLog;
  readonly rng: RandomStream;
  /** The highest revision that this process has seen. */
  revisionSeen: number;
  /** Reads the client's own monotonic clock. */
  nowMs(): number;
  /** Whether the fault phase is over, so that operations should finish. */
  readonly isWindingDown: boolean;
  /** Waits for the delay or the end of the fault phase. Never resolves in a killed process. */
  rest(ms: number): Promise<void>;
  /** The callback form of `rest`. Returns a function that cancels it. */
  afterRest(ms: number, callback: () => void): () => void;
  /**
   * Calls back when a subscription should end, and returns a function that cancels this. One of
   * each kind, and all that are open in the liveness phase, last until the end of the run.
   */
  afterWatching(kind: SubscriptionType, ms: number, callback: () => void): () => void;
  /** Records a won leadership or permit, and later its end. */
  hold(leadership: Leadership, permits?: number): Holding;
  /** The leaderships that this client believes it holds, oldest first. */
  readonly holdings: readonly Holding[];
  /** Connects a second client in the same process. */
  connect(): Promise<Client>;
}
