import { checkCall } from '../calls/check-call.js';
import { isLeaseUnusable } from '../elections/campaign.js';
import type { Leadership } from '../elections/leadership.js';
import { checkBody, type WorkOptions } from '../elections/work.js';
import { invalidArgument, isStuck } from '../errors.js';
import { isMember, type JoinOptions, type Membership } from '../groups/group.js';
import type { KeyValue } from '../keys/key-value.js';
import { checkName } from '../keys/keys.js';
import { whenAborted, withEitherSignal } from '../when-aborted.js';
import { retryTransient, type RecipeHost } from './host.js';
import { rebalance } from './rebalance.js';

export interface ShardOptions extends Omit<JoinOptions, 'metadata'>, WorkOptions {
  /** The number of shards, from 1 to 4,096. All running workers must use the same count. */
  readonly count: number;
}

/**
 * Works on one shard until `leadership.signal` aborts. The shard moves to another worker only after
 * this callback returns, unless the lease is lost first.
 */
export type ShardBody = (shard: number, leadership: Leadership) => Promise<void> | void;

/** The shard count is limited because each lease renewal reply lists all of a worker's shards. */
const COUNT_MAX = 4_096;

interface Task {
  readonly name: string;
  readonly count: number;
  readonly work: WorkOptions;
  readonly body: ShardBody;
}

/**
 * Workers join the group `shards/NAME`, and each shard is the election `NAME/INDEX`. The elections
 * ensure that a shard has at most one owner. The assignment of shards to workers only decides which
 * worker campaigns for which shard.
 */
export async function shards(
  host: RecipeHost,
  name: string,
  options: ShardOptions,
  body: ShardBody,
): Promise<void> {
  checkCall(options);
  checkBody(body);
  const { count, stuckAfterMs, onStuck, exitAfterMs, ...join } = options;
  if (!Number.isInteger(count) || count < 1 || count > COUNT_MAX) {
    throw invalidArgument('count', `must be an integer from 1 to ${COUNT_MAX}`);
  }
  const task = { name, count, body, work: { stuckAfterMs, onStuck, exitAfterMs } };
  const group = host.client.group(`shards/${checkName('name', name)}`);
  while (options.signal?.aborted !== true) {
    await group.run({ ...join, metadata: { count } }, (membership, signal) =>
      new ShardWorker(host, task, membership).run(signal),
    );
  }
}

/**
 * Runs the shards assigned to a worker for as long as the worker is a member of the group. `run`
 * resolves when the worker should join the group again.
 */
class ShardWorker {
  readonly #host: RecipeHost;
  readonly #task: Task;
  readonly #membership: Membership;
  readonly #prefix: string;
  readonly #assigned = new Map<number, AbortController>();
  readonly #running = new Set<Promise<void>>();
  readonly #end = new AbortController();
  readonly #errors: unknown[] = [];

  constructor(host: RecipeHost, task: Task, membership: Membership) {
    this.#host = host;
    this.#task = task;
    this.#membership = membership;
    this.#prefix = `shards/${task.name}/`;
  }

  async run(stop: AbortSignal): Promise<void> {
    await withEitherSignal(stop, this.#end.signal, (signal) =>
      retryTransient(this.#host, () => this.#follow(signal)),
    ).catch((error: unknown) => this.#errors.push(error));
    this.#assign([]);
    await Promise.all(this.#running);
    if (this.#errors.length > 0) throw this.#errors.find(isStuck) ?? this.#errors[0];
  }

  async #follow(signal: AbortSignal): Promise<void> {
    try {
      for await (const records of this.#host.client.observe({ prefix: this.#prefix }, { signal })) {
        const workers = this.#workersIn(records);
        if (signal.aborted || !workers.includes(this.#membership.joinedAt)) return;
        this.#assign(this.#plan(records, workers));
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  /**
   * Returns the revisions at which the workers joined, which serve as their ids. Throws if this
   * worker's shard count differs from that of the oldest worker.
   */
  #workersIn(records: readonly KeyValue[]): readonly number[] {
    const { count } = this.#task;
    const members = records
      .filter((record) => isMember(this.#prefix, record))
      .map((record) => ({ ...record.json<{ count: number }>(), joinedAt: record.createRevision }))
      .sort((one, other) => one.joinedAt - other.joinedAt);
    const agreed = members[0]?.count ?? count;
    if (agreed !== count) {
      throw invalidArgument('count', `is ${count}, but the running workers use ${agreed}`);
    }
    return members.filter((member) => member.count === count).map(({ joinedAt }) => joinedAt);
  }

  /**
   * Computes the shard assignment and stores it as the starting point for the next rebalance. If
   * the write fails, that rebalance may move more shards than necessary.
   */
  #plan(records: readonly KeyValue[], workers: readonly number[]): readonly number[] {
    const { client, ports } = this.#host;
    // The assignment's key is the group's prefix with nothing appended, so it cannot collide with a
    // member's key.
    const key = this.#prefix;
    const stored = records.find(({ keyText }) => keyText === key);
    const previous = stored?.valueText.split(',').map(Number) ?? [];
    const owners = rebalance(previous, workers, this.#task.count);
    const value = owners.join(',');
    if (value === stored?.valueText) return owners;
    const operand = stored?.modRevision ?? 0;
    client
      .txn({
        compare: [{ key, target: 'mod-revision', operator: '=', operand }],
        then: [{ type: 'put', key, value }],
      })
      .catch((err: unknown) =>
        ports.log.warn({ event: 'shard_plan_failed', err }, 'could not store the shard assignment'),
      );
    return owners;
  }

  #assign(owners: readonly number[]): void {
    const { joinedAt } = this.#membership;
    for (const [shard, controller] of this.#assigned) {
      if (owners[shard] === joinedAt) continue;
      this.#assigned.delete(shard);
      controller.abort();
    }
    for (const [shard, owner] of owners.entries()) {
      if (owner !== joinedAt || this.#assigned.has(shard)) continue;
      const controller = new AbortController();
      this.#assigned.set(shard, controller);
      const running = this.#own(shard, controller.signal).finally(() =>
        this.#running.delete(running),
      );
      this.#running.add(running);
    }
  }

  async #own(shard: number, signal: AbortSignal): Promise<void> {
    const { name, work } = this.#task;
    const { id: candidate, lease: onLease } = this.#membership;
    try {
      const election = this.#host.client.election(`${name}/${shard}`);
      await election.run({ ...work, candidate, onLease, signal }, (leadership) =>
        this.#work(shard, leadership),
      );
    } catch (error) {
      if (isStuck(error) || !isLeaseUnusable({ onLease }, error)) this.#errors.push(error);
      this.#end.abort();
    }
  }

  /**
   * Runs the user's callback for a shard. The worker keeps the shard if the callback returns early.
   * An error thrown after the shard was lost is not a failure.
   */
  async #work(shard: number, leadership: Leadership): Promise<void> {
    try {
      await this.#task.body(shard, leadership);
    } catch (error) {
      if (leadership.held) throw error;
    }
    const { signal } = leadership;
    if (!signal.aborted) await new Promise<void>((resolve) => whenAborted(signal, resolve));
  }
}
