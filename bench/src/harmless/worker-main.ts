import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

import type * as Library from '@raftd/client';
import type * as Internal from '@raftd/client/internal';

// The worker under test. It holds one lock, and takes another when its parent tells it to.

export interface WorkerTask {
  /** The URL of the client's entry point. */
  readonly clientModule: string;
  /** For each node's address, the address that reaches it over the worker's link. */
  readonly routes: Readonly<Record<string, string>>;
  readonly blocksEventLoop: boolean;
  readonly transfersLargeValues: boolean;
}

export interface WorkerResult {
  /** How long the attempt to acquire the free lock took. */
  readonly grantMs: number;
  readonly failure: string | undefined;
}

const SLICE_MS = 200;
const READS = 16;
/** Longer than the default TTL, so that the lock needs renewals. */
const HOLD_MS = 10_500;

const task = JSON.parse(process.argv[2] ?? '') as WorkerTask;
const { connectWith } = (await import(task.clientModule)) as typeof Library;
const { realPorts } = (await import(
  new URL('internal.js', task.clientModule).href
)) as typeof Internal;
const ignore = (): void => undefined;
const real = realPorts({ debug: ignore, info: ignore, warn: ignore, error: ignore });
const dial: Library.Dial = (options) =>
  real.dial({ ...options, address: task.routes[options.address] ?? options.address });

function work(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, SLICE_MS);
  setImmediate(work);
}

function write(): void {
  client.put('own', new Uint8Array(2 ** 20)).then(write, write);
}

process.on('disconnect', () => process.exit());
const client = await connectWith({ ...real, dial }, Object.keys(task.routes));
const held = await client.lock('held').acquire();
const holding = sleep(HOLD_MS);
if (task.blocksEventLoop) work();
if (task.transfersLargeValues) {
  for (let count = 0; count < READS; count += 1) client.get('value').catch(ignore);
  write();
}
process.send?.('holding');

await once(process, 'message');
const startedAtMs = performance.now();
const free = await client
  .lock('free')
  .acquire()
  .catch((error: unknown) => `the free lock was refused: ${String(error)}`);
const grantMs = performance.now() - startedAtMs;
await holding;
const isKept = held.held && (typeof free === 'string' || free.held);
const lost = isKept ? undefined : `the ${held.held ? 'new' : 'held'} lock was lost`;
process.send?.({ grantMs, failure: typeof free === 'string' ? free : lost } satisfies WorkerResult);
