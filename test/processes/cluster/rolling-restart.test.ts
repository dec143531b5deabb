import { type Client, connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { leaderOf, PATIENT } from '../../src/index.js';

const WRITERS = 4;

test('a rolling restart under load fails no write, loses none and repeats none', async () => {
  await using cluster = await startCluster({ nodes: 3, flags: PATIENT });
  await leaderOf(cluster);
  await using client = await connect(cluster.endpoints);
  const writers = Array.from({ length: WRITERS }, (_, writer) => new Writer(client, `k${writer}`));
  for (const id of cluster.ids) {
    await Promise.all(writers.map((writer) => writer.more(20)));
    await cluster.kill(id, 'SIGTERM');
    await Promise.all(writers.map((writer) => writer.more(20)));
    await cluster.startNode(id);
  }
  await Promise.all(writers.map((writer) => writer.stop()));
  for (const { key, acknowledged } of writers) {
    expect((await client.get(key))?.version, key).toBe(acknowledged);
  }
});

/** Writes one key, one put at a time. Every put must succeed. */
class Writer {
  readonly key: string;
  acknowledged = 0;
  readonly #writing: Promise<void>;
  #stopping = false;

  constructor(client: Client, key: string) {
    this.key = key;
    this.#writing = this.#write(client);
  }

  /** Waits for `count` more acknowledged puts. Rejects if a put fails. */
  async more(count: number): Promise<void> {
    const goal = this.acknowledged + count;
    const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 10));
    while (this.acknowledged < goal) await Promise.race([pause(), this.#failed()]);
  }

  stop(): Promise<void> {
    this.#stopping = true;
    return this.#writing;
  }

  #failed(): Promise<never> {
    return this.#writing.then(() => new Promise<never>(() => undefined));
  }

  async #write(client: Client): Promise<void> {
    while (!this.#stopping) {
      await client.put(this.key, `${this.acknowledged}`, { timeoutMs: 60_000 });
      this.acknowledged += 1;
    }
  }
}
