import { cpSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  flip,
  history,
  IDENTITY,
  openCorrupted,
  recordEnds,
  WRITES,
  writeAheadLog,
} from './history.js';
import { append, close, load, open, suffix } from './fixtures.js';
import { temporaryDirectory } from './temporary-directory.js';

/**
 * Corrupts the files of a closed store. Opening must return a complete state that includes every
 * acknowledged batch, or fail with a `StorageError`.
 */

/** About `count` evenly spaced offsets below `size`. */
function spread(size: number, count: number): readonly number[] {
  const stride = Math.max(1, Math.floor(size / count));
  const offsets: number[] = [];
  for (let at = 0; at < size; at += stride) offsets.push(at);
  return offsets;
}

describe('a truncated log', () => {
  it('is refused at every record boundary, and opens if nothing is lost', async () => {
    const { directory, states } = await history();
    const file = writeAheadLog(directory);
    const log = readFileSync(join(directory, file));
    const ends = recordEnds(log);
    expect(ends.length).toBe(states.length);
    for (const end of [0, ...ends]) {
      const opened = await openCorrupted(directory, (copy) => truncateSync(join(copy, file), end));
      expect(opened).toBe(end === log.length ? states.at(-1) : 'DATA_DAMAGED');
    }
  });

  it('is refused at any byte', async () => {
    const { directory } = await history();
    const file = writeAheadLog(directory);
    const { length } = readFileSync(join(directory, file));
    const opened = await Promise.all(
      spread(length, 40).map((at) =>
        openCorrupted(directory, (copy) => truncateSync(join(copy, file), at)),
      ),
    );
    expect(new Set(opened)).toEqual(new Set(['DATA_DAMAGED']));
  });

  it('is refused again when it is opened again', async () => {
    const { directory } = await history();
    const file = writeAheadLog(directory);
    truncateSync(join(directory, file), 2000);
    for (let time = 1; time <= 3; time += 1) {
      await expect(load(directory)).rejects.toMatchObject({ code: 'DATA_DAMAGED' });
    }
  });

  it('opens at the previous batch if an unacknowledged one is torn', async () => {
    const { directory, states, marks } = await history();
    const file = writeAheadLog(directory);
    const ends = recordEnds(readFileSync(join(directory, file)));
    for (let batch = 1; batch < states.length; batch += 1) {
      const torn = Math.floor(((ends[batch - 1] ?? 0) + (ends[batch] ?? 0)) / 2);
      const opened = await openCorrupted(directory, (copy) => {
        truncateSync(join(copy, file), torn);
        writeFileSync(join(copy, 'mark'), marks[batch - 1] ?? '');
      });
      expect(opened).toBe(states[batch - 1]);
    }
  });

  it('opens with a batch that was durable before its mark was, however old the mark', async () => {
    const { directory, states, marks } = await history();
    const file = writeAheadLog(directory);
    const ends = recordEnds(readFileSync(join(directory, file)));
    for (let batch = 1; batch < states.length; batch += 1) {
      for (const marked of [0, batch - 1]) {
        const opened = await openCorrupted(directory, (copy) => {
          truncateSync(join(copy, file), ends[batch] ?? 0);
          writeFileSync(join(copy, 'mark'), marks[marked] ?? '');
        });
        expect(opened).toBe(states[batch]);
      }
    }
  });
});

