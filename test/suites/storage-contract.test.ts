import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { NodeId } from '@raftd/raft';
import { checksum } from '@raftd/sim';
import { MemoryStore, openLevelStorage } from '@raftd/storage';
import { afterAll, describe } from 'vitest';
import { onStormDisk } from './simulated-store.js';
import { invalidWrites, snapshotContract } from './storage-contract-snapshots.js';
import type { StorePlace } from './storage-contract-steps.js';
import { closing, storageContract } from './storage-contract.js';

const root = mkdtempSync(join(tmpdir(), 'raftd-contract-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function inMemory(): StorePlace {
  let store = new MemoryStore('first-life');
  return {
    open: async () => {
      store = new MemoryStore('another-life', store);
      return { store, loaded: store.loaded() };
    },
  };
}

let places = 0;
function onLevelDb(): StorePlace {
  places += 1;
  const directory = join(root, `${places}`);
  return {
    open: () =>
      openLevelStorage({ directory, nodeId: 'n1' as NodeId, incarnation: () => 'first-life' }),
  };
}

storageContract('in memory', inMemory);
storageContract('on LevelDB', onLevelDb);
storageContract('in storms', onStormDisk);
snapshotContract('in memory', inMemory);
snapshotContract('on LevelDB', onLevelDb);
snapshotContract('in storms', onStormDisk, checksum);

// A storm never closes its disk, and leaves invalid writes to its checkers.
describe.each([
  ['in memory', inMemory],
  ['on LevelDB', onLevelDb],
])('a store of the product: %s', (_, make) => {
  closing(make);
  invalidWrites(make);
});
