import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

const MEMORY = '/dev/shm';

/** Creates an empty directory that is removed after the test. */
export function temporaryDirectory(parent: string = tmpdir()): string {
  const path = mkdtempSync(join(parent, 'raftd-storage-'));
  onTestFinished(() => rmSync(path, { recursive: true, force: true }));
  return path;
}

/** Like `temporaryDirectory`, but on a RAM disk if there is one, for speed. */
export function memoryDirectory(): string {
  return temporaryDirectory(existsSync(MEMORY) ? MEMORY : tmpdir());
}
