import { crc32 } from 'node:zlib';
import type { Entry, LogIndex, LogPosition, LogWrite, NodeId, Snapshot, Term } from '@raftd/raft';
import type {
  LoadedStore,
  LogStore,
  OpenStorage,
  SnapshotReader,
  SnapshotStore,
  SnapshotWriter,
  StorageError,
} from '../src/index.js';
import { openLevelStorage } from '../src/index.js';

export const NODE: NodeId = 'n1' as NodeId;

export function open(directory: string, nodeId: string = NODE): Promise<OpenStorage> {
  return openLevelStorage({
    directory,
    nodeId: nodeId as NodeId,
    incarnation: () => 'first-life',
  });
}

export async function load(directory: string): Promise<LoadedStore> {
  const { store, loaded } = await open(directory);
  await close(store);
  return loaded;
}

export function append(store: LogStore, write: LogWrite): Promise<void> {
  return settled((done) => store.append(write, done));
}

export function at(index: number, term: number): LogPosition {
  return { index: index as LogIndex, term: term as Term };
}

export function snapshotAt(index: number, term: number): Snapshot {
  const member = {
    id: NODE,
    incarnation: 'first-life',
    address: 'n1:7400',
    role: 'voter',
  } as const;
  return {
    ...at(index, term),
    clusterTimeMs: 1000 + index,
    configuration: { members: [{ ...member, replaces: undefined }] },
    configurationIndex: 0 as LogIndex,
  };
}

export function partsOf({ index, term }: LogPosition): readonly Uint8Array[] {
  return [1, 20, 3].map((times) => new Uint8Array(Buffer.from(`${index}/${term} `.repeat(times))));
}

export async function take(store: LogStore, snapshot: Snapshot): Promise<void> {
  const writer = store.snapshots.create(snapshot);
  for (const part of partsOf(snapshot)) await settled((done) => writer.write(part, done));
  await settled((done) => writer.finish(done));
}

/**
 * Adds a log compaction to the write: `snapshot` is the latest snapshot, and `base` is the last
 * compacted entry.
 */
export function beginning(write: LogWrite, snapshot: Snapshot, base: LogPosition): LogWrite {
  return { ...write, start: { snapshot, base } };
}

/** Returns undefined if there is no snapshot at this position. */
export function openSnapshot(
  snapshots: SnapshotStore,
  position: LogPosition,
): Promise<SnapshotReader | undefined> {
  return new Promise((resolve, reject) => {
    snapshots.open(position, (error, reader) => (error ? reject(error) : resolve(reader)));
  });
}

export function resume(snapshots: SnapshotStore, snapshot: Snapshot): Promise<SnapshotWriter> {
  return new Promise((resolve, reject) => {
    snapshots.resume(snapshot, (error, writer) => (writer ? resolve(writer) : reject(error)));
  });
}

export function nextPart(reader: SnapshotReader): Promise<Uint8Array | undefined> {
  return new Promise((resolve, reject) => {
    reader.next((error, part) => (error ? reject(error) : resolve(part)));
  });
}

/** The parts of a snapshot, as text; undefined if there is none. */
export async function readSnapshot(
  snapshots: SnapshotStore,
  position: LogPosition,
): Promise<readonly string[] | undefined> {
  const reader = await openSnapshot(snapshots, position);
  if (reader === undefined) return undefined;
  try {
    const parts: string[] = [];
    for (;;) {
      const part = await nextPart(reader);
      if (part === undefined) return parts;
      parts.push(Buffer.from(part).toString());
    }
  } finally {
    reader.close();
  }
}

export function settled(
  call: (done: (error: StorageError | undefined) => void) => void,
): Promise<void> {
  return new Promise((resolve, reject) => {
    call((error) => (error === undefined ? resolve() : reject(error)));
  });
}

export function close(store: LogStore): Promise<void> {
  return new Promise((resolve) => store.close(resolve));
}

export function entry(index: number, term: number, text: string = `${index}/${term}`): Entry {
  return {
    index: index as LogIndex,
    term: term as Term,
    kind: 'command',
    clusterTimeMs: 1000 + index,
    payload: new Uint8Array(Buffer.from(text)),
  };
}

/** A write of entries `from` to `to` in `term`, with a hard state that records a vote for n2. */
export function suffix(from: number, to: number, term: number): LogWrite {
  const entries: Entry[] = [];
  for (let index = from; index <= to; index += 1) entries.push(entry(index, term));
  return {
    hardState: { term: term as Term, votedFor: 'n2' as NodeId, promiseMs: 0 },
    truncateFrom: from as LogIndex,
    start: undefined,
    entries,
    lastIndex: to as LogIndex,
    lastTerm: term as Term,
  };
}

/** A write that only appends entries. */
export function addition(from: number, to: number, term: number): LogWrite {
  return { ...suffix(from, to, term), hardState: undefined, truncateFrom: undefined };
}

/** One line per entry, which is fast to compare and gives readable diffs. */
export function describeEntries(entries: readonly Entry[]): readonly string[] {
  return entries.map(
    ({ index, term, kind, clusterTimeMs, payload }) =>
      `${index}/${term} ${kind} at ${clusterTimeMs}, ${payload.length} bytes, ${crc32(payload)}`,
  );
}

export async function errorOf(promise: Promise<unknown>): Promise<StorageError> {
  try {
    await promise;
  } catch (error) {
    return error as StorageError;
  }
  throw new Error('expected an error');
}
