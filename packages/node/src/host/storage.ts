import { affectsAuth } from '@raftd/protocol';
import type { ClusterIdentity, Entry } from '@raftd/raft';
import { type LogStore, type OpenStorage, openLevelStorage } from '@raftd/storage';
import { drawIncarnation } from './system.js';
import { writeBufferBytes } from './resources.js';
import type { RaftdSettings } from '../settings/settings.js';

/**
 * Whether the entry changes users or roles. A node needs its users and roles before it replays its
 * log.
 */
export function changesAuth({ kind, payload }: Entry): boolean {
  return kind === 'command' && affectsAuth(payload);
}

/** Opens the data directory. With `select`, only the log entries that it accepts are loaded now. */
export function openStorage(
  { dataDirectory, id }: RaftdSettings,
  select?: (entry: Entry) => boolean,
): Promise<OpenStorage> {
  return openLevelStorage({
    directory: dataDirectory,
    nodeId: id,
    incarnation: drawIncarnation,
    writeBufferBytes: writeBufferBytes(),
    select,
  });
}

export function closeStorage(store: LogStore): Promise<void> {
  return new Promise((resolve) => store.close(resolve));
}

export function saveIdentity(store: LogStore, identity: ClusterIdentity): Promise<void> {
  return new Promise((resolve, reject) => {
    store.saveIdentity(identity, (error) => (error === undefined ? resolve() : reject(error)));
  });
}
