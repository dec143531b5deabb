import { withHeapTuning } from '@raftd/node/internal/heap-tuning';
import { readVersion } from '../version.js';
import { handleSignals } from './signal-handlers.js';

// Install the signal handlers first, because loading the server's modules takes a while.
const signals = handleSignals();
const version = readVersion(new URL('../../package.json', import.meta.url));
void withHeapTuning(() => import('./run.js')).then(({ runRaftd }) => runRaftd(version, signals));
