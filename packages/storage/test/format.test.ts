import { cpSync, readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { LevelDatabase } from '../src/leveldb/database.js';
import { META_KEY } from '../src/log/keys.js';
import { decodeMeta } from '../src/log/meta.js';
import { describeState, history, IDENTITY, recordEnds, writeAheadLog } from './history.js';
import {
  addition,
  append,
  at,
  beginning,
  close,
  load,
  open,
  snapshotAt,
  take,
} from './fixtures.js';
import { memoryDirectory } from './temporary-directory.js';

/**
 * Copies the fixture directory `format-1`, which was written by the last version that used format
 * 1. It holds the writes of `history()`, with a restart after the fifth write. The fixture must
 * never change.
 */
function formerDirectory(): string {
  const directory = join(memoryDirectory(), 'data');
  cpSync(join(import.meta.dirname, 'format-1'), directory, { recursive: true });
  return directory;
}

async function formatOf(directory: string): Promise<number | undefined> {
  const path = join(directory, 'log');
  const database = await LevelDatabase.open({ path, create: false, writeBufferBytes: 1 << 20 });
  const meta = database.readNow(META_KEY);
  await database.close();
  return meta && decodeMeta(meta)?.format;
}

describe('a directory of format 1', () => {
  it('opens with all its data and is upgraded to format 2', async () => {
    const directory = formerDirectory();
    expect(await formatOf(directory)).toBe(1);
    const { states } = await history();
    for (let time = 1; time <= 3; time += 1) {
      const loaded = await load(directory);
      expect(loaded.cluster).toEqual(IDENTITY);
      expect(loaded.start).toBeUndefined();
      expect(describeState(loaded)).toBe(states.at(-1));
      expect(await formatOf(directory)).toBe(2);
    }
  });

  it('accepts writes and a snapshot', async () => {
    const directory = formerDirectory();
    const { store } = await open(directory);
    const snapshot = snapshotAt(20, 4);
    await take(store, snapshot);
    await append(store, beginning(addition(32, 33, 5), snapshot, at(20, 4)));
    await close(store);
    const loaded = await load(directory);
    expect(loaded.start).toEqual({ snapshot, base: at(20, 4) });
    expect(loaded.entries.map(({ index }) => index)).toEqual([
      21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33,
    ]);
  });

  it('survives a crash at any point of the upgrade to format 2', async () => {
    const directory = formerDirectory();
    const formerMark = readFileSync(join(directory, 'mark'));
    const whole = describeState(await load(directory));
    const file = join(directory, writeAheadLog(directory));
    const renewal = readFileSync(file);
    expect(recordEnds(renewal)).toEqual([renewal.length]);
    // Simulate a crash during the upgrade, before the file `mark` (which records the log's last
    // write) was updated. Each iteration keeps fewer bytes of the upgrade's batch in the
    // write-ahead log.
    for (const bytes of [renewal.length, renewal.length - 1, 60, 7, 0]) {
      const copy = `${directory}-${bytes}`;
      cpSync(directory, copy, { recursive: true });
      truncateSync(join(copy, writeAheadLog(copy)), bytes);
      writeFileSync(join(copy, 'mark'), formerMark);
      expect(await formatOf(copy)).toBe(bytes === renewal.length ? 2 : 1);
      writeFileSync(join(copy, 'mark'), formerMark);
      expect(describeState(await load(copy))).toBe(whole);
      expect(await formatOf(copy)).toBe(2);
    }
    expect(readdirSync(join(directory, '..')).length).toBe(6);
  });
});
