import { constants } from 'node:os';

export const STOP_SIGNALS = ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT'] as const;

/** Without a listener, SIGUSR1 opens Node's debugger port and SIGUSR2 kills the process. */
export const USER_SIGNALS = ['SIGUSR1', 'SIGUSR2'] as const;

/** Returns a function that removes the listener. */
export function onSignals(
  signals: readonly NodeJS.Signals[],
  listener: (signal: NodeJS.Signals) => void,
): () => void {
  for (const signal of signals) process.on(signal, listener);
  return () => {
    for (const signal of signals) process.off(signal, listener);
  };
}

/** The exit code that a shell reports for a process killed by `signal`. */
export function codeOfSignal(signal: NodeJS.Signals): number {
  return 128 + constants.signals[signal];
}
