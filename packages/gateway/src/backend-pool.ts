import { RaftdError } from '@raftd/client';
import type { Caller } from '@raftd/transport';
import { Backend } from './backend.js';
import { LocalNode } from './local-node.js';
import { MemoryLimit } from './memory-limit.js';
import type { GatewayOptions } from './options.js';
import { TurnBudget } from './turn-budget.js';

const IDLE_MS = 60_000;
const CALLS_PER_TURN = 256;

interface Pooled {
  readonly backend: Backend;
  calls: number;
  wasUsed: boolean;
}

/** Keeps one raftd client per authenticated caller, and closes clients that are idle. */
export class BackendPool {
  readonly node: LocalNode;
  readonly memory: MemoryLimit;
  readonly #pooled = new Map<string, Pooled>();
  readonly #sweeper = setInterval(() => this.#closeIdle(), IDLE_MS).unref();
  readonly #budget = new TurnBudget(CALLS_PER_TURN);
  #isClosed = false;

  constructor(options: GatewayOptions) {
    this.node = new LocalNode(options);
    this.memory = new MemoryLimit(options.memoryBytesMax, options.log);
  }

  async use<T>(caller: Caller, work: (backend: Backend) => Promise<T>): Promise<T> {
    await this.#budget.take();
    if (this.#isClosed) throw new RaftdError('SHUTTING_DOWN', 'this node is shutting down');
    let pooled = this.#pooled.get(caller.key);
    if (pooled === undefined) {
      pooled = { backend: new Backend(this.node, caller), calls: 0, wasUsed: true };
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

  #closeIdle(): void {
    for (const [key, pooled] of this.#pooled) {
      if (pooled.calls === 0 && !pooled.wasUsed) {
        this.#pooled.delete(key);
        void pooled.backend.core.close();
      }
      pooled.wasUsed = false;
    }
  }
}
