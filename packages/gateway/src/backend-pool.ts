import { RaftdError } from '@raftd/client';
import type { Caller } from '@raftd/transport';
import { Backend } from './backend.js';
import { LocalNode } from './local-node.js';
import { type ConnectionMemory, MemoryLimit } from './memory-limit.js';
import type { GatewayOptions } from './options.js';

const IDLE_MS = 60_000;

interface Pooled {
  readonly backend: Backend;
  /** The number of calls in progress. */
  calls: number;
  /** Whether the backend was opened or finished a call since the last `#closeIdle`. */
  wasUsed: boolean;
}

/** Keeps one raftd client per authenticated caller, and closes clients that are idle. */
export class BackendPool {
  readonly node: LocalNode;
  readonly memory: MemoryLimit;
  readonly #pooled = new Map<string, Pooled>();
  readonly #sweeper = setInterval(() => this.#closeIdle(), IDLE_MS).unref();
  #isClosed = false;

  constructor(options: GatewayOptions) {
    this.node = new LocalNode(options);
    this.memory = new MemoryLimit(options.memoryBytesMax, options.log);
  }

  /** Counts a connection towards the limits of its caller. Throws TOO_MANY_CONNECTIONS. */
  admit(connection: ConnectionMemory, { user }: Caller): void {
    const refusal = this.node.options.admit(connection.socket, user);
    if (refusal !== undefined) throw new RaftdError(refusal.code, refusal.message, refusal);
    connection.user = user;
  }

  /** Runs `work` with the caller's backend, which is created if the caller has none. */
  async use<T>(caller: Caller, work: (backend: Backend) => Promise<T>): Promise<T> {
    await this.node.turns.take();
    if (this.#isClosed) throw new RaftdError('SHUTTING_DOWN', 'this node is shutting down');
    let pooled = this.#pooled.get(caller.key);
    if (pooled === undefined) {
      pooled = { backend: this.#open(caller), calls: 0, wasUsed: true };
      this.#pooled.set(caller.key, pooled);
    }
    pooled.calls += 1;
    try {
      return await work(pooled.backend);
    } finally {
      pooled.calls -= 1;
      pooled.wasUsed = true;
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearInterval(this.#sweeper);
    await Promise.all([...this.#pooled.values()].map(({ backend }) => backend.core.close()));
  }

  #open(caller: Caller): Backend {
    // After an exception, the client's state is unknown, so it is closed and replaced.
    const backend: Backend = new Backend(this.node, caller, () => this.#retire(backend));
    return backend;
  }

  /** Removes the backend from the pool, and closes its client. */
  #retire(backend: Backend): void {
    const { key } = backend.caller;
    if (this.#pooled.get(key)?.backend !== backend) return;
    this.#pooled.delete(key);
    backend.core.close().catch((error: unknown) => this.node.failed(error));
  }

  #closeIdle(): void {
    for (const pooled of this.#pooled.values()) {
      if (pooled.calls === 0 && !pooled.wasUsed) this.#retire(pooled.backend);
      pooled.wasUsed = false;
    }
  }
}
