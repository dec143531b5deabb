import type { NodeId } from '@raftd/raft';
import type { PeerHandlers } from '@raftd/server';
import type { SimProcess } from '../../../kernel/process.js';
import type { InboundHandlers } from './inbound-handlers.js';

/** One life of a node, to whoever dials it. */
export interface PeerSide {
  readonly handlers: PeerHandlers;
  readonly accepted: InboundHandlers;
  /** Calls back once this life is over. Returns a cancel. */
  onDown(callback: () => void): () => void;
}

/** A node's interface to the network. */
export interface PeerEnd {
  readonly id: NodeId;
  readonly position: number;
  readonly process: SimProcess;
  /** Of the life that runs; undefined while nobody listens there. */
  readonly peerSide: PeerSide | undefined;
}
