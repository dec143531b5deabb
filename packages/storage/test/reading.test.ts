import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { HistoryDirectory } from '../src/history/history-directory.js';
import { openLevelStorage } from '../src/index.js';
import {
  addition,
  append,
  close,
  describeEntries,
  entry,
  NODE,
  open,
  settled,
  suffix,
} from './fixtures.js';
import { temporaryDirectory } from './temporary-directory.js';

function result(call): Promise<unknown> {
  return new Promise((resolve) => call((error, value) => resolve(error?.code ?? value)));
}

describe('a log that stays on disk', () => {
  it('is described when opened, and read as it was before a write in flight', async () => {
    const directory = temporaryDirectory();
    const first = await open(directory);
    await append(first.store, suffix(1, 4, 1));
    await append(first.store, addition(5, 9, 1));
    await close(first.store);
    const options = { directory, nodeId: NODE, incarnation: () => '' };
    const { store, loaded } = await openLevelStorage({
      ...options,
      select: (one) => one.index === 6,
    });
    expect(loaded).toMatchObject({ entries: [], unloaded: { terms: Array(9).fill(1) } });
    expect(loaded.unloaded.payloadBytes).toEqual(Array(9).fill(3));
    expect(describeEntries(loaded.unloaded.selected)).toEqual(describeEntries([entry(6, 1)]));
    const read = (after, through) => result((done) => store.read({ after, through }, done));
    expect(describeEntries(await read(0, 1))).toEqual(describeEntries([entry(1, 1)]));
    const before = read(2, 8);
    await append(store, suffix(7, 7, 2));
    expect(describeEntries(await before)).toEqual(describeEntries(suffix(3, 8, 1).entries));
    expect(describeEntries(await read(5, 7))).toEqual(describeEntries([entry(6, 1), entry(7, 2)]));
    expect(await read(5, 8)).toBe('DATA_DAMAGED');
    await close(store);
  });
});

describe('history files', () => {
  const block = { after: 3, through: 9, events: 6, bytes: 3 };
  const bytes = Buffer.from('abc');

  async function written() {
    const path = join(temporaryDirectory(), 'history');
    const history = await HistoryDirectory.open(path, 'first-life');
    await settled((done) => history.write(block, bytes, done));
    await settled((done) => history.sync(done));
    return { path, history, file: join(path, readdirSync(path)[0]) };
  }

  it('are found again, except unfinished ones and those of replaced data', async () => {
    const { path, file } = await written();
    writeFileSync(`${file}0.part`, 'a');
    writeFileSync(join(path, 'notes'), 'a');
    const again = await HistoryDirectory.open(path, 'first-life');
    expect(again.found).toEqual([block]);
    expect(await result((done) => again.read(block, done))).toEqual(bytes);
    expect((await HistoryDirectory.open(path, 'second-life')).found).toEqual([]);
    expect(readdirSync(path)).toEqual(['notes']);
  });

  it('are not read if any byte is changed or missing, or the name is wrong', async () => {
    const { history, file } = await written();
    const whole = readFileSync(file);
    for (let at = 0; at < whole.length; at += 1) {
      for (const content of [whole.subarray(0, at), whole.with(at, whole[at] ^ 1)]) {
        writeFileSync(file, content);
        expect(await result((done) => history.read(block, done))).toBe('DATA_DAMAGED');
      }
    }
    writeFileSync(file, whole);
    renameSync(file, file.replace(/-3-9-6$/, '-2-9-6'));
    expect(await result((done) => history.read({ ...block, after: 2 }, done))).toBe('DATA_DAMAGED');
  });

  it('can be written again right after their removal', async () => {
    const { history } = await written();
    history.remove(block);
    await settled((done) => history.write(block, bytes, done));
    await history.close();
    expect(await result((done) => history.read(block, done))).toEqual(bytes);
  });
});
