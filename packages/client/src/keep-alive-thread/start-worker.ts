import { Worker } from 'node:worker_threads';
import { uptimeMs } from '../own-process.js';
import type { StartKeeper } from '../ports.js';
import type { WorkerCommand, WorkerReport, WorkerTask } from './messages.js';

export interface WorkerStart {
  readonly task: WorkerTask;
  /** The value of `uptimeMs()` when the main thread's monotonic clock was 0. */
  readonly originMs: number;
}

/** Starts the keep-alive thread. */
export const startKeeper: StartKeeper = (task, { onReport, onEnd }) => {
  let worker: Worker | undefined;
  let ended = false;
  const end = (error: unknown): void => {
    if (!ended) onEnd(error);
    ended = true;
  };
  const start = async (): Promise<void> => {
    // Load the thread's script on demand, because it is large and most programs do not use it.
    const { WORKER_SOURCE } = await import('./worker-source.js');
    if (ended) return;
    worker = createWorker(WORKER_SOURCE, task);
    worker.on('message', (report: WorkerReport) => onReport(report));
    worker.on('error', end);
    worker.on('exit', (code) => end(new Error(`the thread exited with code ${code}`)));
    // The thread must not keep the process alive. While a lease is held, the main thread keeps it
    // alive.
    worker.unref();
  };
  start().catch(end);
  return {
    // `worker` is always set by the time `post` is called, because `connect()` waits for the thread
    // to start.
    post: (order: WorkerCommand) => worker?.postMessage(order),
    stop: () => {
      ended = true;
      void worker?.terminate();
    },
  };
};

function createWorker(source: string, task: WorkerTask): Worker {
  if (source === '')
    throw new Error('the keep-alive thread is not built: run node scripts/setup.mjs');
  // Read `performance.now()` first, so that a delay between the two clock readings can only make
  // send times appear earlier, which shortens leases.
  const nowMs = performance.now();
  const workerData: WorkerStart = { task, originMs: uptimeMs() - nowMs };
  // Clear `execArgv`: the main program's flags, such as --input-type, do not suit this script.
  return new Worker(source, { eval: true, workerData, execArgv: [], name: 'raftd keep-alive' });
}
