import { existsSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { openLevelStorage, StorageError } from '../src/index.js';
import { Ballast, withDiskSpace } from '../src/directory/ballast.js';
import { append, close, load, NODE, suffix } from './fixtures.js';
import { memoryDirectory } from './temporary-directory.js';

const MIB = 1024 * 1024;
const FULL = new StorageError('DISK_FULL', 'no room');

function sizeOf(path: string): number {
  return existsSync(path) ? statSync(path).size : 0;
}

describe('the ballast', () => {
  it('grows in steps, uses real disk space and resumes an existing file', async () => {
    const directory = memoryDirectory();
    const path = join(directory, 'ballast');
    writeFileSync(path, Buffer.alloc(5000));
    const sizes: number[] = [];
    for (let step = 1; step <= 5; step += 1) {
      const ballast = new Ballast(directory, 3 * MIB + 1);
      ballast.grow();
      ballast.grow();
      await ballast.close();
      sizes.push(sizeOf(path));
    }
    expect(sizes).toEqual([MIB + 5000, 2 * MIB + 5000, 3 * MIB + 1, 3 * MIB + 1, 3 * MIB + 1]);
    expect(statSync(path).blocks * 512).toBeGreaterThan(3 * MIB);
    const ballast = new Ballast(directory, 0);
    expect(ballast.release()).toBe(true);
    expect(ballast.release()).toBe(false);
  });

  it('is deleted on a full disk, and the operation is retried once', async () => {
    const directory = memoryDirectory();
    writeFileSync(join(directory, 'ballast'), 'room');
    const attempts: boolean[] = [];
    const attempt = async (): Promise<string> => {
      attempts.push(existsSync(join(directory, 'ballast')));
      if (attempts.length === 1) throw FULL;
      return 'open';
    };
    expect(await withDiskSpace(new Ballast(directory, 1), attempt)).toBe('open');
    expect(attempts).toEqual([true, false]);
  });

  it('is kept for other errors, and there is no retry without a ballast', async () => {
    const directory = memoryDirectory();
    const other = new StorageError('DISK_FAILED', 'broken');
    writeFileSync(join(directory, 'ballast'), 'room');
    const ballast = new Ballast(directory, 1);
    await expect(withDiskSpace(ballast, () => Promise.reject(other))).rejects.toBe(other);
    expect(ballast.release()).toBe(true);
    const attempt = vi.fn(() => Promise.reject(FULL));
    await expect(withDiskSpace(ballast, attempt)).rejects.toBe(FULL);
    expect(attempt).toHaveBeenCalledTimes(1);
  });
});

describe('a store', () => {
  it('grows the ballast on each space check if there is plenty of space', async () => {
    const directory = memoryDirectory();
    const options = { directory, nodeId: NODE, incarnation: () => 'i', ballastBytes: 2 * MIB };
    const { store } = await openLevelStorage(options);
    const path = join(directory, 'ballast');
    expect(existsSync(path)).toBe(false);
    const bytes = await new Promise<number | undefined>((resolve) => store.freeBytes(resolve));
    const { bavail, bsize } = statfsSync(directory);
    expect(Math.abs((bytes ?? 0) - bavail * bsize)).toBeLessThan(1024 * MIB);
    await append(store, suffix(1, 1, 1));
    await close(store);
    expect(sizeOf(path)).toBe(bavail * bsize > 2048 * MIB ? MIB : 0);
  });

  it('deletes the ballast on opening if free space is below its size', async () => {
    const directory = memoryDirectory();
    await load(directory);
    const path = join(directory, 'ballast');
    const ballastBytes = Number.MAX_SAFE_INTEGER;
    for (const [bytes, isKept] of [
      [MIB, true],
      [ballastBytes, false],
    ] as const) {
      writeFileSync(path, 'room');
      const options = { directory, nodeId: NODE, incarnation: () => 'i', ballastBytes: bytes };
      await close((await openLevelStorage(options)).store);
      expect(existsSync(path)).toBe(isKept);
    }
  });
});
