// A change of the shard count moves work to other shards, whose tokens do not fence the work's old
// holders. So before any shard of the new count is granted, one worker takes a new fencing token
// and records it. Guards then store that token for every shard of the earlier counts.

import type { ElectionRecord } from '@raftd/protocol';
import { query } from '../calls/typed-calls.js';
import type { KeyValue } from '../keys/key-value.js';
import { OnceWarning } from '../warnings/warn-once.js';
import type { ShardWorker } from './shard-worker.js';

/** The stored assignment and the fences of a change grow with the count. */
export const COUNT_MAX = 4_096;
const PAGE_ELECTIONS = 1_000;

/** The value of a set's count key, which outlives its workers. */
interface CountRecord {
  readonly count: number;
  /** The highest earlier count, or 0. */
  readonly earlier: number;
  /** The fencing token of the last change of the count for which one could be taken. */
  readonly token?: string | undefined;
}

const unfenced = new OnceWarning('RAFTD_SHARD_COUNT_CHANGED');

/**
 * Records the shard count of one set of shards in the cluster, and fences changes of that count. A
 * worker creates a new instance each time that it joins the group.
 */
export class ShardCount {
  readonly #worker: ShardWorker;
  readonly #count: number;
  /** The names of the count's key and lock. They cannot collide with those of members or shards. */
  readonly #key: string;
  readonly #lock: string;
  /** Whether `settle` has completed, so that later calls return at once. */
  #isSettled = false;

  constructor(worker: ShardWorker, count: number) {
    this.#worker = worker;
    this.#count = count;
    this.#key = `${worker.prefix}/count/`;
    this.#lock = `${worker.name}//count`;
  }

  /**
   * Returns whether this count is recorded, so that the worker may campaign. If not, call it again
   * when `records` change. `isAgreed` says that no worker with another count is left.
   */
  async settle(
    records: readonly KeyValue[],
    isAgreed: boolean,
    signal: AbortSignal,
  ): Promise<boolean> {
    if (this.#isSettled) return true;
    const stored = records.find(({ keyText }) => keyText === this.#key);
    const record = stored?.json<CountRecord>();
    if (record?.count !== this.#count) {
      if (isAgreed) await this.#record(stored, signal);
      return false;
    }
    if (record.token !== undefined) {
      const { name } = this.#worker;
      const shards = Array.from({ length: record.earlier }, (_, at) => `${name}/${at}`);
      const holder = 'a change of the shard count';
      this.#worker.countChange = { lock: this.#lock, token: BigInt(record.token), holder, shards };
    }
    this.#isSettled = true;
    return true;
  }

  /** Stores this worker's count, if the key is unchanged and the worker is still a member. */
  async #record(stored: KeyValue | undefined, signal: AbortSignal): Promise<void> {
    const [key, count] = [this.#key, this.#count];
    const last = stored?.json<CountRecord>();
    // Releases before 0.5.0 stored no count, but their elections stay for a while.
    const seen = Math.max(-1, ...(await this.#listShards(signal)).keys()) + 1;
    const hasChanged = last !== undefined || (seen > 0 && seen !== count);
    const earlier = hasChanged ? Math.max(seen, last?.count ?? 0, last?.earlier ?? 0) : 0;
    const token = hasChanged ? await this.#takeToken(signal) : undefined;
    const record: CountRecord = { count, earlier, token: token ?? last?.token };
    const { id, joinedAt } = this.#worker.membership;
    const member = `${this.#worker.prefix}${id}`;
    const { succeeded } = await this.#worker.host.client.txn(
      {
        compare: [
          { key, target: 'mod-revision', operator: '=', operand: stored?.modRevision ?? 0 },
          { key: member, target: 'create-revision', operator: '=', operand: joinedAt },
        ],
        then: [{ type: 'put', key, value: JSON.stringify(record) }],
      },
      { signal },
    );
    if (succeeded && hasChanged && token === undefined) this.#warnUnfenced();
  }

  #warnUnfenced(): void {
    const { name, host } = this.#worker;
    const message =
      `the count of shards ${JSON.stringify(name)} has changed to ${this.#count} while a shard ` +
      'had a holder, so the earlier holders are not fenced; make sure that every process with ' +
      'an earlier count has exited';
    unfenced.emit(host.ports.log, name, { event: 'shard_count_unfenced', name }, message);
  }

  /**
   * Takes the fencing token for a change of the count. Returns undefined if a shard has a holder
   * with a lower token, which the change would fence although it holds its grant.
   */
  async #takeToken(signal: AbortSignal): Promise<string | undefined> {
    const { host, membership } = this.#worker;
    const options = { shared: true, onLease: membership.lease, signal };
    const held = await host.client.lock(this.#lock).acquire(options);
    await held.release();
    const holders = [...(await this.#listShards(signal)).values()].flatMap((it) => it.holders);
    const isLate = holders.some(({ token, ending }) => !ending && token < held.token);
    return isLate ? undefined : String(held.token);
  }

  /** The elections of the set, by shard. */
  async #listShards(signal: AbortSignal): Promise<Map<number, ElectionRecord>> {
    const prefix = `${this.#worker.name}/`;
    const shards = new Map<number, ElectionRecord>();
    for (let after: string | undefined; ;) {
      const asked = { type: 'election-list', prefix, limit: PAGE_ELECTIONS, after } as const;
      const page = await query(this.#worker.host.requests, 'election-list', asked, { signal });
      for (const record of page.elections) {
        after = record.election;
        const shard = Number(/^(0|[1-9]\d*)$/.exec(after.slice(prefix.length))?.[0]);
        if (shard < COUNT_MAX) shards.set(shard, record);
      }
      if (!page.more) return shards;
    }
  }
}
