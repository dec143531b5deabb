import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { platform } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { replaceContent, retireDirectory, settleContent } from '../src/directory/content.js';
import { REPLACING, whileReplacing } from '../src/directory/replacement-lock.js';
import { LevelDatabase } from '../src/leveldb/database.js';
import { close, open } from './fixtures.js';
import { memoryDirectory } from './temporary-directory.js';

vi.mock('node:os', { spy: true });
afterEach(() => {
  vi.mocked(platform).mockReset();
  vi.restoreAllMocks();
});

/** The result of another process's attempt to take the lock. */
function tryFromAnotherProcess(directory: string): string {
  const script = `
    import { Level } from 'level';
    const opening = new Level(process.argv[1]).open();
    process.stdout.write(await opening.then(() => 'taken', (error) => error.cause.code));
  `;
  const argv = ['--input-type=module', '-e', script, join(directory, REPLACING)];
  return spawnSync(process.execPath, argv, { cwd: import.meta.dirname, encoding: 'utf8' }).stdout;
}

describe('the lock of a replacement', () => {
  // On POSIX, a process loses its lock on a file when it closes any descriptor of that file.
  it('stays held after a second replacement in the same process was refused', async () => {
    const directory = memoryDirectory();
    await whileReplacing(directory, async () => {
      await expect(retireDirectory(directory)).rejects.toMatchObject({ code: 'DATA_LOCKED' });
      expect(tryFromAnotherProcess(directory)).toBe('LEVEL_LOCKED');
    });
    expect(tryFromAnotherProcess(directory)).toBe('taken');
  });

  it('is held although a crash has damaged its files', async () => {
    const directory = memoryDirectory();
    mkdirSync(join(directory, REPLACING));
    writeFileSync(join(directory, REPLACING, 'CURRENT'), 'nonsense');
    const other = await whileReplacing(directory, () => tryFromAnotherProcess(directory));
    expect(other).toBe('LEVEL_LOCKED');
  });

  it('is not required on a disk that is too full for it', async () => {
    const full = Object.assign(new Error('No space left on device'), { code: 'ENOSPC' });
    vi.spyOn(LevelDatabase, 'open').mockRejectedValue(full);
    expect(await whileReplacing(memoryDirectory(), () => 'done')).toBe('done');
  });

  it('is not taken by a start that finds no interrupted replacement', async () => {
    const directory = memoryDirectory();
    await close((await open(directory)).store);
    const opening = vi.spyOn(LevelDatabase, 'open');
    await settleContent(directory);
    expect(opening).not.toHaveBeenCalled();
  });
});

// Windows cannot imitate Linux.
describe.skipIf(process.platform === 'win32')('the files of the lock', () => {
  /** Runs a replacement. `aroundClose` gets the lock's path and a function that closes it. */
  async function replaceOn(system, aroundClose): Promise<string[]> {
    const directory = memoryDirectory();
    await whileReplacing(directory, () => {
      vi.mocked(platform).mockReturnValue(system);
      const closing = vi.spyOn(LevelDatabase.prototype, 'close');
      closing.mockImplementation(function () {
        closing.mockRestore();
        return aroundClose(join(directory, REPLACING), () => this.close());
      });
    });
    return readdirSync(directory);
  }

  it('are not removed once the next replacement may have created them', async () => {
    const left = await replaceOn('linux', (path, closeLock) =>
      closeLock().then(() => mkdirSync(path)),
    );
    expect(left).toEqual([REPLACING]);
  });

  it('are removed on Windows only after they are closed', async () => {
    const left = await replaceOn('win32', (path, closeLock) => {
      expect(existsSync(path)).toBe(true);
      return closeLock();
    });
    expect(left).toEqual([]);
  });
});

describe('a missing data directory', () => {
  it('is not created by retiring it', async () => {
    const parent = memoryDirectory();
    await retireDirectory(join(parent, 'data'));
    expect(readdirSync(parent)).toEqual([]);
  });

  it.skipIf(process.platform === 'win32')('is created for its owner alone', async () => {
    const directory = join(memoryDirectory(), 'data');
    await replaceContent(directory, async () => undefined);
    expect(statSync(directory).mode & 0o777).toBe(0o700);
  });

  it('that cannot be created fails the replacement with a storage error', async () => {
    const file = join(memoryDirectory(), 'file');
    writeFileSync(file, '');
    await expect(replaceContent(file, async () => undefined)).rejects.toMatchObject({
      code: 'DATA_UNWRITABLE',
    });
  });
});
