import type { CallOptions } from '../calls/call.js';
import type { Caller } from '../calls/caller.js';
import type { Election } from '../elections/election.js';
import type { Lock } from '../elections/lock.js';
import { isTransient } from '../base/errors.js';
import type { Holdings } from '../base/holdings.js';
import type { Group } from '../groups/group.js';
import type { KeyValue } from '../keys/key-value.js';
import type { KeyRange } from '../keys/keys.js';
import type { RangePage } from '../keys/range.js';
import type { Txn, TxnResult } from '../keys/txn.js';
import type { Auth } from '../operators/auth.js';
import type { Members } from '../operators/members.js';
import type { ClusterStatus } from '../operators/status.js';
import type { ClientPorts } from '../base/ports.js';
import { pause } from '../time/waiting.js';
import { warnIfNoSpace } from '../warnings/no-space.js';
import type { ConnectionState } from '../watches/connection-states.js';

/** What `schedule()` and `shards()` need: part of the public client API, a clock and a logger. */
export interface RecipeHost {
  readonly client: {
    readonly members: Pick<Members, 'list'>;
    readonly auth: Pick<Auth, 'status'>;
    election(name: string): Election;
    lock(name: string): Lock;
    group(name: string): Group;
    get(key: string, options: CallOptions): Promise<KeyValue | undefined>;
    range(range: KeyRange, options: CallOptions): AsyncIterable<RangePage>;
    rangeAll(range: KeyRange, options: CallOptions): Promise<RangePage>;
    txn(txn: Txn, options?: CallOptions): Promise<TxnResult>;
    states(options: Pick<CallOptions, 'signal'>): AsyncIterable<ConnectionState>;
    observe(
      range: KeyRange,
      options: Pick<CallOptions, 'signal'>,
    ): AsyncIterable<readonly KeyValue[]>;
    status(options: CallOptions): Promise<ClusterStatus>;
  };
  readonly requests: Caller;
  readonly holdings: Holdings;
  readonly ports: Pick<ClientPorts, 'clock' | 'timers' | 'log' | 'randomId'>;
  readonly metrics: { duplicateJobAttempts: number };
}

const RETRY_MS = 250;

/** How long to wait before user code that has failed `earlier` + 1 times in a row runs again. */
export function retryDelayMs(earlier: number): number {
  return Math.min(1_000 * 2 ** earlier, 60_000);
}

/**
 * Retries a call after temporary errors, without a limit. So that the retries stop, `call` must
 * throw a permanent error once its leadership ends or its signal aborts.
 */
export async function retryTransient<T>({ ports }: RecipeHost, call: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (!isTransient(error)) throw error;
      warnIfNoSpace(ports.clock, error);
      ports.log.warn({ event: 'request_retry', err: error }, 'a request failed; retrying');
    }
    await pause(ports.timers, RETRY_MS, []);
  }
}
