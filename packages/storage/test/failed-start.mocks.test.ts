import {
  chmodSync,
  linkSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { Checkpoint } from '../src/leveldb/checkpoint.js';
import { LevelDatabase } from '../src/leveldb/database.js';
import { addition, append, close, errorOf, load, open, suffix } from './fixtures.js';
import { temporaryDirectory } from './temporary-directory.js';
import { unprivileged } from './unprivileged.js';

vi.mock('node:fs', async (original) => {
  const fs = await original<{ linkSync: typeof linkSync; symlinkSync: typeof symlinkSync }>();
  return { ...fs, linkSync: vi.fn(fs.linkSync), symlinkSync: vi.fn(fs.symlinkSync) };
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.mocked(linkSync).mockReset();
  vi.mocked(symlinkSync).mockReset();
});

/**
 * Creates a store with entries 1 to 3 in a LevelDB table file, and entries 4 and 5 only in
 * LevelDB's write-ahead log.
 */
async function written() {
  const directory = temporaryDirectory();
  const [log, mark] = [join(directory, 'log'), join(directory, 'mark')];
  await write(directory, suffix(1, 3, 1));
  const olderMark = readFileSync(mark);
  await write(directory, addition(4, 5, 1));
  const wal = join(log, readdirSync(log).find((name) => name.endsWith('.log')) ?? '');
  return { directory, log, mark, olderMark, wal };
}

async function write(directory: string, entries: Parameters<typeof append>[1]) {
  const { store } = await open(directory);
  await append(store, entries);
  await close(store);
}

function contentOf(log: string) {
  const names = readdirSync(log).filter((name) => !name.startsWith('LOG'));
  return names.map((name) => [name, readFileSync(join(log, name), 'hex')]);
}

it.for(['current', 'behind'])(
  'an unreadable log is kept when the mark is %s',
  async (state, { skip }) => {
    skip(process.platform === 'win32', 'needs Unix file modes');
    const { directory, mark, olderMark, wal } = await written();
    if (state === 'behind') writeFileSync(mark, olderMark);
    chmodSync(wal, 0);
    const error = await unprivileged(directory, () => errorOf(open(directory)));
    expect(error).toMatchObject({ code: 'DATA_UNWRITABLE', message: expect.stringContaining(wal) });
    chmodSync(wal, 0o600);
    expect((await load(directory)).entries).toHaveLength(5);
  },
);

it.each(['with', 'without'])('a failed start changes no data, %s hard links', async (links) => {
  const { directory, log, wal } = await written();
  if (links === 'without') {
    vi.mocked(linkSync).mockImplementation(() => {
      throw Object.assign(new Error('not supported'), { code: 'ENOTSUP' });
    });
  }
  const intact = readFileSync(wal);
  writeFileSync(wal, Buffer.from(intact).fill(0xff, 20, 24));
  const before = contentOf(log);
  expect((await errorOf(open(directory))).code).toBe('DATA_DAMAGED');
  expect(contentOf(log)).toEqual(before);
  writeFileSync(wal, intact);
  expect((await load(directory)).entries).toHaveLength(5);
});

it('a crash after LevelDB dropped its log is undone at the next start', async () => {
  const { directory, log, mark, wal } = await written();
  new Checkpoint(log, mark).take();
  rmSync(wal);
  await (await LevelDatabase.open({ path: log, create: false, writeBufferBytes: 1 << 20 })).close();
  expect((await load(directory)).entries).toHaveLength(5);
  expect(readdirSync(log).join()).not.toContain('checkpoint');
});

it('a checkpoint is not restored over later writes of an older release', async () => {
  const { directory } = await written();
  vi.spyOn(Checkpoint.prototype, 'discard').mockReturnValueOnce();
  await write(directory, addition(6, 7, 1));
  expect((await load(directory)).entries).toHaveLength(7);
});

it('a start that finds the directory in use leaves it alone', async () => {
  const { directory, log } = await written();
  const { store } = await open(directory);
  const before = readdirSync(log);
  expect((await errorOf(open(directory))).code).toBe('DATA_LOCKED');
  expect(readdirSync(log)).toEqual(before);
  await append(store, addition(6, 6, 1));
  await close(store);
  expect((await load(directory)).entries).toHaveLength(6);
});

it('without symbolic links an unreadable log is kept, and a readable one opens', async ({
  skip,
}) => {
  skip(process.platform === 'win32', 'needs Unix file modes');
  const { directory, wal } = await written();
  vi.mocked(symlinkSync).mockImplementation(() => {
    throw Object.assign(new Error('not permitted'), { code: 'EPERM', syscall: 'symlink' });
  });
  chmodSync(wal, 0);
  const error = await unprivileged(directory, () => errorOf(open(directory)));
  expect(error.code).toBe('DATA_UNWRITABLE');
  chmodSync(wal, 0o600);
  expect((await load(directory)).entries).toHaveLength(5);
});
