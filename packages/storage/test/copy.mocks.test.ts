import { appendFileSync, cpSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { copyContent } from '../src/directory/copy.js';
import { temporaryDirectory } from './temporary-directory.js';

vi.mock('node:fs', async (original) => {
  const fs = await original();
  return { ...fs, cpSync: vi.fn(fs.cpSync) };
});

test('a directory that cannot be locked is copied only if nothing writes to it', async () => {
  const [directory, target] = [temporaryDirectory(), temporaryDirectory()];
  mkdirSync(join(directory, 'log'));
  const write = () => appendFileSync(join(directory, 'log/000001.log'), 'entry');
  write();
  await copyContent(directory, target);
  expect(readdirSync(join(target, 'log'))).toEqual(['000001.log']);
  vi.mocked(cpSync).mockImplementationOnce(write);
  await expect(copyContent(directory, target)).rejects.toMatchObject({ code: 'DATA_LOCKED' });
});
