import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { platform } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { Checkpoint } from '../src/leveldb/checkpoint.js';
import { openLockFile, syncDirectory, syncDirectoryInBackground } from '../src/platform.js';
import { temporaryDirectory } from './temporary-directory.js';

vi.mock('node:os', { spy: true });
afterEach(() => void vi.mocked(platform).mockReset());

function checkpointOn(system: NodeJS.Platform, name = 'log') {
  vi.mocked(platform).mockReturnValue(system);
  const log = join(temporaryDirectory(), name);
  mkdirSync(log);
  writeFileSync(join(log, '000003.log'), '');
  const checkpoint = new Checkpoint(log, join(log, 'mark'));
  checkpoint.take();
  return { log, check: () => checkpoint.assertRecovered() };
}

// Windows cannot imitate Linux, because it cannot sync a directory.
describe.skipIf(process.platform === 'win32')('only on Windows', () => {
  it('a directory is not synced', async () => {
    const missing = join(temporaryDirectory(), 'missing');
    expect(() => syncDirectory(missing)).toThrow('ENOENT');
    await expect(syncDirectoryInBackground(missing)).rejects.toThrow('ENOENT');
    vi.mocked(platform).mockReturnValue('win32');
    syncDirectory(missing);
    await syncDirectoryInBackground(missing);
  });

  it('a lock file that does not keep others out is an error', () => {
    // This system ignores the flag, as a Node.js without it would.
    vi.mocked(platform).mockReturnValue('win32');
    expect(() => openLockFile(join(temporaryDirectory(), 'LOCK'))).toThrow('cannot lock');
  });

  it('a checkpoint is a copy', () => {
    const links = (system) => statSync(join(checkpointOn(system).log, '000003.log')).nlink;
    expect([links('linux'), links('win32')]).toEqual([2, 1]);
  });

  it('a path outside ASCII needs no LOG file', () => {
    expect(checkpointOn('win32', 'José').check).not.toThrow();
    expect(checkpointOn('win32', 'Jose').check).toThrow('ENOENT');
    expect(checkpointOn('linux', 'José').check).toThrow('ENOENT');
  });

  it('LOG has CRLF, and must still name the last write-ahead log', () => {
    const { log, check } = checkpointOn('win32');
    writeFileSync(join(log, 'LOG'), 'Recovering log #3\r\n');
    expect(check).not.toThrow();
    writeFileSync(join(log, 'LOG'), 'Recovering log #31\r\n');
    expect(check).toThrow('did not report');
  });
});
