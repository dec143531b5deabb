// Builds the last release. `.ci/run` does this first, so that no compiler runs beside the clusters.

import { buildRelease, LAST_RELEASE } from './releases.js';

function skip(reason: string): never {
  throw new Error(reason);
}

await buildRelease({ skip }, LAST_RELEASE);
