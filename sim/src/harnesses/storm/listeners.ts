import type { NodeId } from '@raftd/raft';
import type { ClientConnection, ClientHandlers } from '@raftd/server';
import type { SimProcess } from '../../kernel/process.js';

/** A simulated node that accepts client connections. */
export interface NodeListener {
  readonly node: NodeId;
  /** All input goes through `process.deliver`, so a frozen node answers only after it resumes. */
  readonly process: SimProcess;
  /** Accepts a new connection. This method and the returned handlers run inside the process. */
  accept(connection: ClientConnection): ClientHandlers;
  /** Calls back when the process exits. Returns a function that cancels this. */
  onDown(callback: () => void): () => void;
}

/** Looks up the listener for a connection attempt, if there is one. */
export interface Listeners {
  listenerAt(address: string): NodeListener | undefined;
}
