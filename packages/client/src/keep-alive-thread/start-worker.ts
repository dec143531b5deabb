import { performance } from 'node:perf_hooks';
import { Worker } from 'node:worker_threads';
import { environmentOfProcess } from '../base/own-process.js';
import type { StartKeeper } from '../base/ports.js';
import { ignoreAtExit } from '../base/process-exit.js';
import type { FromThread, ThreadStart, ToThread, WorkerCommand, WorkerTask } from './messages.js';

/**
 * The flags in NODE_OPTIONS that each thread has for itself, and that affect its connections or
 * warnings. The thread gets no others, because they may preload the application's modules.
 */
const THREAD_FLAGS = [
  /--(dns.result.order|network.family.\S+timeout|disable.warning)[=\s]+("[^"]*"|[^\s"]+)/g,
  /--(no.)?(network.family.autoselection|use.system.ca|warnings|deprecation)(?![\w-])/g,
  /--tls.m(in|ax).v1\.\d/g,
];

/** Starts the keep-alive thread. */
export const startKeeper: StartKeeper = (task, { onReport, onEnd }) => {
  let worker: Worker | undefined;
  let ended = false;
  const end = (error: unknown): void => {
    if (!ended) onEnd(error);
    ended = true;
  };
  /** The commands that were posted while the script was loading. */
  const early: (WorkerCommand | undefined)[] = [];
  const post = (command?: WorkerCommand): void => {
    if (worker === undefined) early.push(command);
    else worker.postMessage({ nowMs: performance.now(), command } satisfies ToThread);
  };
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
    for (const command of early.splice(0)) post(command);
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
  const { NODE_OPTIONS = '', ...variables } = environmentOfProcess();
  const start = (flags: readonly string[]): Worker =>
    new Worker(source, {
      eval: true,
      workerData,
      // The main program's flags, such as --input-type, do not suit this script.
      execArgv: [],
      env: { ...variables, NODE_OPTIONS: flags.join(' ') },
      name: 'raftd keep-alive',
    });
  const flags = THREAD_FLAGS.flatMap((flag) => NODE_OPTIONS.match(flag) ?? []);
  try {
    return start(flags);
  } catch {
    // Node.js refuses this flag for a thread in the versions where it applies to the whole process.
    return start(flags.filter((flag) => !/use.system.ca/.test(flag)));
  }
}
