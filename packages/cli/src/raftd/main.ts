import { withHeapTuning } from '@raftd/node/internal/heap-tuning';
import { handleSignals } from './signal-handlers.js';

// Install the signal handlers first, because loading the server's modules takes a while.
const signals = handleSignals();
void withHeapTuning(() => import('./run.js')).then(({ runRaftd }) => runRaftd(signals));
