import { RaftdError } from '@raftd/client';
import { Stopped, type WatchEventSeen } from '../call-log.js';
import { electionName } from '../names.js';
import type { ClientOperation, SubscriptionType } from '../operation.js';
import type { Worker } from '../worker.js';

type Observe = Extract<ClientOperation, { readonly type: 'observe' }>;

/** An operation that runs until it is cancelled. */
type Subscribing = Extract<ClientOperation, { readonly type: SubscriptionType }>;

/** Observes an election for a while. */
export async function observe(worker: Worker, operation: Observe): Promise<void> {
  const election = electionName(operation.election);
  const watch = worker.callLog.watchOpened({ type: 'election', election });
  await follow(worker, watch, operation, async (signal, see) => {
    for await (const { token } of worker.client.election(election).observe({ signal })) {
      see({ type: 'leader', token });
    }
  });
}

/** Reads a subscription until its time is up, it fails, or the client closes it. */
export async function follow(
  worker: Worker,
  watch: number,
  { type, forMs }: Subscribing,
  read: (signal: AbortSignal, see: (event: WatchEventSeen) => void) => Promise<void>,
): Promise<void> {
  const { callLog } = worker;
  const stop = new AbortController();
  const cancel = worker.afterWatching(type, forMs, () => stop.abort(new Stopped('unsubscribed')));
  let code: string | undefined;
  try {
    await read(stop.signal, (event) => callLog.watchEvent(watch, event));
  } catch (error) {
    if (error instanceof RaftdError) code = error.code;
    else if (!(error instanceof Stopped)) throw error;
  }
  cancel();
  callLog.watchClosed(watch, code);
}
