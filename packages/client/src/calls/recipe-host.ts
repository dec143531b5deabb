import { isTransient } from '../base/error-classes.js';
import type { CallOptions } from './call.js';
import type { CallSender } from './typed-calls.js';
import type { Election } from '../elections/election.js';
import type { Lock } from '../locks/lock.js';
import type { Holdings } from '../process/holdings.js';
import type { Group } from '../groups/group.js';
import type { AttemptKeepAlive } from '../keep-alive-thread/attempt-keep-alive.js';
import type { KeyValue } from '../keys/key-value.js';
import type { KeyRange } from '../keys/keys.js';
import type { PutOptions } from '../keys/kv.js';
import type { RangePage } from '../keys/range.js';
import type { Txn, TxnResult } from '../keys/txn.js';
import type { Auth } from '../operators/auth.js';
import type { Members } from '../operators/members.js';
import type { ClusterStatus } from '../operators/status.js';
import type { ClientPorts } from '../base/ports.js';
import { pause } from '../time/waiting.js';
import { warnIfNoSpace } from '../warnings/no-space.js';
import type { OutageWarning } from '../warnings/outage.js';
import type { StartSlots } from '../work/start-slots.js';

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
    put(key: string, value: string, options: PutOptions): Promise<unknown>;
    observe(
      range: KeyRange,
      options: Pick<CallOptions, 'signal'>,
    ): AsyncIterable<readonly KeyValue[]>;
    status(options: CallOptions): Promise<ClusterStatus>;
  };
  /** The client's namespace and a slash, or ''. */
  readonly prefix: string;
  readonly requests: CallSender;
  readonly holdings: Holdings;
  readonly outage: OutageWarning;
  /** The slots that the client's jobs share. */
  readonly slots: StartSlots;
  readonly attempts: AttemptKeepAlive | undefined;
  readonly ports: Pick<ClientPorts, 'clock' | 'timers' | 'log' | 'random' | 'randomId' | 'process'>;
  /** Whether the client is connected to a Raft leader. */
  hasLeader(): boolean;
  readonly metrics: { duplicateJobAttempts: number };
}

/** The mean delay. It varies, so that the jobs of a worker do not all retry together. */
const RETRY_MS = 250;

/**
 * Retries a call after temporary errors, without a limit. So that the retries stop, `call` must
 * throw a permanent error once its leadership ends or its signal aborts.
 */
export async function retryTransient<T>(
  { ports }: Pick<RecipeHost, 'ports'>,
  call: () => Promise<T>,
): Promise<T> {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (!isTransient(error)) throw error;
      warnIfNoSpace(ports.clock, error);
      ports.log.warn({ event: 'request_retry', err: error }, 'a request failed; retrying');
    }
    await pause(ports.timers, RETRY_MS * (0.5 + ports.random()), []);
  }
}
