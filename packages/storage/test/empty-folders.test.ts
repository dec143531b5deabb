import { readdirSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { close, open, resume, settled, snapshotAt, take } from './fixtures.js';
import { temporaryDirectory } from './temporary-directory.js';

const BLOCK = { after: 0, through: 1, events: 1, bytes: 1 };
const writeBlock = ({ history }) => settled((done) => history.write(BLOCK, Buffer.of(1), done));

test.each([
  ['takes a snapshot', 'snapshots', 1, (store) => take(store, snapshotAt(1, 1))],
  ['receives a snapshot', 'snapshots', 1, (store) => resume(store.snapshots, snapshotAt(1, 1))],
  ['writes history', 'history', 1, writeBlock],
  ['syncs its history', 'history', 0, ({ history }) => settled((done) => history.sync(done))],
])('a store %s after the empty folder %s was deleted', async (_, name, files, work) => {
  const directory = temporaryDirectory();
  const { store } = await open(directory);
  onTestFinished(() => close(store));
  await writeBlock(store);
  store.history.remove(BLOCK);
  await expect.poll(() => readdirSync(join(directory, 'history'))).toEqual([]);
  rmdirSync(join(directory, name));
  await work(store);
  expect(readdirSync(join(directory, name))).toHaveLength(files);
});
