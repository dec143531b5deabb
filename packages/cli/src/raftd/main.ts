import { readVersion } from '../version.js';
import { withHeapTuning } from './heap-tuning.js';
import { handleSignals } from './signal-handlers.js';

// Signal handlers come first: loading the server takes a while.
const signals = handleSignals();
const { runRaftd } = await withHeapTuning(() => import('./run.js'));
await runRaftd(readVersion(new URL('../../package.json', import.meta.url)), signals);
