import { codeOfSignal, onSignals, STOP_SIGNALS, USER_SIGNALS } from '../signals.js';
import { readVersion } from '../version.js';

// Install signal handlers before loading the commands. SIGUSR1 and SIGUSR2 are ignored. SIGQUIT
// exits without a core dump. PID 1 has no default signal actions, so there the handler exits on
// every stop signal. A command that adds its own listener for a signal handles the exit itself.
onSignals(USER_SIGNALS, () => undefined);
onSignals(process.pid === 1 ? STOP_SIGNALS : ['SIGQUIT'], (signal) => {
  if (process.listenerCount(signal) === 1) process.exit(codeOfSignal(signal));
});
// If stderr is closed, the exit code still reports the result.
process.stderr.on('error', () => undefined);

const version = (): string => readVersion(new URL('../../package.json', import.meta.url));
void import('./run.js').then(({ runRaftctl }) => runRaftctl(version));
