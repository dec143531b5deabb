import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { stat, statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { newestBackup, storeBackup } from '../src/backups/backup-directory.js';
import { BackupProcess } from '../src/backups/backup-process.js';
import { encodeBackup } from '../src/backups/files.js';

vi.mock('node:fs/promises', async (original) => {
  const fs = await original();
  return { ...fs, stat: vi.fn(fs.stat), statfs: vi.fn(fs.statfs) };
});

const chunks = [];
await encodeBackup(
  { node: 'n1' },
  [{ bytes: Buffer.from('state') }],
  async (it) => void chunks.push(it),
);

let directory;
beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), 'raftd-backups-'))));
afterEach(() => {
  vi.resetAllMocks();
  rmSync(directory, { recursive: true });
});

const series = (more = {}) => ({ directory, cluster: 'abc', node: 'n1', ...more });
const backup = (index, more = {}) => ({
  index,
  takenAtMs: Date.UTC(2026, 0, 31, 3, 0, index),
  keep: 2,
  sizeBytes: 100,
  dataDirectory: directory,
  reserveBytes: 0,
  ...more,
});
const names = () => readdirSync(directory).sort();

test('a node keeps its newest files, and touches no others', async () => {
  for (const other of [{ node: 'x-n1' }, { node: 'n10' }, { cluster: 'old' }])
    await storeBackup(series(other), backup(0), chunks);
  writeFileSync(join(directory, 'notes.backup'), '');
  const others = names();
  writeFileSync(join(directory, '20260131T020000Z-abc-9-n1.backup.77.unfinished'), '');
  expect(await newestBackup(series())).toBeUndefined();
  await storeBackup(series(), backup(1, { takenAtMs: Date.UTC(2030, 0) }), chunks);
  await storeBackup(series(), backup(2), chunks);
  const last = await storeBackup(series(), backup(10), chunks);
  const own = ['20260131T030002Z-abc-2-n1.backup', '20260131T030010Z-abc-10-n1.backup'];
  expect(names()).toEqual([...others, ...own].sort());
  expect(await newestBackup(series())).toEqual(last);
  // Windows has no Unix file modes.
  expect(statSync(last.file).mode & 0o777).toBe(process.platform === 'win32' ? 0o666 : 0o600);
});

test('the default directory keeps few files, also of earlier clusters', async () => {
  const own = (cluster) => series({ cluster, isDefault: true });
  await storeBackup(own('old'), backup(8), chunks);
  await storeBackup(own('old'), backup(9), chunks);
  await storeBackup(own('new'), backup(1), chunks);
  expect(names().map((name) => name.slice(17))).toEqual(['new-1-n1.backup', 'old-9-n1.backup']);
  await storeBackup(own('new'), backup(2), chunks);
  expect(names().map((name) => name.slice(17))).toEqual(['new-1-n1.backup', 'new-2-n1.backup']);
});

test('default backups give their space to the data, except the newest', async () => {
  const own = series({ isDefault: true });
  for (const index of [1, 2, 3]) await storeBackup(own, backup(index, { keep: 5 }), chunks);
  const newest = names().at(-1);
  const tooLarge = backup(4, { keep: 5, sizeBytes: 2 ** 59, reserveBytes: 2 ** 60 });
  await expect(storeBackup(own, tooLarge, chunks)).rejects.toThrow('disk of the data directory');
  expect(names()).toEqual([newest]);
});

test.for([
  [19e6, 'fulfilled'],
  [21e6, 'rejected'],
])('with 1 GB free, five default backups of %i bytes are %s', async ([sizeBytes, status]) => {
  vi.mocked(statfs).mockResolvedValue({ type: 0xef53, bsize: 1_000, bavail: 1e6, blocks: 1e6 });
  const next = backup(1, { keep: 5, sizeBytes, reserveBytes: 2 ** 30 });
  const stored = storeBackup(series({ isDefault: true }), next, chunks);
  expect(await Promise.allSettled([stored])).toMatchObject([{ status }]);
});

test.each([
  ['is cut off', {}, chunks.slice(0, -1), /is damaged/],
  ['is altered', {}, chunks.with(1, Buffer.from(chunks[1]).fill(0, 9)), /is damaged/],
  ['would fill the data disk', { reserveBytes: 2 ** 60 }, chunks, /disk of the data directory/],
])('a backup that %s is dropped, and the old one stays', async (_, more, bytes, reason) => {
  const { file } = await storeBackup(series(), backup(1), chunks);
  await expect(storeBackup(series(), backup(2, { keep: 1, ...more }), bytes)).rejects.toThrow(
    reason,
  );
  expect(names()).toEqual([basename(file)]);
});

test.for([
  ['ext4', 0xef53, 'fulfilled'],
  ['ZFS', 0x2fc12fc1, 'rejected'],
  ['btrfs', 0x9123683e, 'rejected'],
])('the reserve on another %s volume than the data', async ([, type, status]) => {
  vi.mocked(stat).mockImplementation(async (path) => ({ dev: path }));
  vi.mocked(statfs).mockResolvedValue({ type, bavail: 1, bsize: 4096 });
  const large = backup(1, { dataDirectory: 'data', reserveBytes: 2 ** 30 });
  expect(await Promise.allSettled([storeBackup(series(), large, chunks)])).toMatchObject([
    { status },
  ]);
});

test('free space counts in fragments, which are smaller than the blocks of virtiofs', async () => {
  vi.mocked(statfs).mockResolvedValue({ type: 1, bavail: 4096, bsize: 2 ** 20, frsize: 4096 });
  const store = (reserveBytes) => storeBackup(series(), backup(1, { reserveBytes }), chunks);
  await expect(store(2 ** 30)).rejects.toThrow('disk of the data directory');
  await store(2 ** 20);
});

test('a backup process that does not finish is ended at its time limit', async () => {
  const child = new BackupProcess({ series: series(), backup: backup(1) }, 50);
  await expect(child.result).rejects.toThrow(`${directory} did not respond`);
  await expect(child.write(chunks[0])).rejects.toThrow('did not respond');
  await child.exited;
});
