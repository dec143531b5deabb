import { codeOfSignal, onSignals, STOP_SIGNALS, USER_SIGNALS } from '../signals.js';

// Install the handlers before loading the commands, so that they also handle early signals. The
// first handler ignores SIGUSR1 and SIGUSR2. The second exits on SIGQUIT without a core dump,
// unless a command listens for the signal itself. If raftctl is PID 1, which has no default signal
// actions, the second handler covers every stop signal.
onSignals(USER_SIGNALS, () => undefined);
onSignals(process.pid === 1 ? STOP_SIGNALS : ['SIGQUIT'], (signal) => {
  if (process.listenerCount(signal) === 1) process.exit(codeOfSignal(signal));
});
// Ignore errors from a closed stderr, because the exit code still reports the result.
process.stderr.on('error', () => undefined);

void import('./run.js').then(({ runRaftctl }) => runRaftctl());
