import type { NodeId } from '@raftd/raft';
import type { PeerHandlers } from '@raftd/server';
import type { SimProcess } from '../../../kernel/process.js';
import type { InboundHandlers } from './inbound-handlers.js';

/** A node's process from one start to its exit, as seen by its peers. */
export interface PeerSide {
  readonly handlers: PeerHandlers;
  readonly accepted: InboundHandlers;
  /** Calls back when the process exits. Returns a function that cancels this. */
  onDown(callback: () => void): () => void;
}

/** A node's interface to the network. */
export interface PeerEnd {
  readonly id: NodeId;
  readonly position: number;
  readonly process: SimProcess;
  /** Undefined while the node is not listening. */
  readonly peerSide: PeerSide | undefined;
}
