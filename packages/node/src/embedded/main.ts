// The process of an embedded node. It ends when the application closes it, or with the application.

import { withHeapTuning } from '../host/heap-tuning.js';
import { bundledMessage, type Report } from './messages.js';

// A terminal or a process manager sends these signals to the application's children too. The node
// must outlive them, because the application still needs the cluster to release its locks.
const SIGNALS = ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2'] as const;
for (const signal of SIGNALS) process.on(signal, () => undefined);

const LAST_STEPS = 10;
const STEP_MS = 10;

/**
 * Exits after `steps` short timers. The node needs several event loop iterations to pass on the
 * lock releases that the application's client has sent. On a busy host, one long timer could fire
 * before those iterations have run.
 */
function exitAfter(steps: number): void {
  if (steps === 0) process.exit(0);
  setTimeout(exitAfter, STEP_MS, steps - 1);
}

// Exit without a transfer of leadership, so that a restarted application finds the port and the
// data directory free. The other nodes see the closed connections and elect a leader at once.
process.on('disconnect', () => exitAfter(LAST_STEPS));
if (!process.connected) process.exit(0);

void withHeapTuning(() => import('./run.js')).then(
  ({ runEmbedded }) => runEmbedded(SIGNALS),
  (error: NodeJS.ErrnoException) => {
    // A packager has copied this program without its libraries.
    if (error.code !== 'MODULE_NOT_FOUND') throw error;
    const message = bundledMessage(`a library (${error.message.split('\n')[0]})`);
    const report: Report = { type: 'failed', code: 'BUNDLED', message };
    process.send?.(report, undefined, {}, () => process.exit(1));
  },
);
