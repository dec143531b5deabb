import type { NodeId } from '@raftd/raft';
import type { PeerHandlers } from '@raftd/server';
import type { SimProcess } from '../../../kernel/process.js';
import type { Doors } from './inbound-handlers.js';

/** One life of a node, to whoever dials it. */
export interface PeerSide {
  readonly handlers: PeerHandlers;
  readonly doors: Doors;
  /** Calls back once this life is over. Returns a cancel. */
  onDown(callback: () => void): () => void;
}

/** What the network knows of a node. */
export interface PeerEnd {
  readonly id: NodeId;
  readonly position: number;
  readonly process: SimProcess;
  /** Of the life that runs; undefined while nobody listens there. */
  readonly peerSide: PeerSide | undefined;
}
