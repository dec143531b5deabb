import { setMaxListeners } from 'node:events';

import type { Client } from '@raftd/client';

import type { Committed } from './evidence.js';

/** Records the grants and writes of a batch of elections in commit order. */
export class Witness {
  readonly committed: Committed[] = [];
  readonly #client: Client;
  readonly #batch: string;
  readonly #stop = new AbortController();
  readonly #watching: Promise<unknown>;
  #isAtEnd = false;

  /** Elections are named `BATCH/…`. Each leader writes to the key with the name of its election. */
  constructor(client: Client, batch: string, elections: readonly string[]) {
    this.#client = client;
    this.#batch = batch;
    setMaxListeners(0, this.#stop.signal);
    this.#watching = Promise.allSettled([
      this.#watchWrites(),
      ...elections.map((election) => this.#observe(election)),
    ]);
  }

  /** The number of leaders that the election has had. */
  leadersOf(election: string): number {
    const isIts = (one: Committed): boolean => one.type === 'grant' && one.election === election;
    return new Set(this.committed.filter(isIts).map(({ token }) => token)).size;
  }

  /** Waits until all writes before this call are recorded. */
  async catchUp(): Promise<void> {
    await this.#client.put(`${this.#batch}/`, 'end');
    while (!this.#isAtEnd) await new Promise((resolve) => setTimeout(resolve, 20));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort();
    await this.#watching;
  }

  async #observe(election: string): Promise<void> {
    const { signal } = this.#stop;
    for await (const { token, revision } of this.#client.election(election).observe({ signal })) {
      if (token !== undefined) this.committed.push({ type: 'grant', election, token, revision });
    }
  }

  async #watchWrites(): Promise<void> {
    const prefix = `${this.#batch}/`;
    for await (const event of this.#client.watch({ prefix }, { signal: this.#stop.signal })) {
      if (event.type !== 'put') continue;
      const { keyText: election, valueText } = event.record;
      if (election === prefix) this.#isAtEnd = true;
      else {
        const token = BigInt(valueText);
        this.committed.push({ type: 'write', election, token, revision: event.revision });
      }
    }
  }
}