describe('a log with a damaged middle', () => {
  it('is refused wherever a bit of the write-ahead log flips', async () => {
    const { directory } = await history();
    const file = writeAheadLog(directory);
    const { length } = readFileSync(join(directory, file));
    const opened = await Promise.all(
      spread(length, 60).map((at) =>
        openCorrupted(directory, (copy) => flip(join(copy, file), at)),
      ),
    );
    expect(new Set(opened)).toEqual(new Set(['DATA_DAMAGED']));
  });

  it('is refused if LevelDB silently skips a whole batch', async () => {
    const { directory, states } = await history();
    const file = writeAheadLog(directory);
    const log = readFileSync(join(directory, file));
    const ends = recordEnds(log);
    for (let batch = 0; batch + 1 < ends.length; batch += 1) {
      const startsAt = ends[batch - 1] ?? 0;
      const without = [log.subarray(0, startsAt), log.subarray(ends[batch] ?? 0)];
      const opened = await openCorrupted(directory, (copy) => {
        writeFileSync(join(copy, file), Buffer.concat(without));
      });
      // The store may also open with the correct final state, if a later truncation removed the
      // skipped batch's entries anyway.
      expect(['DATA_DAMAGED', states.at(-1)]).toContain(opened);
    }
  });

  it('is refused wherever a bit of a table file or manifest flips', async () => {
    const { directory } = await history();
    // Opening turns the write-ahead log into a table file.
    await load(directory);
    const files = readdirSync(join(directory, 'log')).filter((file) => !/^LO/.test(file));
    const opened: Promise<string>[] = [];
    for (const file of files) {
      const path = join('log', file);
      const { length } = readFileSync(join(directory, path));
      for (const at of spread(length, file.endsWith('.ldb') ? 60 : 16)) {
        opened.push(openCorrupted(directory, (copy) => flip(join(copy, path), at)));
      }
    }
    expect(new Set(await Promise.all(opened))).toEqual(new Set(['DATA_DAMAGED']));
  });

  it('is not reported for an unfinished table left by a crash', async () => {
    const { directory, states } = await history();
    await load(directory);
    const [table = ''] = readdirSync(join(directory, 'log')).filter((file) => /ldb$/.test(file));
    const bytes = readFileSync(join(directory, 'log', table));
    bytes.fill(0, 100, 900);
    for (const unfinished of [bytes.subarray(0, 1000), bytes]) {
      const opened = await openCorrupted(directory, (copy) => {
        writeFileSync(join(copy, 'log', '000099.ldb'), unfinished);
      });
      expect(opened).toBe(states.at(-1));
    }
  });

  it('is refused if one of its files is missing', async () => {
    const { directory, states } = await history();
    const file = writeAheadLog(directory);
    for (const gone of [file, join('log', 'CURRENT'), 'log', 'mark']) {
      const opened = await openCorrupted(directory, (copy) => {
        rmSync(join(copy, gone), { recursive: true });
      });
      expect(opened).toBe('DATA_DAMAGED');
    }
    expect(await openCorrupted(directory, () => undefined)).toBe(states.at(-1));
  });

  it('reports the file and the recovery step on every start', async () => {
    const { directory } = await history();
    await load(directory);
    const table = readdirSync(join(directory, 'log')).find((file) => file.endsWith('.ldb'));
    flip(join(directory, 'log', table ?? ''), 900);
    for (let time = 1; time <= 3; time += 1) {
      await expect(load(directory)).rejects.toThrow(
        /file \d+\.ldb is damaged\. This node cannot safely vote .* with raftd --rejoin/,
      );
    }
  });
});

describe('the mark file', () => {
  it('tolerates a damaged slot only if the log is ahead of the valid slot', async () => {
    const { directory, states } = await history();
    // The file has two slots that are written alternately: batch 1, which creates the store, writes
    // the slot at offset 4096, batch 2 the slot at offset 0, and so on.
    const latest = states.length % 2 === 0 ? 0 : 4096;
    for (const slot of [0, 4096]) {
      const opened = await openCorrupted(directory, (copy) => flip(join(copy, 'mark'), slot + 12));
      expect(opened).toBe(slot === latest ? states.at(-1) : 'DATA_DAMAGED');
    }
  });

  it('is rejected if neither slot is valid', async () => {
    const { directory } = await history();
    const opened = await openCorrupted(directory, (copy) => {
      flip(join(copy, 'mark'), 12);
      flip(join(copy, 'mark'), 4096 + 12);
    });
    expect(opened).toBe('DATA_DAMAGED');
  });

  it('refuses the log of another history with the same number of batches', async () => {
    const { directory } = await history();
    const other = join(temporaryDirectory(), 'other');
    const { store } = await open(other);
    await new Promise((resolve) => store.saveIdentity(IDENTITY, resolve));
    for (let index = 1; index <= WRITES.length; index += 1) {
      await append(store, suffix(index, index, 5));
    }
    await close(store);
    const opened = await openCorrupted(directory, (copy) => {
      cpSync(join(other, 'log'), join(copy, 'log'), { recursive: true, force: true });
    });
    expect(opened).toBe('DATA_DAMAGED');
  });

  it('catches up with a log that is ahead, so that a later loss is seen', async () => {
    const { directory, marks } = await history();
    writeFileSync(join(directory, 'mark'), marks[2] ?? '');
    await load(directory);
    expect(readFileSync(join(directory, 'mark')).equals(marks[2] ?? Buffer.alloc(0))).toBe(false);
    await load(directory);
  });
});
