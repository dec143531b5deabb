// Only a power failure shows a missing sync, so these tests watch the system calls.

import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { MarkFile } from '../src/log/mark.js';
import { append, close, load, open, suffix } from './fixtures.js';
import { temporaryDirectory } from './temporary-directory.js';

vi.mock('node:fs', { spy: true });
afterEach(() => void vi.resetAllMocks());

const real = await vi.importActual<typeof fs>('node:fs');

/** From now on, lists each sync and close of `path` that happens while `mark` exists. */
function watch(path: string, mark: string): string[] {
  const calls: string[] = [];
  for (const name of ['fsyncSync', 'closeSync'] as const) {
    vi.mocked(fs[name]).mockImplementation((descriptor) => {
      if (real.existsSync(mark) && real.fstatSync(descriptor).ino === real.statSync(path).ino)
        calls.push(name);
      real[name](descriptor);
    });
  }
  return calls;
}

describe.skipIf(process.platform === 'win32')('the mark', () => {
  it('is created with a sync of its content and of its directory', async () => {
    const [old, directory] = [temporaryDirectory(), temporaryDirectory()];
    await load(old);
    const mark = join(directory, 'mark');
    const calls = watch(directory, mark);
    MarkFile.create(mark, MarkFile.read(join(old, 'mark')).seal);
    expect(fs.writeFileSync).toHaveBeenCalledWith(`${mark}.new`, expect.anything(), {
      flush: true,
    });
    expect(calls).toEqual(['fsyncSync', 'closeSync']);
  });

  it('is synced by a start that finds it behind the log', async () => {
    const directory = temporaryDirectory();
    const mark = join(directory, 'mark');
    const { store } = await open(directory);
    const behind = fs.readFileSync(mark);
    await append(store, suffix(1, 1, 1));
    await close(store);
    fs.writeFileSync(mark, behind);
    const calls = watch(mark, mark);
    await load(directory);
    expect(calls.slice(-2)).toEqual(['fsyncSync', 'closeSync']);
  });
});
