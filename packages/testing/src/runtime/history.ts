import type { HistoryStore } from '@raftd/server';
import type { VirtualProcess } from './process.js';

/** An in-memory `HistoryStore`. Its blocks are lost when the virtual process is killed. */
export function volatileHistory(process: VirtualProcess): HistoryStore {
  const blocks = new Map<number, Uint8Array>();
  return {
    found: [],
    write: ({ after }, bytes, done) => {
      blocks.set(after, bytes);
      process.defer(() => done(undefined));
    },
    read: ({ after }, done) => process.defer(() => done(undefined, blocks.get(after))),
    sync: (done) => process.defer(() => done(undefined)),
    remove: ({ after }) => void blocks.delete(after),
  };
}
