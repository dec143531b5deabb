import { RaftdError, type WatchEvent } from '@raftd/client';
import type { ClientOperation, SubscriptionType } from '../../storm/plan.js';
import { electionName, PLAIN_AND_LEASED_KEYS, keysBetween } from '../names.js';
import { sawRevision, seenRecord, Stopped, type WatchEventSeen, type Worker } from '../worker.js';

type Watch = Extract<ClientOperation, { readonly type: 'watch' }>;

const EVERYTHING_PERCENT = 30;
const FROM_THE_PAST_PERCENT = 30;
const PAST_REVISIONS = 60;

/** Watches keys for a while, sometimes from a past revision. */
export async function watch(worker: Worker, operation: Watch): Promise<void> {
  const { client, callLog, rng } = worker;
  const everything = rng.percent(EVERYTHING_PERCENT);
  const keys = everything ? PLAIN_AND_LEASED_KEYS : keysBetween(operation.from, operation.to);
  const isFromPast = rng.percent(FROM_THE_PAST_PERCENT) && worker.revisionSeen > 0;
  const past = worker.revisionSeen - Math.floor(rng.next() * PAST_REVISIONS);
  const fromRevision = isFromPast ? Math.max(1, past) : undefined;
  const number = callLog.watchOpened({ type: 'keys', ...keys, fromRevision });
  const onOpened = (from: number): void => callLog.watchEstablished(number, from);
  await follow(worker, number, operation, async (signal, see) => {
    for await (const event of client.watch(keys, { signal, fromRevision, onOpened })) {
      sawRevision(worker, event.revision);
      see(seen(event));
    }
  });
}

function seen(event: WatchEvent): WatchEventSeen {
  const { revision } = event;
  if (event.type === 'put') return { type: 'put', revision, record: seenRecord(event.record) };
  return { type: 'delete', revision, key: event.keyText, reason: event.reason };
}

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
async function follow(
  worker: Worker,
  watch: number,
  { type, forMs }: Subscribing,
  read: (signal: AbortSignal, see: (event: WatchEventSeen) => void) => Promise<void>,
): Promise<void> {
  const { callLog } = worker;
  const stop = new AbortController();
  const cancel = worker.onSubscriptionEnd(type, forMs, () =>
    stop.abort(new Stopped('unsubscribed')),
  );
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
