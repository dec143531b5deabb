import { parentPort, workerData } from 'node:worker_threads';
import { isInitProcess, killProcess } from '../base/own-process.js';
import { SILENT } from '../base/ports.js';
import { realPorts } from '../core/real-ports.js';
import { prepareAbort } from './abort.js';
import { MainClock } from './main-clock.js';
import type { FromThread, ThreadStart, ToThread } from './messages.js';
import { KeepAliveWorker } from './worker.js';

// The entry point of the keep-alive thread.

/** How many readings of the main thread's clock to request at the start. Each command adds one. */
const CLOCK_READINGS = 16;

const { task, nowMs } = workerData as ThreadStart;
const ports = realPorts(SILENT, task.security);
const mainClock = new MainClock(() => ports.clock.monotonicMs(), nowMs);
const send = (message: FromThread): void => parentPort?.postMessage(message);
// Only `keepAlive: 'worker'` kills, and `prepareAbort` changes the whole process.
const mayKill = task.options.threadRenews === 'all';
const worker = new KeepAliveWorker(
  {
    ...ports,
    clock: { ...ports.clock, monotonicMs: () => mainClock.nowMs() },
    report: send,
    killProcess: mayKill && isInitProcess() ? prepareAbort() : killProcess,
  },
  task,
);
let readings = 0;
parentPort?.on('message', ({ nowMs, command }: ToThread) => {
  mainClock.onReading(nowMs);
  if (command !== undefined) return worker.onCommand(command);
  readings += 1;
  if (readings < CLOCK_READINGS) send('read-clock');
});
send('read-clock');
