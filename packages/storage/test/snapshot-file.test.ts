import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { StorageError } from '../src/index.js';
import type { Seal } from '../src/log/seal.js';
import { decodeSeal, encodeSeal } from '../src/log/seal.js';
import { SnapshotDirectory } from '../src/snapshots/snapshot-directory.js';
import type { SnapshotFile } from '../src/snapshots/snapshot-file.js';
import { decodeStart, encodeStart } from '../src/log/start-record.js';
import {
  at,
  close,
  errorOf,
  NODE,
  nextPart,
  open,
  openSnapshot,
  resume,
  settled,
  snapshotAt,
  take,
} from './fixtures.js';
import { memoryDirectory } from './temporary-directory.js';

const SNAPSHOT = snapshotAt(12, 3);

/** A directory with one finished snapshot of two short parts. */
async function finished(): Promise<{ readonly path: string; readonly file: SnapshotFile }> {
  const path = join(memoryDirectory(), 'snapshots');
  const directory = await SnapshotDirectory.open(path, undefined);
  const writer = directory.create(SNAPSHOT);
  for (const text of ['first', 'second']) {
    await settled((done) => writer.write(Buffer.from(text), done));
  }
  await settled((done) => writer.finish(done));
  const file = directory.finished(SNAPSHOT);
  await directory.close();
  return { path, file };
}

/** Returns the parts read before the end or an error, followed by the error code, if any. */
async function readAll(path: string, file: SnapshotFile): Promise<readonly string[]> {
  const read: string[] = [];
  let directory: SnapshotDirectory | undefined;
  try {
    directory = await SnapshotDirectory.open(path, file);
    const reader = await openSnapshot(directory, file);
    for (;;) {
      const part = reader && (await nextPart(reader));
      if (part === undefined) return read;
      read.push(Buffer.from(part).toString());
    }
  } catch (error) {
    return [...read, (error as StorageError).code];
  } finally {
    await directory?.close();
  }
}

function* flips(bytes: Buffer): Generator<Buffer, void, undefined> {
  for (let bit = 0; bit < bytes.length * 8; bit += 1) {
    const flipped = Buffer.from(bytes);
    flipped[bit >> 3] = (flipped[bit >> 3] ?? 0) ^ (1 << (bit & 7));
    yield flipped;
  }
}

describe('a snapshot file', () => {
  it('is refused at the first part with a flipped bit, and never returns that part', async () => {
    const { path, file } = await finished();
    expect(await readAll(path, file)).toEqual(['first', 'second']);
    const [name = ''] = readdirSync(path);
    const bytes = readFileSync(join(path, name));
    const outcomes = new Set<string>();
    for (const flipped of flips(bytes)) {
      writeFileSync(join(path, name), flipped);
      outcomes.add((await readAll(path, file)).join(' '));
    }
    expect([...outcomes].sort()).toEqual(['DATA_DAMAGED', 'first DATA_DAMAGED']);
  });

  it('is refused if it was truncated or extended', async () => {
    const { path, file } = await finished();
    const [name = ''] = readdirSync(path);
    const bytes = readFileSync(join(path, name));
    for (let length = 0; length < bytes.length; length += 1) {
      writeFileSync(join(path, name), bytes.subarray(0, length));
      expect(await readAll(path, file)).toEqual(['DATA_DAMAGED']);
    }
    writeFileSync(join(path, name), Buffer.concat([bytes, Buffer.alloc(1)]));
    expect(await readAll(path, file)).toEqual(['DATA_DAMAGED']);
    rmSync(join(path, name));
    expect(await readAll(path, file)).toEqual(['DATA_DAMAGED']);
  });

  it('that cannot be written reports the error, and the next one starts over', async () => {
    const directory = join(memoryDirectory(), 'data');
    const { store } = await open(directory);
    const obstacle = join(directory, 'snapshots', 'making');
    mkdirSync(obstacle);
    const writer = store.snapshots.create(SNAPSHOT);
    const failure = await errorOf(settled((done) => writer.write(new Uint8Array(1), done)));
    expect(failure.code).toBe('DATA_UNWRITABLE');
    expect(await errorOf(settled((done) => writer.finish(done)))).toBe(failure);
    rmSync(obstacle, { recursive: true });
    await take(store, SNAPSHOT);
    await close(store);
  });

  it('of several megabytes resumes after its last valid part after a restart', async () => {
    const directory = join(memoryDirectory(), 'data');
    const part = Buffer.alloc(4 * 1024 * 1024, 'part');
    const first = await open(directory);
    const writer = await resume(first.store.snapshots, SNAPSHOT);
    for (let count = 1; count <= 3; count += 1) await settled((done) => writer.write(part, done));
    await close(first.store);
    const path = join(directory, 'snapshots', 'receiving-12-3');
    writeFileSync(path, readFileSync(path).subarray(0, -1));
    const second = await open(directory);
    expect((await resume(second.store.snapshots, SNAPSHOT)).parts).toBe(2);
    await close(second.store);
  });
});

describe('the log start record', () => {
  const start = { snapshot: SNAPSHOT, base: at(10, 2) };
  const file = { ...at(12, 3), parts: 2, bytes: 35, checksum: 99 };

  it('round-trips', () => {
    expect(decodeStart(encodeStart({ start, file }))).toEqual({ start, file });
  });

  it('is rejected after any bit flip or truncation', () => {
    const bytes = encodeStart({ start, file });
    for (const flipped of flips(bytes)) expect(decodeStart(flipped)).toBeUndefined();
    for (let length = 0; length < bytes.length; length += 1) {
      expect(decodeStart(bytes.subarray(0, length))).toBeUndefined();
    }
  });
});

describe('a seal', () => {
  it('is rejected after any bit flip, even if it then looks like format 1', () => {
    const seal: Seal = {
      sequence: 2 ** 53 - 1,
      hardState: { term: at(0, 7).term, votedFor: NODE, promiseMs: 0.5 },
      origin: { index: 10, term: 2, chain: 5 },
      lastIndex: 20,
      lastTerm: 7,
      chain: 2 ** 32 - 1,
      identity: 3,
      start: 4,
    };
    const bytes = encodeSeal(seal);
    expect(decodeSeal(Buffer.concat([bytes, Buffer.alloc(9)]))).toEqual(seal);
    for (const flipped of flips(bytes)) expect(decodeSeal(flipped)).toBeUndefined();
  });
});
