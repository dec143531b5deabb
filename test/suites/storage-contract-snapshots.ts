import { crc32 } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import type { LogWrite, Snapshot } from '@raftd/raft';
import type { LogStore } from '@raftd/storage';
import {
  at,
  compaction,
  finish,
  installation,
  nextPart,
  openSnapshot,
  partsOf,
  readAll,
  resume,
  snapshotAt,
  take,
  textOf,
  writeParts,
} from './storage-contract-files.js';
import { beginsAsAModelDoes } from './storage-contract-model.js';
import type { StorePlace } from './storage-contract-steps.js';
import { addition, append, close, reopen, suffix } from './storage-contract-steps.js';

type Checksum = (bytes: Uint8Array, before: number) => number;

/** The additional store behavior that a replica needs to take, send and receive snapshots. */
export function snapshotContract(
  name: string,
  make: () => StorePlace,
  extend: Checksum = crc32,
): void {
  describe(`the snapshot contract: ${name}`, () => {
    compactions(make);
    installations(make);
    files(make, extend);
    receivedFiles(make, extend);
    beginsAsAModelDoes(make);
  });
}

function compactions(make: () => StorePlace): void {
  it('starts the log at the given base and records its snapshot', async () => {
    const place = make();
    const { store, loaded } = await place.open();
    expect(loaded.start).toBeUndefined();
    await append(store, suffix(1, 20, 1));
    const snapshot = snapshotAt(15, 1);
    await take(store, snapshot);
    await append(store, compaction(snapshot, at(10, 1), at(20, 1)));
    const second = await reopen(place, store);
    expect(second.loaded.start).toEqual({ snapshot, base: at(10, 1) });
    expect(second.loaded.entries).toEqual(suffix(11, 20, 1).entries);
    await append(second.store, addition(21, 22, 1));
    const third = await reopen(place, second.store);
    expect(third.loaded).toEqual({
      ...second.loaded,
      entries: [...suffix(11, 20, 1).entries, ...suffix(21, 22, 1).entries],
    });
  });

  it('keeps no entries if the snapshot covers the whole log, and appends after it', async () => {
    const place = make();
    const { store } = await place.open();
    await append(store, suffix(1, 9, 2));
    await take(store, snapshotAt(9, 2));
    await append(store, compaction(snapshotAt(9, 2), at(9, 2), at(9, 2)));
    const second = await reopen(place, store);
    expect(second.loaded.entries).toEqual([]);
    await append(second.store, addition(10, 11, 2));
    const third = await reopen(place, second.store);
    expect(third.loaded.entries).toEqual(addition(10, 11, 2).entries);
  });

  it('truncates, compacts and appends in one write', async () => {
    const place = make();
    const { store } = await place.open();
    await append(store, suffix(1, 20, 1));
    const snapshot = snapshotAt(12, 1);
    await take(store, snapshot);
    const write = { ...suffix(15, 30, 3), start: { snapshot, base: at(7, 1) } };
    await append(store, write);
    const { loaded } = await reopen(place, store);
    expect(loaded.start).toEqual(write.start);
    expect(loaded.hardState).toEqual(write.hardState);
    expect(loaded.entries).toEqual([...suffix(8, 14, 1).entries, ...write.entries]);
  });

  it('starts the log beyond its previous end, without the entries in between', async () => {
    const place = make();
    const { store } = await place.open();
    await append(store, suffix(1, 5, 1));
    const snapshot = snapshotAt(9, 1);
    await take(store, snapshot);
    await append(store, { ...addition(8, 12, 1), start: { snapshot, base: at(7, 1) } });
    const { loaded } = await reopen(place, store);
    expect(loaded.start).toEqual({ snapshot, base: at(7, 1) });
    expect(loaded.entries).toEqual(addition(8, 12, 1).entries);
  });

  it('compacts repeatedly, and truncates directly after its snapshot', async () => {
    const place = make();
    const { store } = await place.open();
    for (let round = 1; round <= 12; round += 1) {
      await append(store, suffix(round * 10 - 9, round * 10, round));
      const snapshot = snapshotAt(round * 10 - 1, round);
      await take(store, snapshot);
      const base = at(round * 10 - 4, round);
      await append(store, compaction(snapshot, base, at(round * 10, round)));
    }
    await append(store, suffix(120, 121, 13));
    const { loaded } = await reopen(place, store);
    expect(loaded.start).toEqual({ snapshot: snapshotAt(119, 12), base: at(116, 12) });
    expect(loaded.entries).toEqual([
      ...suffix(117, 119, 12).entries,
      ...suffix(120, 121, 13).entries,
    ]);
  });
}

