import type { ClusterIdentity, HardState, NodeId, Snapshot } from '@raftd/raft';
import { openLevelStorage } from '../open.js';
import type { StorageError } from '../storage-error.js';
import type { LogStore } from '../store.js';
import { replaceContent } from './content.js';

export interface SeedOptions {
  readonly directory: string;
  readonly nodeId: NodeId;
  /** The new random id of the data directory. */
  readonly incarnation: string;
  readonly identity: ClusterIdentity;
  readonly snapshot: Snapshot;
  /** The snapshot data, in order. */
  readonly parts: Iterable<Uint8Array> | AsyncIterable<Uint8Array>;
  /** Default: the snapshot's term, and no vote in it. */
  readonly hardState?: HardState;
  /** Called when the new data is durable, just before it replaces the old data. */
  readonly onWhole?: () => void;
}

/**
 * Replaces a directory's data with `snapshot` and an empty log. The old data stays in use until the
 * new data is complete, and is then moved to the subdirectory `retired-N`. A directory without old
 * data cannot be opened until the new data is complete. Returns the path of the old data, if any.
 */
export function seedDirectory(options: SeedOptions): Promise<string | undefined> {
  return replaceContent(options.directory, (staging) => build(staging, options));
}

async function build(directory: string, options: SeedOptions): Promise<void> {
  const { nodeId, incarnation } = options;
  const { store } = await openLevelStorage({
    directory,
    nodeId,
    incarnation: () => incarnation,
    ballastBytes: 0,
  });
  try {
    await fill(store, options);
  } finally {
    await new Promise<void>((resolve) => store.close(resolve));
  }
  options.onWhole?.();
}

async function fill(store: LogStore, options: SeedOptions): Promise<void> {
  const { snapshot, identity, parts } = options;
  const { index, term } = snapshot;
  await completed((done) => store.saveIdentity(identity, done));
  const writer = store.snapshots.create(snapshot);
  for await (const part of parts) await completed((done) => writer.write(part, done));
  await completed((done) => writer.finish(done));
  const write = {
    hardState: options.hardState ?? { term, votedFor: undefined, promiseMs: 0 },
    truncateFrom: undefined,
    start: { snapshot, base: { index, term } },
    entries: [],
    lastIndex: index,
    lastTerm: term,
  };
  await completed((done) => store.append(write, done));
}

function completed(call: (done: (error: StorageError | undefined) => void) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    call((error) => (error === undefined ? resolve() : reject(error)));
  });
}
