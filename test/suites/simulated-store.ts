import type { NodeId } from '@raftd/raft';
import { EventQueue, RandomStream, SnapshotFiles, StormDisk } from '@raftd/sim';
import type { StorePlace } from './storage-contract-steps.js';

/** Runs each event on a later turn of the real event loop. */
class RunningQueue extends EventQueue {
  override at(dueMs: number, run: () => void): ReturnType<EventQueue['at']> {
    setImmediate(() => this.step(Number.POSITIVE_INFINITY));
    return super.at(dueMs, run);
  }
}

/** The disk of a storm's node, without faults. */
export function onStormDisk(): StorePlace {
  const disk = new StormDisk({
    id: 'n1' as NodeId,
    eventQueue: new RunningQueue(),
    draws: new RandomStream(1, 'disk'),
    fileDraws: new RandomStream(1, 'files'),
    writeMs: [0.1, 1],
    faults: new Set(),
    onFault: () => undefined,
  });
  return {
    open: async () => {
      const recovered = disk.open();
      if (recovered.type === 'refused') throw new Error(recovered.fact);
      return {
        loaded: { ...recovered.content, start: disk.logStart },
        store: {
          append: (write, done) => disk.write({ type: 'log', write }, done),
          saveIdentity: (identity, done) => disk.write({ type: 'identity', identity }, done),
          read: (load, done) => disk.read(load, done),
          freeBytes: (done) => done(disk.freeBytes),
          snapshots: new SnapshotFiles(disk.directory, {
            run: (work, done) => disk.runFile(work, done),
            onCreated: () => undefined,
          }),
          // A storm's node never closes its disk.
          close: (done) => done(),
        },
      };
    },
  };
}
