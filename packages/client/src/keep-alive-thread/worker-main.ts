import { performance } from 'node:perf_hooks';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { isDeepStrictEqual } from 'node:util';
import { parentPort, workerData } from 'node:worker_threads';
import { isInitProcess, killProcess } from '../process/own-process.js';
import { SILENT } from '../base/ports.js';
import { realPorts } from '../core/real-ports.js';
import { prepareAbort } from './abort.js';
import { MainClock } from './main-clock.js';
import type { FromThread, ToThread, WorkerTask } from './messages.js';
import { KeepAliveWorker, type WorkerPorts } from './worker.js';

// The entry point of the keep-alive thread.

/** How many readings of the main thread's clock to request at the start. Each command adds one. */
const CLOCK_READINGS = 16;

const { nowMs } = workerData as ToThread;
const mainClock = new MainClock(() => performance.now(), nowMs);
const send = (message: FromThread): void => parentPort?.postMessage(message);
const workers = new Map<number, KeepAliveWorker>();

function start(client: number, task: WorkerTask, trusted: string[] | undefined): void {
  // Each thread has its own default CAs. OpenSSL's store is in no list, and must not be replaced.
  if (trusted && !isDeepStrictEqual(trusted, getCACertificates()))
    setDefaultCACertificates(trusted);
  const ports = realPorts(SILENT, task.security);
  // Only `keepAlive: 'worker'` kills, and `prepareAbort` changes the whole process.
  const mayKill = task.options.threadRenews === 'all';
  const own: WorkerPorts = {
    ...ports,
    clock: { ...ports.clock, monotonicMs: () => mainClock.nowMs() },
    report: (report) => send({ client, report }),
    killProcess: mayKill && isInitProcess() ? prepareAbort() : killProcess,
  };
  workers.set(client, new KeepAliveWorker(own, task));
}

let readings = 0;
parentPort?.on('message', ({ nowMs, client = 0, order }: ToThread) => {
  mainClock.onReading(nowMs);
  if (order?.type === 'start') {
    try {
      return start(client, order.task, order.trusted);
    } catch (startError) {
      // As with a certificate file that is gone. The other clients must keep their thread.
      return send({ client, startError });
    }
  }
  if (order?.type === 'stop') {
    workers.get(client)?.close();
    workers.delete(client);
    return;
  }
  if (order !== undefined) return workers.get(client)?.onCommand(order);
  readings += 1;
  if (readings < CLOCK_READINGS) send('read-clock');
});
send('read-clock');
