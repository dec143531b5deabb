import { isatty } from 'node:tty';
import { EXIT } from '../exit-codes.js';
import { onSignals, STOP_SIGNALS, USER_SIGNALS } from '../signals.js';

/** The actions for signals. The caller replaces them as start-up proceeds. */
export interface SignalHandlers {
  onStop: (signal: NodeJS.Signals) => void;
  /** Called for SIGUSR1 and SIGUSR2, and for a SIGHUP that causes neither a reload nor a stop. */
  onIgnored: (signal: NodeJS.Signals) => void;
  /** Called on SIGHUP, unless the signal was caused by the terminal closing. */
  onReload?: () => void;
}

/**
 * Installs raftd's signal handlers. Until the node listens, raftd exits at once on a stop signal,
 * because every step of start-up is crash-safe. SIGPIPE, SIGWINCH, SIGTSTP and SIGCONT keep the
 * Node.js defaults (ignore, ignore, suspend, resume).
 */
export function handleSignals(): SignalHandlers {
  const handlers: SignalHandlers = {
    onStop: () => process.exit(EXIT.ok),
    onIgnored: () => undefined,
  };
  // Without a terminal, SIGHUP must not stop the node, because it then comes from log rotation, a
  // reload request or a logout under nohup.
  const hasTerminal = isatty(1) || isatty(2);
  onSignals(STOP_SIGNALS, (signal) => {
    const hasHungUp = hasTerminal && !isatty(1) && !isatty(2);
    if (signal === 'SIGHUP' && handlers.onReload && !hasHungUp) handlers.onReload();
    else if (signal === 'SIGHUP' && !hasTerminal) handlers.onIgnored(signal);
    else handlers.onStop(signal);
  });
  onSignals(USER_SIGNALS, (signal) => handlers.onIgnored(signal));
  return handlers;
}
