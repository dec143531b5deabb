import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { seedDirectory } from '../src/index.js';
import { append, close, load, NODE, open, partsOf, snapshotAt, suffix } from './fixtures.js';
import { IDENTITY } from './history.js';
import { memoryDirectory } from './temporary-directory.js';
import { openWhole } from './whole-state.js';

/** Writes what a power failure can leave while LevelDB creates its database. */
function emptyFirstManifest(directory: string, more: readonly string[] = []): void {
  mkdirSync(join(directory, 'log'), { recursive: true });
  for (const name of ['LOCK', 'LOG', 'MANIFEST-000001', ...more])
    writeFileSync(join(directory, 'log', name), '');
  writeFileSync(join(directory, 'log', 'CURRENT'), 'MANIFEST-000001\n');
}

async function fill(directory: string): Promise<void> {
  const { store } = await open(directory);
  await append(store, suffix(1, 9, 1));
  await close(store);
}

function remove(directory: string, names: readonly string[]): void {
  for (const name of names) rmSync(join(directory, name), { recursive: true });
}

test.each([[[]], [['000003.log', 'MANIFEST-000002', '000002.dbtmp']]])(
  'a first start that left an empty manifest and %j is repeated',
  async (more) => {
    const directory = memoryDirectory();
    emptyFirstManifest(directory, more);
    await fill(directory);
    expect((await load(directory)).entries).toHaveLength(9);
  },
);

test.each([[[]], [['mark', 'snapshots']], [['mark', 'log']], [['snapshots', 'log']]])(
  'a directory that had data refuses an empty manifest, also without %j',
  async (lost) => {
    const directory = memoryDirectory();
    await fill(directory);
    remove(directory, lost);
    emptyFirstManifest(directory);
    for (const start of ['first', 'second'])
      expect(await openWhole(directory), start).toBe('DATA_DAMAGED');
  },
);

test('tables without mark and CURRENT are kept, and not taken for a new directory', async () => {
  const directory = memoryDirectory();
  await fill(directory);
  await load(directory);
  remove(directory, ['mark', 'log/CURRENT']);
  expect(await openWhole(directory)).toBe('DATA_DAMAGED');
  expect(readdirSync(join(directory, 'log')).join()).toContain('.ldb');
});

test('a snapshot without mark and log is not taken for a new directory', async () => {
  const [directory, snapshot] = [memoryDirectory(), snapshotAt(500, 7)];
  const node = { nodeId: NODE, incarnation: 'one', identity: IDENTITY };
  await seedDirectory({ ...node, directory, snapshot, parts: partsOf(snapshot) });
  remove(directory, ['mark', 'log']);
  for (const start of ['first', 'second'])
    expect(await openWhole(directory), start).toBe('DATA_DAMAGED');
});
