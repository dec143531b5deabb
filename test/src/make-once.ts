import { existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import { tryMachineLock } from '@raftd/scripts';

/** Just below the ranges that `allocatePorts` locks. */
const LOCK = 19_999;

/**
 * Creates `directory` with the files that `fill` writes, unless it exists. It appears only when it
 * is complete, and a machine fills one directory at a time.
 */
export async function makeOnce(
  directory: string,
  fill: (scratch: string) => Promise<unknown>,
): Promise<void> {
  while (!existsSync(directory)) {
    using lock = await tryMachineLock(LOCK);
    if (lock === undefined) await sleep(250);
    if (lock === undefined || existsSync(directory)) continue;
    const scratch = mkdtempSync(`${directory}-`);
    try {
      await fill(scratch);
      renameSync(scratch, directory);
    } finally {
      rmSync(scratch, { recursive: true, force: true });
    }
  }
}
