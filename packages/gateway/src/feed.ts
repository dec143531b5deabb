import { RaftdError } from '@raftd/client';
import { type Connection, type WatchHost, WatchStream } from '@raftd/client/internal';
import type { Changes, Revision, WatchTarget, WatchView } from '@raftd/protocol';
import type { Backend } from './backend.js';
import { type Call, untilAborted } from './call.js';

export interface FeedOptions {
  readonly target: WatchTarget;
  /** The first revision to deliver. */
  readonly from: number;
  readonly view?: WatchView;
  /**
   * Receives all events of one revision per call, in revision order. A call without events only
   * reports that the watch has reached that revision.
   */
  onChanges(changes: Changes): void;
  /** Called when the watch ends with an error. */
  onFailed(error: RaftdError): void;
  /**
   * Returns a promise if the receiver cannot take more events now. The watch pauses until the
   * promise resolves, and then delivers the events that it missed.
   */
  readonly busyUntil?: () => Promise<void> | undefined;
}

/**
 * A raftd watch that misses no event. It connects to the local node, and to another member if that
 * connection fails.
 */
export class Feed {
  readonly #backend: Backend;
  readonly #options: FeedOptions;
  #stream: WatchStream;
  #connection: Connection | undefined;
  /** The latest revision that the feed has reached. A new watch starts after it. */
  #revision: number;
  /**
   * The number of connection attempts since changes were last delivered. It selects the cluster
   * member to connect to next.
   */
  #attempts = 0;
  #isClosed = false;

  constructor(backend: Backend, options: FeedOptions) {
    this.#backend = backend;
    this.#options = options;
    this.#revision = options.from - 1;
    this.#stream = this.#open();
  }

  /** All changes up to this revision have been delivered. */
  get revision(): number {
    return this.#revision;
  }

  /** The connection that the watch last chose. */
  get connection(): Connection | undefined {
    return this.#connection;
  }

  close(): void {
    this.#isClosed = true;
    this.#stream.close();
  }

  /**
   * Closes the watch, and reopens it when `ready` resolves. The node then sends the missed events
   * from its history.
   */
  #pauseUntil(ready: Promise<void>): void {
    this.#stream.close();
    const reopen = this.#guard(() => {
      if (!this.#isClosed) this.#stream = this.#open();
    });
    void ready.then(reopen);
  }

  /** An exception ends this watch only, not the connection that it shares with other calls. */
  #guard<A extends unknown[]>(action: (...args: A) => void): (...args: A) => void {
    return this.#backend.node.guard(action, () => {
      this.close();
      this.#options.onFailed(new RaftdError('UNAVAILABLE', 'the watch failed on this node'));
    });
  }

  #open(): WatchStream {
    const { core, node } = this.#backend;
    const { target, view, onChanges, onFailed, busyUntil } = this.#options;
    const host: WatchHost = {
      ports: core.ports,
      options: core.options,
      idle: core.idle,
      nextRequestId: () => core.nextRequestId(),
      nextWatchId: () => core.nextWatchId(),
      whenReady: (waiter) => core.whenReady(waiter),
      leave: () => undefined,
      connection: () => {
        if (core.closing.aborted) return undefined;
        const addresses = node.addresses();
        this.#connection = core.router.connectionTo(
          addresses[this.#attempts % addresses.length] as string,
        );
        this.#attempts += 1;
        return this.#connection;
      },
    };
    const handlers = {
      onChanges: this.#guard((changes: Changes): void => {
        this.#attempts = 0;
        const ready = changes.events.length > 0 ? busyUntil?.() : undefined;
        if (ready !== undefined) return this.#pauseUntil(ready);
        this.#revision = changes.revision;
        onChanges(changes);
      }),
      onFailed: (error: RaftdError): void => {
        // After COMPACTED, try the other members, which may have a longer event history.
        const hasOthers = this.#attempts < node.addresses().length;
        if (error.code === 'COMPACTED' && hasOthers) this.#stream = this.#open();
        else onFailed(error);
      },
    };
    return new WatchStream(host, target, (this.#revision + 1) as Revision, handlers, view);
  }
}

/**
 * Waits for the first change after revision `after` and returns the change's revision. Returns 0 on
 * timeout, or if the revisions to watch were compacted.
 */
export function nextChange(
  { backend, signal }: Call,
  target: WatchTarget,
  after: number,
  timeoutMs?: number,
): Promise<number> {
  return untilAborted(signal(), (resolve, reject) => {
    const timer = timeoutMs === undefined ? undefined : setTimeout(resolve, timeoutMs, 0);
    const feed = new Feed(backend, {
      target,
      from: after + 1,
      onChanges: ({ revision, events }) => events.length > 0 && resolve(revision),
      onFailed: (error) => (error.code === 'COMPACTED' ? resolve(0) : reject(error)),
    });
    return () => {
      clearTimeout(timer);
      feed.close();
    };
  });
}
