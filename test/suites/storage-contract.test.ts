import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { NodeId } from '@raftd/raft';
import { SimulatedDisk } from '@raftd/sim';
import { MemoryStore, openLevelStorage } from '@raftd/storage';
import { afterAll } from 'vitest';
import { SimulatedStore } from './simulated-store.js';
import { snapshotContract } from './storage-contract-snapshots.js';
import type { StorePlace } from './storage-contract-steps.js';
import { storageContract } from './storage-contract.js';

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
snapshotContract('in memory', inMemory);
snapshotContract('on LevelDB', onLevelDb);

storageContract('simulated', () => {
  const disk = new SimulatedDisk();
  return {
    open: async () => {
      const store = new SimulatedStore(disk, {
        incarnation: 'first-life',
        later: (complete) => setImmediate(complete),
      });
      return { store, loaded: store.load() };
    },
  };
});
