import { onSignals, STOP_SIGNALS, USER_SIGNALS } from '../../signals.js';
import { whyNotRunnable } from './runnable.js';
import { lateBy, WatchedCommand } from './watched-command.js';
import type { ChildCommand, ChildDeadline, FromWatchdog, ToWatchdog } from './watchdog-protocol.js';

// The watchdog process runs the user's command and stops it at a deadline. raftctl extends the
// deadline each time it renews its lease. If raftctl freezes or dies, the deadline passes and the
// watchdog stops the command before the lease expires.

// Change the process title, so that `pkill -9 -f raftctl` does not also kill the watchdog.
process.title = 'lease-watchdog';

// raftctl handles signals. The watchdog ignores them, because it must run as long as the command.
onSignals([...STOP_SIGNALS, ...USER_SIGNALS, 'SIGTSTP'], () => undefined);

let child: WatchedCommand | undefined;

function report(message: FromWatchdog): void {
  // Pass an empty callback, so that `send` does not emit an error if raftctl has just exited.
  if (process.connected) process.send?.(message, undefined, undefined, () => undefined);
}

function run(command: ChildCommand, deadline: ChildDeadline): void {
  if (lateBy(deadline) >= 0) {
    // The deadline has already passed, so do not start the command.
    report({ type: 'ended', code: null, signal: null, overdue: true });
    return;
  }
  const missing = whyNotRunnable(command.command);
  if (missing !== undefined) {
    report({ type: 'failed', message: missing });
    return;
  }
  try {
    child = new WatchedCommand(command, deadline, {
      onFailed: (message) => over({ type: 'failed', message }),
      onRefused: (processGroup) => report({ type: 'refused', processGroup }),
      onEnded: (end) => over({ type: 'ended', ...end }),
    });
  } catch (error) {
    report({ type: 'failed', message: (error as Error).message });
    return;
  }
  if (child.session !== undefined) report({ type: 'started', session: child.session });
}

function over(message: FromWatchdog): void {
  child = undefined;
  report(message);
  if (!process.connected) process.exit();
}

process.on('message', (message: ToWatchdog) => {
  switch (message.type) {
    case 'run':
      run(message.command, message.deadline);
      break;
    case 'deadline':
      child?.moveDeadline(message.deadline);
      break;
    case 'signal':
      child?.forward(message.signal);
      break;
    case 'end':
      child?.end(message.graceMs);
      break;
  }
});

// The IPC channel closes when raftctl exits. Nothing renews the lease after that, so stop the
// command.
process.on('disconnect', () => {
  if (child === undefined) process.exit();
  child.endEarly();
});

report({ type: 'ready' });
