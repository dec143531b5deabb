import { resolve } from 'node:path';
import { parseFenceAbove, requestNewCluster } from '@raftd/node/internal';
import { expandHome } from '@raftd/node/internal/values';

import type { Output } from '../output/output.js';

export interface ForceOptions {
  readonly dataDir: string;
  readonly fenceAbove?: string;
}

/** Leaves a request in the data directory, for nodes whose command line cannot be changed. */
export function force(options: ForceOptions, output: Output): Promise<void> {
  const dataDir = resolve(expandHome(options.dataDir));
  const untilMs = requestNewCluster(dataDir, parseFenceAbove(options.fenceAbove));
  const until = new Date(untilMs).toISOString();
  return output.value(
    { dataDir, until },
    `restart the node before ${until}; it then starts a new cluster from ${dataDir}`,
  );
}
