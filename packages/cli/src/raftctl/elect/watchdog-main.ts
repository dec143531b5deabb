import { onSignals, STOP_SIGNALS, USER_SIGNALS } from '../../signals.js';
import { whyNotRunnable } from './runnable.js';
import { lateBy, WatchedCommand } from './watched-command.js';
import type { ChildCommand, ChildDeadline, FromWatchdog, ToWatchdog } from './watchdog-protocol.js';

// The watchdog: a process of its own between raftctl and the child. It knows nothing of the
// cluster, only a deadline. raftctl moves the deadline while its lease is renewed; when raftctl
// is frozen or killed nothing moves it, and the child ends before the lease can pass on.

// All of its command line: `pkill -9 -f raftctl` is to leave somebody who ends the child.
process.title = 'lease-watchdog';

// raftctl handles signals. The watchdog must keep running for as long as the child does.
onSignals([...STOP_SIGNALS, ...USER_SIGNALS, 'SIGTSTP'], () => undefined);

let child: WatchedCommand | undefined;

function tell(message: FromWatchdog): void {
  // raftctl may be gone and this not yet known: without a callback that would be thrown.
  if (process.connected) process.send?.(message, undefined, undefined, () => undefined);
}

function run(command: ChildCommand, deadline: ChildDeadline): void {
  if (lateBy(deadline) >= 0) {
    // Both processes stood still since the grant: what was never started needs no ending.
    tell({ type: 'ended', code: null, signal: null, overdue: true });
    return;
  }
  const missing = whyNotRunnable(command.command);
  if (missing !== undefined) {
    tell({ type: 'failed', message: missing });
    return;
  }
  try {
    child = new WatchedCommand(command, deadline, {
      onFailed: (message) => over({ type: 'failed', message }),
      onRefused: (processGroup) => tell({ type: 'refused', processGroup }),
      onEnded: (end) => over({ type: 'ended', ...end }),
    });
  } catch (error) {
    tell({ type: 'failed', message: (error as Error).message });
    return;
  }
  if (child.session !== undefined) tell({ type: 'started', session: child.session });
}

function over(message: FromWatchdog): void {
  child = undefined;
  tell(message);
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

// raftctl is gone: nobody renews, nobody reports. The child has until the deadline at most.
process.on('disconnect', () => {
  if (child === undefined) process.exit();
  child.endEarly();
});

tell({ type: 'ready' });
