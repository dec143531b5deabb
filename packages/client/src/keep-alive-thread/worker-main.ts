import { parentPort, workerData } from 'node:worker_threads';
import { isInitProcess, killProcess, uptimeMs } from '../own-process.js';
import { SILENT } from '../ports.js';
import { realPorts } from '../real-ports.js';
import { prepareAbort } from './abort.js';
import type { WorkerCommand } from './messages.js';
import type { WorkerStart } from './start-worker.js';
import { KeepAliveWorker } from './worker.js';

/** The entry point of the keep-alive thread. It uses the main thread's monotonic clock. */
const { task, originMs } = workerData as WorkerStart;
const ports = realPorts(SILENT, task.security);
const worker = new KeepAliveWorker(
  {
    ...ports,
    clock: { ...ports.clock, monotonicMs: () => uptimeMs() - originMs },
    report: (report) => parentPort?.postMessage(report),
    killProcess: isInitProcess() ? prepareAbort() : killProcess,
  },
  task,
);
parentPort?.on('message', (order: WorkerCommand) => worker.onCommand(order));
