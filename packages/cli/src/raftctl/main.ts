import { codeOfSignal, onSignals, STOP_SIGNALS, USER_SIGNALS } from '../signals.js';
import { readVersion } from '../version.js';

// Install signal handlers first. They exit unless a command has added its own listener to clean up.
// The default action is not enough: PID 1 has none, and SIGQUIT would dump core.
onSignals(USER_SIGNALS, () => undefined);
onSignals(process.pid === 1 ? STOP_SIGNALS : ['SIGQUIT'], (signal) => {
  if (process.listenerCount(signal) === 1) process.exit(codeOfSignal(signal));
});
// If stderr is closed, the exit code still reports the result.
process.stderr.on('error', () => undefined);

const version = (): string => readVersion(new URL('../../package.json', import.meta.url));
void import('./run.js').then(({ runRaftctl }) => runRaftctl(version));
