import { expect, onTestFinished, test, vi } from 'vitest';
import { watchDirectory } from '../src/wiring/directory-watch.js';

const disk = vi.hoisted(() => ({ code: '', name: '', file: { dev: 1n, ino: 1n } }));
vi.mock('node:fs', async (original) => ({ ...(await original()), statSync: () => disk.file }));
vi.mock('node:fs/promises', async (original) => ({
  ...(await original()),
  stat: (path: string) =>
    disk.code && path.endsWith(disk.name)
      ? Promise.reject(Object.assign(new Error(), disk))
      : Promise.resolve(disk.file),
}));

test.each([
  ['is missing for a moment, again and again', 'ENOENT ENOENT - ENOENT ENOENT - ENOENT', 0],
  ['is on a file system that does not answer', 'EIO EIO EIO ESTALE ESTALE ENOTCONN', 0],
  ['stays missing', 'ENOENT ENOENT ENOENT ENOENT', 1],
])('a directory that %s', async (_, codes, losses) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const onLost = vi.fn();
  onTestFinished(watchDirectory('data', onLost, () => true));
  for (const code of codes.split(' ')) {
    disk.code = code.replace('-', '');
    await vi.advanceTimersByTimeAsync(1_000);
  }
  expect(onLost).toHaveBeenCalledTimes(losses);
});

test.each([
  ['snapshots', false, []],
  ['snapshots', true, [expect.stringContaining('--rejoin')]],
  ['LOCK', true, [expect.stringContaining('only the lock file was deleted, start the node again')]],
])('if only %s is deleted, and there is a snapshot: %s', async (name, hasSnapshot, messages) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const onLost = vi.fn();
  onTestFinished(watchDirectory('data', onLost, () => hasSnapshot));
  Object.assign(disk, { code: 'ENOENT', name });
  await vi.advanceTimersByTimeAsync(10_000);
  expect(onLost.mock.calls.map(([{ message }]) => message)).toEqual(messages);
});
