import { setTimeout as pause } from 'node:timers/promises';
import { connect, RaftdError } from '@raftd/client';
import type { LocalCluster } from '@raftd/scripts';

const VALUES = 16;
const VALUE = 'x'.repeat(65_536);
/** Leaves CPU time for the nodes under test. */
const PAUSE_MS = 10;

/**
 * Rewrites the same 1 MiB of state until stopped, ignoring cluster failures. With `PATIENT`, every
 * node takes a snapshot every 16 writes.
 */
export class Filling {
  readonly #ended: Promise<void>;
  #stopping = false;

  constructor(cluster: LocalCluster) {
    this.#ended = this.#fill(cluster.endpoints);
  }

  async stop(): Promise<void> {
    this.#stopping = true;
    await this.#ended;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  async #fill(endpoints: string): Promise<void> {
    await using client = await connect(endpoints, { timeoutMs: 60_000 });
    for (let count = 0; !this.#stopping; count += 1) {
      try {
        await client.put(`filling/${count % VALUES}`, VALUE);
      } catch (error) {
        if (!(error instanceof RaftdError)) throw error;
      }
      await pause(PAUSE_MS);
    }
  }
}
