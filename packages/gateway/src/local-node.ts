import type { NodeStatus } from '@raftd/protocol';
import type { GatewayOptions } from './options.js';

/**
 * A placeholder address that stands for this node. `Caller.dial` connects in-process to the local
 * node when it is given an address that no member has.
 */
export const LOCAL_ADDRESS = 'this-node.invalid:1';

/** State that all callers share: the node's status and the newest revision in any response. */
export class LocalNode {
  readonly options: GatewayOptions;
  /**
   * The newest revision in any reply from the leader. It can be ahead of this node's own revision.
   */
  seenRevision = 0;
  /** Whether the etcd API is known to be enabled in the state machine. */
  isEtcdEnabled = false;
  #status: NodeStatus | undefined;

  constructor(options: GatewayOptions) {
    this.options = options;
  }

  /**
   * Returns the node's status, cached for one event loop iteration because every reply needs it.
   */
  status(): NodeStatus {
    if (this.#status !== undefined) return this.#status;
    this.#status = this.options.status();
    setImmediate(() => {
      this.#status = undefined;
    });
    return this.#status;
  }

  /** Logs an unexpected error. The node counts these lines in a metric. */
  failed(err: unknown): void {
    this.options.log.error({ event: 'gateway_failed', err }, 'could not serve a request');
  }

  /**
   * Wraps a callback for a timer or an event, where an exception would stop the node. The exception
   * is logged instead, and `end` ends the request or connection.
   */
  guard<A extends unknown[]>(action: (...args: A) => void, end: () => void): (...args: A) => void {
    return (...args) => {
      try {
        action(...args);
      } catch (error) {
        this.failed(error);
        end();
      }
    };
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
