import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { LogStore, SnapshotWriter } from '../src/index.js';
import { MemoryStore } from '../src/index.js';
import { LevelDatabase } from '../src/leveldb/database.js';
import { LOG_RANGE, logKeyIndex } from '../src/log/keys.js';
import { recordEnds, writeAheadLog } from './history.js';
import {
  addition,
  append,
  at,
  beginning,
  close,
  open,
  partsOf,
  resume,
  settled,
  snapshotAt,
  suffix,
} from './fixtures.js';
import { memoryDirectory } from './temporary-directory.js';
import { describeWhole, openWhole } from './whole-state.js';

const [OWN, RECEIVED] = [snapshotAt(22, 1), snapshotAt(80, 3)];

/**
 * Takes a snapshot, compacts, then installs another node's snapshot. Yields at every possible crash
 * point.
 */
async function* story(store: LogStore): AsyncGenerator<string, void, undefined> {
  yield 'a new directory';
  await append(store, suffix(1, 1, 1));
  for (let index = 2; index <= 20; index += 1) await append(store, addition(index, index, 1));
  await append(store, addition(21, 25, 1));
  yield 'a log of 21 runs';
  const own = store.snapshots.create(OWN);
  yield* fill('own', own, partsOf(OWN));
  await append(store, beginning(addition(26, 27, 1), OWN, at(21, 1)));
  yield 'the log begins after entry 21';
  await purged();
  await append(store, suffix(24, 30, 2));
  for (let index = 31; index <= 40; index += 1) await append(store, addition(index, index, 2));
  yield 'a conflict, cut';
  const received = await resume(store.snapshots, RECEIVED);
  yield* fill('received', received, partsOf(RECEIVED));
  const installation = { ...suffix(81, 84, 3), truncateFrom: at(38, 0).index };
  await append(store, beginning(installation, RECEIVED, at(80, 3)));
  yield 'another snapshot in place of the log';
  await purged();
  await append(store, addition(85, 85, 3));
  yield 'the log goes on';
}

async function* fill(
  kind: string,
  writer: SnapshotWriter,
  parts: readonly Uint8Array[],
): AsyncGenerator<string, void, undefined> {
  for (const [at, part] of parts.entries()) {
    await settled((done) => writer.write(part, done));
    yield `${kind}: part ${at}`;
  }
  await settled((done) => writer.finish(done));
  yield `${kind}: finished, and no write names it`;
}

/**
 * Waits until the last background deletion of compacted entries has started. There is no need to
 * wait for its end, because the store's next write does that.
 */
async function purged(): Promise<void> {
  for (let turn = 1; turn <= 2; turn += 1) await new Promise((resolve) => setImmediate(resolve));
}

interface Moment {
  readonly name: string;
  /** A copy of the directory at this step. */
  readonly directory: string;
  /** The expected state, from a `MemoryStore`. */
  readonly state: string;
}

async function moments(): Promise<readonly Moment[]> {
  const root = memoryDirectory();
  const { store } = await open(join(root, 'data'));
  const twin = new MemoryStore('first-life');
  const told: Moment[] = [];
  const twinStory = story(twin);
  for await (const name of story(store)) {
    // Copy immediately, before any background work starts.
    const directory = join(root, `${told.length}`);
    // Windows lets nobody read the lock file of an open database.
    const filter = (path: string) => !path.endsWith('LOCK');
    cpSync(join(root, 'data'), directory, { recursive: true, filter });
    writeFileSync(join(directory, 'log', 'LOCK'), '');
    await twinStory.next();
    told.push({
      name,
      directory,
      state: await describeWhole({ store: twin, loaded: twin.loaded() }),
    });
  }
  await close(store);
  return told;
}

describe('a crash', () => {
  it('after any step of taking or installing a snapshot loses nothing', async () => {
    const told = await moments();
    expect(told.length).toBe(14);
    for (const { name, directory, state } of told) {
      expect([name, await openWhole(directory)]).toEqual([name, state]);
      // Opening deletes leftover files. Open again to check that no needed file was deleted.
      expect([name, await openWhole(directory)]).toEqual([name, state]);
    }
  });

  it('in the middle of a batch leaves the state before that batch (R-071)', async () => {
    const told = await moments();
    const torn: string[] = [];
    for (const [at, { name, directory }] of told.entries()) {
      const before = told[at - 1];
      if (before === undefined) continue;
      const file = writeAheadLog(directory);
      const log = readFileSync(join(directory, file));
      const ends = recordEnds(log);
      const endBefore = readFileSync(join(before.directory, file)).length;
      // Skip steps that wrote several batches, because the test has no record of the state between
      // their batches.
      if (ends.at(-2) !== endBefore) continue;
      const middle = Math.floor((endBefore + log.length) / 2);
      writeFileSync(join(before.directory, file), log.subarray(0, middle));
      expect([name, await openWhole(before.directory)]).toEqual([name, before.state]);
      torn.push(name);
    }
    expect(torn).toEqual(['the log begins after entry 21', 'another snapshot in place of the log']);
  });
});

describe('opening', () => {
  it('resumes deleting compacted runs', async () => {
    const told = await moments();
    const moment = told.find(({ name }) => name === 'another snapshot in place of the log');
    if (moment === undefined) throw new Error('no such moment');
    expect(await runsOf(moment.directory)).toEqual([37, 81]);
    const { store } = await open(moment.directory);
    await purged();
    await close(store);
    expect(await runsOf(moment.directory)).toEqual([81]);
  });

  it('keeps only the current snapshot and the partial download', async () => {
    const kept: Record<string, string> = {};
    for (const { name, directory } of await moments()) {
      await openWhole(directory);
      const files = readdirSync(join(directory, 'snapshots')).sort();
      kept[name] = files.map((file) => file.replace(/-\d-?[0-9a-f]*$/, '')).join(', ');
    }
    expect(kept).toEqual({
      'a new directory': '',
      'a log of 21 runs': '',
      'own: part 0': '',
      'own: part 1': '',
      'own: part 2': '',
      'own: finished, and no write names it': '',
      'the log begins after entry 21': '22',
      'a conflict, cut': '22',
      'received: part 0': '22, receiving-80',
      'received: part 1': '22, receiving-80',
      'received: part 2': '22, receiving-80',
      'received: finished, and no write names it': '22',
      'another snapshot in place of the log': '80',
      'the log goes on': '80',
    });
  });
});

async function runsOf(directory: string): Promise<readonly number[]> {
  const path = join(directory, 'log');
  const database = await LevelDatabase.open({ path, create: false, writeBufferBytes: 1 << 20 });
  const keys = await database.keys(LOG_RANGE);
  await database.close();
  return keys.map(logKeyIndex);
}