function installations(make: () => StorePlace): void {
  it('replaces a conflicting log with a later snapshot (R-034)', async () => {
    const place = make();
    const { store } = await place.open();
    await append(store, suffix(1, 50, 1));
    const snapshot = snapshotAt(90, 4);
    await take(store, snapshot);
    const { hardState } = suffix(1, 1, 4);
    await append(store, { ...installation(snapshot, 3), hardState, truncateFrom: at(41, 0).index });
    const second = await reopen(place, store);
    expect(second.loaded.start).toEqual({ snapshot, base: at(90, 4) });
    expect(second.loaded.hardState).toEqual(hardState);
    expect(second.loaded.entries).toEqual(addition(91, 93, 4).entries);
    await append(second.store, suffix(92, 99, 5));
    const { loaded } = await reopen(place, second.store);
    expect(loaded.entries).toEqual([...addition(91, 91, 4).entries, ...suffix(92, 99, 5).entries]);
  });

  it('installs a snapshot into an empty log, and another one after it', async () => {
    const place = make();
    const { store } = await place.open();
    for (const index of [100, 2 ** 33, 2 ** 53 - 10]) {
      const snapshot = snapshotAt(index, 2);
      await take(store, snapshot);
      await append(store, { ...installation(snapshot, 0), hardState: suffix(1, 1, 2).hardState });
    }
    await append(store, addition(2 ** 53 - 9, 2 ** 53 - 8, 2));
    const { loaded } = await reopen(place, store);
    expect(loaded.start?.snapshot).toEqual(snapshotAt(2 ** 53 - 10, 2));
    expect(loaded.entries).toEqual(addition(2 ** 53 - 9, 2 ** 53 - 8, 2).entries);
  });
}

/** For a store that checks its writes. */
export function invalidWrites(make: () => StorePlace): void {
  it('throws on invalid writes', async () => {
    const { store } = await make().open();
    const refuse = (write: LogWrite, message: RegExp): void => {
      expect(() => store.append(write, () => undefined)).toThrow(message);
    };
    await append(store, suffix(1, 20, 1));
    const begin = (snapshot: number, base: number): LogWrite =>
      compaction(snapshotAt(snapshot, 1), at(base, 1), at(20, 1));
    refuse(begin(10, 5), /no finished snapshot at index 10, term 1/);
    for (const index of [9, 10, 21]) await take(store, snapshotAt(index, 1));
    await append(store, begin(10, 5));
    refuse(begin(10, 4), /compacted index fell from 5 to 4/);
    refuse(begin(9, 5), /from 10 to 9|no finished snapshot at index 9/);
    refuse(begin(10, 11), /compacted to 11, beyond the snapshot at 10/);
    refuse(compaction(snapshotAt(21, 1), at(20, 1), at(20, 1)), /index 21 > lastIndex 20/);
    refuse(suffix(10, 12, 2), /cannot truncate at 10: entries up to 10 are committed/);
    await append(store, suffix(11, 12, 2));
    await close(store);
  });
}

