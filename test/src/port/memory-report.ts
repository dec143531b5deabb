import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

// Preloaded into a node with `--import`. On SIGUSR2, which raftd ignores, it collects garbage and
// logs the memory that is still in use.

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

process.on('SIGUSR2', () => {
  collect();
  // Buffers are freed after the collection that finds them.
  setImmediate(() => {
    collect();
    const { heapUsed, arrayBuffers, rss } = process.memoryUsage();
    const line = {
      level: 40,
      event: 'memory',
      bytes: heapUsed + arrayBuffers,
      rss,
      at: Date.now(),
    };
    process.stderr.write(`${JSON.stringify(line)}\n`);
  });
});
