// What the client's grants tell a guard. They use symbols, because guards do not import the client.

import type { Maximum } from './rule.js';

/** The last change of a shard count. Its token is between those of the old and new holders. */
export interface CountChange extends Maximum {
  /** The lock that issued the token. No worker writes under it. */
  readonly lock: string;
  /** The locks of the shards of all earlier counts. */
  readonly shards: readonly string[];
}

/** Clients of earlier releases lack the optional members. */
export interface GrantView {
  /** True if the leadership expired or was taken away, rather than given up. */
  isLost(): boolean;
  /** Asks the cluster, which also updates `isLost`. Returns a holder that has replaced this one. */
  successor(): Promise<Maximum | undefined>;
  /** True for a read lock and for a semaphore's permit. */
  readonly isShared?: boolean;
  /** If this lock was acquired together with others, all locks of that set. */
  readonly set?: readonly object[] | undefined;
  readonly countChange?: CountChange | undefined;
}

/** Released clients use this key, so it must not change. */
const GRANT_VIEW = Symbol.for('raftd.standing');
const GUARDED = Symbol.for('raftd.guarded');

export function viewOf(source: unknown): GrantView | undefined {
  return Reflect.get(Object(source) as object, GRANT_VIEW) as GrantView | undefined;
}

/** Whether a `Leadership` is held. Undefined for other sources, which cannot know. */
export function isHeld(source: unknown): boolean | undefined {
  const { held } = Object(source) as { held?: unknown };
  return typeof held === 'boolean' ? held : undefined;
}

/**
 * Tells a `Leadership` that its work uses a guard. The store may end a replaced leader's
 * transaction, so `election.run()` then expects errors after a loss, and campaigns again.
 */
export function noteGuarded(source: unknown): void {
  const note: unknown = Reflect.get(Object(source) as object, GUARDED);
  if (typeof note === 'function') note();
}