function files(make: () => StorePlace, extend: Checksum): void {
  it('returns the parts of a snapshot and one checksum for all of them', async () => {
    const place = make();
    const { store } = await place.open();
    const snapshot = snapshotAt(10, 1);
    await takeAndBegin(store, snapshot);
    const parts = partsOf(snapshot);
    const checksum = parts.reduce((before, part) => extend(part, before), 0);
    const second = await reopen(place, store);
    for (let time = 1; time <= 2; time += 1) {
      const reader = await openSnapshot(second.store, snapshot);
      expect(reader).toMatchObject({ parts: parts.length, checksum });
      expect(await readAll(reader)).toEqual(parts.map(textOf));
    }
    await close(second.store);
  });

  it('supports a snapshot without parts', async () => {
    const { store } = await make().open();
    await finish(store.snapshots.create(snapshotAt(3, 1)));
    const reader = await openSnapshot(store, at(3, 1));
    expect(reader).toMatchObject({ parts: 0, checksum: 0 });
    expect(await readAll(reader)).toEqual([]);
    await close(store);
  });

  it('seeks to a later part, and returns nothing past the last one', async () => {
    const { store } = await make().open();
    const snapshot = snapshotAt(10, 1);
    await take(store, snapshot);
    const reader = await openSnapshot(store, snapshot);
    reader?.skipTo(2);
    expect(await readAll(reader)).toEqual(partsOf(snapshot).slice(2).map(textOf));
    const other = await openSnapshot(store, snapshot);
    other?.skipTo(5);
    expect(await readAll(other)).toEqual([]);
    await close(store);
  });

  it('does not open an unfinished snapshot or one at another position', async () => {
    const { store } = await make().open();
    const writer = store.snapshots.create(snapshotAt(10, 1));
    await writeParts(writer, partsOf(at(10, 1)));
    expect(await openSnapshot(store, at(10, 1))).toBeUndefined();
    await finish(writer);
    expect(await openSnapshot(store, at(10, 2))).toBeUndefined();
    expect(await openSnapshot(store, at(11, 1))).toBeUndefined();
    expect(await openSnapshot(store, at(10, 1))).toBeDefined();
    await close(store);
  });

  it('lets a reader finish when a newer snapshot replaces the one it reads (R-082)', async () => {
    const { store } = await make().open();
    const [older, newer] = [snapshotAt(10, 1), snapshotAt(15, 1)];
    await takeAndBegin(store, older);
    const reader = await openSnapshot(store, older);
    if (reader === undefined) throw new Error('no reader');
    const first = await nextPart(reader);
    await take(store, newer);
    await append(store, compaction(newer, at(15, 1), at(20, 1)));
    expect(await openSnapshot(store, older)).toBeUndefined();
    expect(await readAll(await openSnapshot(store, newer))).toEqual(partsOf(newer).map(textOf));
    const rest = await readAll(reader);
    expect([textOf(first ?? new Uint8Array()), ...(rest ?? [])]).toEqual(
      partsOf(older).map(textOf),
    );
    await close(store);
  });

  it('discards on restart a finished snapshot that no write refers to', async () => {
    const place = make();
    const { store } = await place.open();
    await takeAndBegin(store, snapshotAt(10, 1));
    await take(store, snapshotAt(15, 1));
    const second = await reopen(place, store);
    expect(await openSnapshot(second.store, at(15, 1))).toBeUndefined();
    expect(await openSnapshot(second.store, at(10, 1))).toBeDefined();
    await close(second.store);
  });

  it('discards an unfinished local snapshot when another one is started', async () => {
    const { store } = await make().open();
    const dropped = store.snapshots.create(snapshotAt(10, 1));
    await writeParts(dropped, partsOf(at(10, 1)));
    const writer = store.snapshots.create(snapshotAt(11, 1));
    expect(() => dropped.write(new Uint8Array(1), () => undefined)).toThrow(/is closed/);
    expect(writer.parts).toBe(0);
    await writeParts(writer, partsOf(at(11, 1)));
    await finish(writer);
    expect(await readAll(await openSnapshot(store, at(11, 1)))).toEqual(
      partsOf(at(11, 1)).map(textOf),
    );
    await close(store);
  });

  it('allows one asynchronous call at a time per writer or reader', async () => {
    const { store } = await make().open();
    const writer = store.snapshots.create(snapshotAt(10, 1));
    let isReturned = false;
    await new Promise<void>((resolve) => {
      writer.write(new Uint8Array(1), () => {
        expect(isReturned).toBe(true);
        resolve();
      });
      expect(() => writer.finish(() => undefined)).toThrow(/in flight/);
      isReturned = true;
    });
    await finish(writer);
    expect(() => writer.finish(() => undefined)).toThrow(/is closed/);
    const reader = await openSnapshot(store, at(10, 1));
    if (reader === undefined) throw new Error('no reader');
    const first = nextPart(reader);
    expect(() => reader.next(() => undefined)).toThrow(/in flight/);
    expect(() => reader.skipTo(1)).toThrow(/in flight/);
    expect(await first).toHaveLength(1);
    expect(() => reader.skipTo(0)).toThrow(/seek back/);
    reader.close();
    expect(() => reader.next(() => undefined)).toThrow(/is closed/);
    await close(store);
  });
}

