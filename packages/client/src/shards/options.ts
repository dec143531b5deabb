import type { Leadership } from '../elections/leadership.js';
import type { Metadata } from '../elections/metadata.js';
import type { JoinOptions } from '../groups/group.js';
import type { WorkOptions } from '../work/run-once.js';

/** The id of a shard. A number and its decimal string name the same shard. */
export type ShardId = string | number | bigint;

export interface ShardOptions<Id extends ShardId = number> extends JoinOptions, WorkOptions {
  /** The number of shards, from 1 to 4,096. All running workers must use the same count. */
  readonly count?: number | undefined;
  /**
   * In place of `count`: returns up to 10,000 ids, such as those of your tenants. Each is a shard.
   * If it throws or hangs, the worker warns and keeps its shards.
   */
  readonly ids?: (() => readonly Id[] | PromiseLike<readonly Id[]>) | undefined;
  /** The time between two calls of `ids`. Default: 5,000. */
  readonly refreshMs?: number | undefined;
  /** Data that others see with the holder of each shard, such as the worker's address. */
  readonly metadata?: Metadata | undefined;
  /**
   * Called when the callback of a shard throws. The worker then keeps all its shards and calls the
   * callback for this one again, after 1 s to 60 s. Default: with `ids`, a process warning. With
   * `count`, the error ends `shards()`.
   */
  readonly onError?: ((error: unknown, shard: Id) => void) | undefined;
}

/**
 * Works on one shard until `leadership.signal` aborts. The shard moves to another worker only after
 * this callback has returned, unless the lease is lost first. If it returns a function or a
 * disposable object, the client calls that when the signal aborts, and waits for it.
 */
export type ShardBody<Id extends ShardId = number> = (
  shard: Id,
  leadership: Leadership,
) => Promise<void> | void;
