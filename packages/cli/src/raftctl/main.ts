import { codeOfSignal, onSignals, STOP_SIGNALS, USER_SIGNALS } from '../signals.js';
import { readVersion } from '../version.js';

// Install signal handlers before loading the commands, so that early signals are handled too.
// SIGUSR1 and SIGUSR2 are ignored, and SIGQUIT exits without a core dump. As PID 1, the process
// gets no default signal actions, so the handler exits on any stop signal. If a command listens for
// a signal itself, that command decides when to exit.
onSignals(USER_SIGNALS, () => undefined);
onSignals(process.pid === 1 ? STOP_SIGNALS : ['SIGQUIT'], (signal) => {
  if (process.listenerCount(signal) === 1) process.exit(codeOfSignal(signal));
});
// Ignore errors from a closed stderr, because the exit code still reports the result.
process.stderr.on('error', () => undefined);

const version = (): string => readVersion(new URL('../../package.json', import.meta.url));
void import('./run.js').then(({ runRaftctl }) => runRaftctl(version));
