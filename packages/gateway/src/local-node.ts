import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeStatus } from '@raftd/protocol';
import type { GatewayOptions } from './options.js';
import { RepeatLog } from './repeat-log.js';
import { Turns } from './turns.js';

/**
 * A placeholder address that stands for this node. `Caller.dial` connects in-process to the local
 * node when it is given an address that no member has.
 */
export const LOCAL_ADDRESS = 'this-node.invalid:1';

const CATCH_UP_MS = 3_000;
const CATCH_UP_POLL_MS = 5;

/** State that all callers share: the node's status and the newest revision in any response. */
export class LocalNode {
  readonly options: GatewayOptions;
  /** The log for requests that were refused because of a limit. */
  readonly refusals: RepeatLog;
  readonly turns: Turns = new Turns();
  /**
   * The newest revision in any reply from the leader. It can be ahead of this node's own revision.
   */
  seenRevision = 0;
  /** Whether the etcd API is known to be enabled in the state machine. */
  isEtcdEnabled = false;
  #status: NodeStatus | undefined;

  constructor(options: GatewayOptions) {
    this.options = options;
    this.refusals = new RepeatLog(options.log);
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

  /** Waits until this node's state meets a condition. Returns false after three seconds. */
  async until(isMet: () => boolean): Promise<boolean> {
    const deadlineMs = performance.now() + CATCH_UP_MS;
    while (!isMet()) {
      if (performance.now() >= deadlineMs) return false;
      await sleep(CATCH_UP_POLL_MS);
    }
    return true;
  }

  /** Logs that an etcd call or watch was refused because of a limit. */
  limitReached(method: string | undefined, user: string | undefined, reason: string): void {
    const line = { event: 'etcd_limit_reached', method, user, reason };
    this.refusals.warn(line, 'refused an etcd request because of a limit');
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
