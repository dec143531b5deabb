import type { ClusterIdentity } from '@raftd/raft';
import { type LogStore, type OpenStorage, openLevelStorage } from '@raftd/storage';
import { drawIncarnation } from './system.js';
import { writeBufferBytes } from './resources.js';
import type { RaftdSettings } from '../settings/settings.js';

export function openStorage({ dataDirectory, id }: RaftdSettings): Promise<OpenStorage> {
  return openLevelStorage({
    directory: dataDirectory,
    nodeId: id,
    incarnation: drawIncarnation,
    writeBufferBytes: writeBufferBytes(),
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
