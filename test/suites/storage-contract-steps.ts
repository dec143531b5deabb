import { crc32 } from 'node:zlib';
import type { ClusterIdentity, Entry, LogIndex, LogWrite, NodeId, Term } from '@raftd/raft';
import type { LoadedStore, LogStore } from '@raftd/storage';

/** One storage location. Calling `open` again after `close` simulates a restart. */
export interface StorePlace {
  open(): Promise<{ readonly store: LogStore; readonly loaded: LoadedStore }>;
}

export const IDENTITY: ClusterIdentity = {
  clusterId: 'cluster-1',
  members: [
    { id: 'n1' as NodeId, incarnation: 'a' },
    { id: 'n2' as NodeId, incarnation: 'b' },
  ],
};

export function entry(index: number, term: number): Entry {
  return {
    index: index as LogIndex,
    term: term as Term,
    kind: 'command',
    clusterTimeMs: 1000 + index,
    payload: new Uint8Array(Buffer.from(`${index}/${term} ${'x'.repeat(index % 50)}`)),
  };
}

/** A write of entries `from` to `to` in `term`, which truncates the log at `from` first. */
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

export function bareHardState(term: number, lastIndex: number, lastTerm: number): LogWrite {
  return {
    hardState: { term: term as Term, votedFor: undefined, promiseMs: 10 },
    truncateFrom: undefined,
    start: undefined,
    entries: [],
    lastIndex: lastIndex as LogIndex,
    lastTerm: lastTerm as Term,
  };
}

export function append(store: LogStore, write: LogWrite): Promise<void> {
  return new Promise((resolve, reject) => {
    store.append(write, (error) => (error === undefined ? resolve() : reject(error)));
  });
}

export function saveIdentity(store: LogStore, identity: ClusterIdentity): Promise<void> {
  return new Promise((resolve, reject) => {
    store.saveIdentity(identity, (error) => (error === undefined ? resolve() : reject(error)));
  });
}

export function close(store: LogStore): Promise<void> {
  return new Promise((resolve) => store.close(resolve));
}

export async function reopen<Opened>(
  place: { open(): Promise<Opened> },
  store: LogStore,
): Promise<Opened> {
  await close(store);
  return place.open();
}

/** One line per entry, which is fast to compare and gives readable diffs. */
export function describeEntries(entries: readonly Entry[]): readonly string[] {
  return entries.map(
    ({ index, term, kind, clusterTimeMs, payload }) =>
      `${index}/${term} ${kind} at ${clusterTimeMs}, ${payload.length} bytes, ${crc32(payload)}`,
  );
}
