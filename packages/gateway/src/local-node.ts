import type { NodeStatus } from '@raftd/protocol';
import type { GatewayOptions } from './options.js';

/** No member advertises this address, so `Caller.dial` connects to this node. */
export const LOCAL_ADDRESS = 'this-node.invalid:1';

/** State that all callers share: the node's status and the newest revision in any response. */
export class LocalNode {
  readonly options: GatewayOptions;
  /** Replies come from the leader, so this can be ahead of the node's own revision. */
  seenRevision = 0;
  /** Whether `etcd-enable` is known to be applied. */
  isEtcdEnabled = false;
  #status: NodeStatus | undefined;

  constructor(options: GatewayOptions) {
    this.options = options;
  }

  /** Cached for one event loop iteration, because every reply needs it. */
  status(): NodeStatus {
    if (this.#status !== undefined) return this.#status;
    this.#status = this.options.status();
    setImmediate(() => {
      this.#status = undefined;
    });
    return this.#status;
  }

  get hasLeader(): boolean {
    return this.status().leader !== undefined;
  }

  /** The client addresses of all members, starting with this node's. */
  addresses(): readonly string[] {
    const { id, members } = this.status();
    return [
      LOCAL_ADDRESS,
      ...members.filter((member) => member.id !== id).map((member) => member.address),
    ];
  }
}
