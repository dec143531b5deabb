import { spawn } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { SeedOptions } from '../src/index.js';
import { copyContent, retireDirectory, seedDirectory } from '../src/index.js';
import { IDENTITY } from './history.js';
import {
  addition,
  append,
  at,
  close,
  errorOf,
  load,
  NODE,
  open,
  partsOf,
  readSnapshot,
  snapshotAt,
  suffix,
} from './fixtures.js';
import { memoryDirectory } from './temporary-directory.js';
import { openWhole } from './whole-state.js';

async function filled(): Promise<string> {
  const directory = join(memoryDirectory(), 'data');
  const { store } = await open(directory);
  await append(store, suffix(1, 9, 1));
  await close(store);
  return directory;
}

const SNAPSHOT = snapshotAt(500, 7);

function seed(directory: string): SeedOptions {
  return {
    directory,
    nodeId: NODE,
    incarnation: 'second-life',
    identity: IDENTITY,
    snapshot: SNAPSHOT,
    parts: partsOf(SNAPSHOT),
  };
}

/** Holds the directory open in a separate process, as a running node does. */
async function occupy(directory: string, name = 'log'): Promise<() => Promise<void>> {
  const script = `
    import { Level } from 'level';
    await new Level(process.argv[1]).open();
    console.info('open');
    setInterval(() => undefined, 1000);
  `;
  const argv = ['--input-type=module', '-e', script, join(directory, name)];
  const child = spawn(process.execPath, argv, {
    cwd: import.meta.dirname,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  await new Promise((resolve) => child.stdout.once('data', resolve));
  return () =>
    new Promise((resolve) => {
      child.once('close', () => resolve());
      child.kill('SIGKILL');
    });
}

describe('retiring a directory', () => {
  it('archives all data, and the node starts empty', async () => {
    const directory = await filled();
    const before = await openWhole(directory);
    const retired = await retireDirectory(directory);
    expect(retired).toBe(join(directory, 'retired-1'));
    expect((await load(directory)).entries).toEqual([]);
    expect(await openWhole(retired ?? '')).toBe(before);
    expect(await retireDirectory(directory)).toBe(join(directory, 'retired-2'));
  });

  it('does nothing if there is no data', async () => {
    expect(await retireDirectory(memoryDirectory())).toBeUndefined();
    expect(await retireDirectory(join(memoryDirectory(), 'missing'))).toBeUndefined();
  });

  it('works on a directory that is too damaged to open', async () => {
    const directory = await filled();
    writeFileSync(join(directory, 'log', 'CURRENT'), 'nonsense');
    writeFileSync(join(directory, 'mark'), 'nonsense');
    await retireDirectory(directory);
    expect((await load(directory)).entries).toEqual([]);
  });

  it('resumes after a crash at any point, and until then the directory does not open', async () => {
    const directory = await filled();
    const before = await openWhole(directory);
    const retired = join(directory, 'retired-1');
    mkdirSync(retired);
    for (const name of ['mark', 'snapshots']) {
      renameSync(join(directory, name), join(retired, name));
      expect(await openWhole(directory)).toBe('DATA_DAMAGED');
    }
    expect(await retireDirectory(directory)).toBe(retired);
    expect(await openWhole(retired)).toBe(before);
    expect((await load(directory)).entries).toEqual([]);
  });

  it("leaves another program's log directory alone", async () => {
    const directory = join(memoryDirectory(), 'var');
    mkdirSync(join(directory, 'log'), { recursive: true });
    writeFileSync(join(directory, 'log', 'syslog'), 'hi');
    const refused = { code: 'DATA_UNWRITABLE', message: expect.stringMatching(/not raftd's/) };
    await expect(retireDirectory(directory)).rejects.toMatchObject(refused);
    await expect(open(directory)).rejects.toMatchObject(refused);
    expect(readdirSync(join(directory, 'log'))).toEqual(['syslog']);
  });

  it.each([[['LOG']], [['LOG', 'LOG.old']]])(
    'opens a log whose creation was killed after %j',
    async (names) => {
      const directory = join(memoryDirectory(), 'killed');
      mkdirSync(join(directory, 'log'), { recursive: true });
      for (const name of names) writeFileSync(join(directory, 'log', name), '');
      expect((await load(directory)).entries).toEqual([]);
    },
  );

  it('refuses one that another process has open, and leaves it alone', async () => {
    const directory = await filled();
    const before = await openWhole(directory);
    const release = await occupy(directory);
    expect((await errorOf(retireDirectory(directory))).code).toBe('DATA_LOCKED');
    expect((await errorOf(seedDirectory(seed(directory)))).code).toBe('DATA_LOCKED');
    await release();
    expect(readdirSync(directory).sort()).toEqual(['log', 'mark', 'snapshots']);
    expect(await openWhole(directory)).toBe(before);
  });
});

describe('seeding a directory', () => {
  it('creates a working directory whose log starts at the snapshot', async () => {
    const directory = join(memoryDirectory(), 'data');
    await seedDirectory(seed(directory));
    const { store, loaded } = await open(directory);
    expect(loaded).toEqual({
      incarnation: 'second-life',
      cluster: IDENTITY,
      hardState: { term: 7, votedFor: undefined, promiseMs: 0 },
      start: { snapshot: SNAPSHOT, base: at(500, 7) },
      entries: [],
    });
    expect(await readSnapshot(store.snapshots, SNAPSHOT)).toEqual(
      partsOf(SNAPSHOT).map((part) => Buffer.from(part).toString()),
    );
    await append(store, addition(501, 502, 7));
    await close(store);
    expect((await load(directory)).entries).toEqual(addition(501, 502, 7).entries);
  });

  it('accepts streamed parts and a hard state', async () => {
    const directory = join(memoryDirectory(), 'data');
    const hardState = { term: at(0, 9).term, votedFor: NODE, promiseMs: 3 };
    const parts = async function* (): AsyncGenerator<Uint8Array> {
      yield* partsOf(SNAPSHOT);
    };
    await seedDirectory({ ...seed(directory), parts: parts(), hardState });
    expect((await load(directory)).hardState).toEqual(hardState);
  });

  it('archives the previous data', async () => {
    const directory = await filled();
    const before = await openWhole(directory);
    const retired = await seedDirectory(seed(directory));
    expect(retired).toBe(join(directory, 'retired-1'));
    expect((await load(directory)).incarnation).toBe('second-life');
    expect(await openWhole(retired ?? '')).toBe(before);
  });

  it('changes nothing and reports the error if reading the parts fails', async () => {
    const directory = await filled();
    const before = await openWhole(directory);
    const parts = function* (): Generator<Uint8Array> {
      yield new Uint8Array(5);
      throw new Error('the backup is damaged');
    };
    const failure = await errorOf(seedDirectory({ ...seed(directory), parts: parts() }));
    expect(failure.message).toBe('the backup is damaged');
    expect(await openWhole(directory)).toBe(before);
    expect(existsSync(join(directory, 'seeding'))).toBe(false);
  });

  it.each([
    ['with', filled],
    ['without', () => join(memoryDirectory(), 'data')],
  ])('%s data keeps out a node that starts, and other replacements', async (_, make) => {
    const directory = await make();
    const parts = async function* (): AsyncGenerator<Uint8Array> {
      for (const other of [load, retireDirectory, () => seedDirectory(seed(directory))])
        await expect(other(directory)).rejects.toMatchObject({ code: 'DATA_LOCKED' });
      yield* partsOf(SNAPSHOT);
    };
    await seedDirectory({ ...seed(directory), parts: parts() });
    expect(readdirSync(directory)).not.toContain('raftd-replacing.lock');
    expect((await load(directory)).incarnation).toBe('second-life');
  });

  it.each(['seeding', 'seeded', 'retired-1/unfinished'])(
    'in another process keeps its %s until that process is killed',
    async (name) => {
      const directory = await filled();
      const before = await openWhole(directory);
      const kill = await occupy(directory, 'raftd-replacing.lock');
      mkdirSync(join(directory, name.split('/')[0]));
      if (name.includes('/')) writeFileSync(join(directory, name), '');
      expect(await openWhole(directory)).toBe('DATA_LOCKED');
      expect(existsSync(join(directory, name))).toBe(true);
      await kill();
      // A power failure may damage the lock's files.
      writeFileSync(join(directory, 'raftd-replacing.lock', 'CURRENT'), 'nonsense');
      expect(await openWhole(directory)).toBe(before);
      for (const left of [name, 'raftd-replacing.lock'])
        expect(existsSync(join(directory, left))).toBe(false);
    },
  );

  it("keeps a user's folder, as a start does", async () => {
    const directory = await filled();
    mkdirSync(join(directory, 'replacing'));
    writeFileSync(join(directory, 'replacing', 'backup'), '');
    await seedDirectory(seed(directory));
    await load(directory);
    expect(readdirSync(join(directory, 'replacing'))).toEqual(['backup']);
  });

  it('that was interrupted is not mistaken for a new directory', async () => {
    const directory = join(memoryDirectory(), 'data');
    await seedDirectory(seed(directory));
    const half = `${directory}-half`;
    mkdirSync(half);
    cpSync(directory, join(half, 'seeding'), { recursive: true });
    const error = await errorOf(load(half));
    expect(error.code).toBe('DATA_DAMAGED');
    expect(error.message).toMatch(/restore it again, or remove .*seeding/);
    await seedDirectory(seed(half));
    expect((await load(half)).incarnation).toBe('second-life');
  });

  it('leaves either the old or the new data after a crash at any point', async () => {
    const root = memoryDirectory();
    const former = await filled();
    const before = await openWhole(former);
    const fresh = join(root, 'fresh');
    await seedDirectory(seed(fresh));
    const after = await openWhole(fresh);
    // The renames that replace the data, in order. Before the first rename, the new data is fully
    // written, but the store still opens with the old data.
    const moves: readonly (readonly [string, string])[] = [
      ['seeding', 'seeded'],
      ...['mark', 'snapshots', 'log'].flatMap((name): (readonly [string, string])[] => [
        [name, join('retired-1', name)],
        [join('seeded', name), name],
      ]),
    ];
    for (let done = 0; done <= moves.length; done += 1) {
      const directory = join(root, `${done}`);
      cpSync(former, directory, { recursive: true });
      cpSync(fresh, join(directory, 'seeding'), { recursive: true });
      mkdirSync(join(directory, 'retired-1'));
      for (const [from, to] of moves.slice(0, done)) {
        renameSync(join(directory, from), join(directory, to));
      }
      const copy = memoryDirectory();
      await copyContent(directory, copy);
      for (const one of [copy, directory])
        expect([done, await openWhole(one)]).toEqual([done, done === 0 ? before : after]);
      if (done > 0) expect(await openWhole(join(directory, 'retired-1'))).toBe(before);
      rmSync(directory, { recursive: true });
    }
  });
});
