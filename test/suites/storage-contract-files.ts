import type {
  ConfigurationMember,
  LogIndex,
  LogPosition,
  LogWrite,
  MemberRole,
  NodeId,
  Snapshot,
  Term,
} from '@raftd/raft';
import type { LogStore, SnapshotReader, SnapshotWriter, StorageError } from '@raftd/storage';
import { addition } from './storage-contract-steps.js';

export function at(index: number, term: number): LogPosition {
  return { index: index as LogIndex, term: term as Term };
}

/** A snapshot taken during a membership change, so that every field has a meaningful value. */
export function snapshotAt(index: number, term: number): Snapshot {
  return {
    ...at(index, term),
    clusterTimeMs: 1000.5 + index,
    configuration: {
      members: [
        member('n1', 'voter'),
        member('knoten-ü', 'leaving'),
        { ...member('n3', 'learner'), replaces: 'n1' as NodeId },
      ],
    },
    configurationIndex: 1 as LogIndex,
  };
}

function member(id: string, role: MemberRole): ConfigurationMember {
  const address = `${id}.example:7400`;
  return { id: id as NodeId, incarnation: `of ${id}`, address, role, replaces: undefined };
}

/** A write that only moves the start of a log that ends at `last`. */
export function compaction(snapshot: Snapshot, base: LogPosition, last: LogPosition): LogWrite {
  return {
    hardState: undefined,
    truncateFrom: undefined,
    start: { snapshot, base },
    entries: [],
    lastIndex: last.index,
    lastTerm: last.term,
  };
}

/** A write that replaces the whole log with the snapshot and appends `count` entries after it. */
export function installation(snapshot: Snapshot, count: number): LogWrite {
  const { index, term } = snapshot;
  const start = { snapshot, base: { index, term } };
  if (count === 0) return compaction(snapshot, start.base, start.base);
  return { ...addition(index + 1, index + count, term), start };
}

/** Parts of different lengths, one of them empty. The same position always gives the same parts. */
export function partsOf({ index, term }: LogPosition): readonly Uint8Array[] {
  return [3, 0, 40, 1, 2000].map(
    (times, part) => new Uint8Array(Buffer.from(`part ${part} of ${index}/${term} `.repeat(times))),
  );
}

/** Writes and finishes a snapshot file, as a node does for its own state. */
export async function take(store: LogStore, snapshot: Snapshot): Promise<void> {
  const writer = store.snapshots.create(snapshot);
  await writeParts(writer, partsOf(snapshot));
  await finish(writer);
}

export async function writeParts(
  writer: SnapshotWriter,
  parts: readonly Uint8Array[],
): Promise<void> {
  for (const part of parts) await settled((done) => writer.write(part, done));
}

export function finish(writer: SnapshotWriter): Promise<void> {
  return settled((done) => writer.finish(done));
}

export function resume(store: LogStore, snapshot: Snapshot): Promise<SnapshotWriter> {
  return new Promise((resolve, reject) => {
    store.snapshots.resume(snapshot, (error, writer) => {
      if (writer === undefined) reject(error);
      else resolve(writer);
    });
  });
}

/** Returns undefined if the store has no snapshot at this position. */
export function openSnapshot(
  store: LogStore,
  position: LogPosition,
): Promise<SnapshotReader | undefined> {
  return new Promise((resolve, reject) => {
    store.snapshots.open(position, (error, reader) => {
      if (error === undefined) resolve(reader);
      else reject(error);
    });
  });
}

export function nextPart(reader: SnapshotReader): Promise<Uint8Array | undefined> {
  return new Promise((resolve, reject) => {
    reader.next((error, part) => (error === undefined ? resolve(part) : reject(error)));
  });
}

/** Reads the remaining parts as text. Returns undefined if there is no reader. */
export async function readAll(reader: SnapshotReader | undefined): Promise<string[] | undefined> {
  if (reader === undefined) return undefined;
  const parts: string[] = [];
  for (;;) {
    const part = await nextPart(reader);
    if (part === undefined) break;
    parts.push(textOf(part));
  }
  reader.close();
  return parts;
}

export function textOf(part: Uint8Array): string {
  return Buffer.from(part).toString();
}

function settled(call: (done: (error: StorageError | undefined) => void) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    call((error) => (error === undefined ? resolve() : reject(error)));
  });
}