function receivedFiles(make: () => StorePlace, extend: Checksum): void {
  it('resumes a partly received snapshot, also after a restart', async () => {
    const place = make();
    const { store } = await place.open();
    const snapshot = snapshotAt(10, 1);
    const parts = partsOf(snapshot);
    const first = await resume(store, snapshot);
    expect(first.parts).toBe(0);
    await writeParts(first, parts.slice(0, 2));
    const second = await resume(store, snapshot);
    expect(second.parts).toBe(2);
    expect(() => first.write(new Uint8Array(1), () => undefined)).toThrow(/is closed/);
    await writeParts(second, parts.slice(2, 4));
    const opened = await reopen(place, store);
    const third = await resume(opened.store, snapshot);
    expect(third.parts).toBe(4);
    await writeParts(third, parts.slice(4));
    expect(third.checksum).toBe(parts.reduce((before, part) => extend(part, before), 0));
    await finish(third);
    expect(await readAll(await openSnapshot(opened.store, snapshot))).toEqual(parts.map(textOf));
    await close(opened.store);
  });

  it('starts over for a different snapshot and after an abort', async () => {
    const { store } = await make().open();
    const first = await resume(store, snapshotAt(10, 1));
    await writeParts(first, partsOf(at(10, 1)));
    const other = await resume(store, snapshotAt(10, 2));
    expect(other.parts).toBe(0);
    await writeParts(other, partsOf(at(10, 2)));
    other.abort();
    expect((await resume(store, snapshotAt(10, 2))).parts).toBe(0);
    expect((await resume(store, snapshotAt(10, 1))).parts).toBe(0);
    await close(store);
  });

  it('receives a snapshot while it writes a local one', async () => {
    const { store } = await make().open();
    const [own, received] = [snapshotAt(10, 1), snapshotAt(30, 2)];
    const ownWriter = store.snapshots.create(own);
    const writer = await resume(store, received);
    await Promise.all([
      writeParts(ownWriter, partsOf(own)).then(() => finish(ownWriter)),
      writeParts(writer, partsOf(received)).then(() => finish(writer)),
    ]);
    for (const snapshot of [own, received]) {
      expect(await readAll(await openSnapshot(store, snapshot))).toEqual(
        partsOf(snapshot).map(textOf),
      );
    }
    await close(store);
  });
}

/** Writes entries 1 to 20, takes `snapshot` and compacts the log up to entry 5. */
async function takeAndBegin(store: LogStore, snapshot: Snapshot): Promise<void> {
  await append(store, suffix(1, 20, 1));
  await take(store, snapshot);
  await append(store, compaction(snapshot, at(5, 1), at(20, 1)));
}
