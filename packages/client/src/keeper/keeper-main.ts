import { parentPort, workerData } from 'node:worker_threads';
import { prepareAbort } from './abort.js';
import { Keeper, type KeeperOrder } from './keeper.js';
import type { KeeperStart } from './keeper-thread.js';
import { isInitProcess, killProcess, uptimeMs } from '../own-process.js';
import { SILENT } from '../ports.js';
import { realPorts } from '../real-ports.js';

/** The entry point of the keep-alive thread. It uses the main thread's monotonic clock. */
const { task, originMs } = workerData as KeeperStart;
const ports = realPorts(SILENT);
const keeper = new Keeper(
  {
    ...ports,
    clock: { ...ports.clock, monotonicMs: () => uptimeMs() - originMs },
    report: (report) => parentPort?.postMessage(report),
    killProcess: isInitProcess() ? prepareAbort() : killProcess,
  },
  task,
);
parentPort?.on('message', (order: KeeperOrder) => keeper.onOrder(order));
