import { open } from 'node:fs/promises';
import { platform } from 'node:os';
import { join } from 'node:path';
import { Level } from 'level';
import { afterEach, expect, it, vi } from 'vitest';
import { LevelDatabase } from '../src/leveldb/database.js';
import { temporaryDirectory } from './temporary-directory.js';

vi.mock('node:os', { spy: true });

afterEach(() => {
  vi.restoreAllMocks();
});

it('asks LevelDB to sync writes that must survive a power failure (R-070)', async () => {
  const batch = vi.spyOn(Level.prototype, 'batch');
  const path = join(temporaryDirectory(), 'log');
  const database = await LevelDatabase.open({ path, create: true, writeBufferBytes: 1 << 20 });
  const operations = [{ type: 'put', key: Uint8Array.of(1), value: Uint8Array.of(2) } as const];
  await database.writeSynced(operations);
  await database.write(operations);
  await database.close();
  const options = batch.mock.calls.map((call: readonly unknown[]) => call[1]);
  expect(options).toEqual([{ sync: true }, undefined]);
});

it("on macOS a synced write succeeds only once the drive's cache is flushed", async ({ skip }) => {
  skip(process.platform === 'win32', 'needs the sync of a directory');
  const path = join(temporaryDirectory(), 'log');
  const database = await LevelDatabase.open({ path, create: true, writeBufferBytes: 1 << 20 });
  const handle = await open(path);
  const sync = vi
    .spyOn(Object.getPrototypeOf(handle), 'sync')
    .mockRejectedValueOnce(new Error('not flushed'));
  await handle.close();
  const operations = [{ type: 'del', key: Uint8Array.of(1) } as const];
  vi.mocked(platform).mockReturnValue('linux');
  await database.writeSynced(operations);
  vi.mocked(platform).mockReturnValue('darwin');
  await expect(database.writeSynced(operations)).rejects.toThrow('not flushed');
  await expect(sync.mock.contexts[0].stat()).rejects.toMatchObject({ code: 'EBADF' });
  await database.writeSynced(operations);
  await database.close();
});
