import { QueueSet } from '@raftd/queues';
import type { Call } from './call.js';

/** The calls that wait for a connection, apart from writes, by the connection that they need. */
export class WaitingCalls {
  readonly renewal: QueueSet<Call> = new QueueSet();
  readonly leader: QueueSet<Call> = new QueueSet();
  readonly any: QueueSet<Call> = new QueueSet();

  get size(): number {
    return this.renewal.size + this.leader.size + this.any.size;
  }

  queueOf(call: Call): QueueSet<Call> {
    if (call.renews) return this.renewal;
    return call.stale ? this.any : this.leader;
  }
}
