import { performance } from 'node:perf_hooks';
import { Worker } from 'node:worker_threads';
import type { StartKeeper } from '../base/ports.js';
import { ignoreAtExit } from '../base/process-exit.js';
import type { FromThread, ThreadStart, ToThread, WorkerCommand, WorkerTask } from './messages.js';

/** Starts the keep-alive thread. */
export const startKeeper: StartKeeper = (task, { onReport, onEnd }) => {
  let worker: Worker | undefined;
  let ended = false;
  const end = (error: unknown): void => {
    if (!ended) onEnd(error);
    ended = true;
  };
  // `worker` is always set by the time of a command, because `connect()` waits for the thread to
  // start.
  const post = (command?: WorkerCommand): void =>
    worker?.postMessage({ nowMs: performance.now(), command } satisfies ToThread);
  const start = async (): Promise<void> => {
    // Load the thread's script on demand, because it is large and most programs do not use it.
    const { WORKER_SOURCE } = await import('./worker-source.js');
    if (ended) return;
    worker = createWorker(WORKER_SOURCE, task);
    ignoreAtExit(worker);
    worker.on('message', (message: FromThread) =>
      message === 'read-clock' ? post() : onReport(message),
    );
    worker.on('error', end);
    worker.on('exit', (code) => end(new Error(`the thread exited with code ${code}`)));
    // The thread must not keep the process alive. While a lease is held, the main thread keeps it
    // alive.
    worker.unref();
  };
  start().catch(end);
  return {
    post,
    stop: () => {
      ended = true;
      void worker?.terminate();
    },
  };
};

function createWorker(source: string, task: WorkerTask): Worker {
  if (source === '')
    throw new Error('the keep-alive thread is not built: run node scripts/setup.mjs');
  const workerData: ThreadStart = { task, nowMs: performance.now() };
  // Clear `execArgv`: the main program's flags, such as --input-type, do not suit this script.
  return new Worker(source, { eval: true, workerData, execArgv: [], name: 'raftd keep-alive' });
}
