// Handles two kinds of wait that the database cannot see, and so cannot end: a write that waits for
// a connection which an older token holds, and a write that waits for the write that encloses it.

import { AsyncLocalStorage } from 'node:async_hooks';
import { FenceError } from '../fence-error.js';
import type { Grant } from '../grant.js';
import { BUSY_FACTOR, fenceBusy, waitAtMost } from '../takeover.js';
import type { WorkScope } from './work-scope.js';

/**
 * Runs a write's callback. `exclusive` lists the grants whose stored tokens the write's transaction
 * has locked exclusively, so that it blocks all other writes of those locks.
 */
export type RunWork = <T>(
  scope: WorkScope,
  exclusive: readonly Grant[],
  work: () => T | Promise<T>,
) => Promise<T>;

interface OpenWrite {
  readonly grants: readonly Grant[];
  /** Fails the write. Undefined while the guard's own statements run. */
  fail: ((error: unknown) => void) | undefined;
  /** Set once the callback has started. */
  scope?: WorkScope;
}

/** A grant whose stored token an enclosing write has locked exclusively until `ended` settles. */
interface Exclusive {
  readonly db: object;
  readonly grant: Grant;
  readonly ended: Promise<unknown>;
}

/**
 * The exclusive grants of each enclosing write. A write empties its list when it ends, or a
 * callback that starts the next write would keep all earlier ones in memory.
 */
const exclusives = new AsyncLocalStorage<readonly (readonly Exclusive[])[]>();

/**
 * How long a nested write waits for the enclosing write to end before it fails. The wait can
 * succeed, because the enclosing callback may not be awaiting the nested write.
 */
const NESTED_WAIT_MS = 1_000;
const MAX_REMEMBERED_LOCKS = 10_000;

/** The unfinished calls of `write` of one guard. */
export class OpenWrites {
  readonly #db: object;
  readonly #takeoverAfterMs: number;
  readonly #refusal: (older: Grant, newer: Grant) => FenceError;
  readonly #writes = new Set<OpenWrite>();
  /** The writes that have a connection. */
  readonly #connected = new Set<OpenWrite>();
  /** The number of calls of `noteChecked`. An increase shows that the pool makes progress. */
  checksPassed = 0;
  /** By lock, the last token that passed the check. */
  readonly #lastChecked = new Map<string, bigint>();

  constructor(
    db: object,
    takeoverAfterMs: number,
    refusal: (older: Grant, newer: Grant) => FenceError,
  ) {
    this.#db = db;
    this.#takeoverAfterMs = takeoverAfterMs;
    this.#refusal = refusal;
  }

  /** Records that this token has passed the check in the database. */
  noteChecked({ lock, token }: Grant): void {
    if (this.#lastChecked.size >= MAX_REMEMBERED_LOCKS) this.#lastChecked.clear();
    this.#lastChecked.set(lock, token);
    this.checksPassed += 1;
  }

  /** Whether this token is the last one of its lock that passed the check. */
  wasChecked({ lock, token }: Grant): boolean {
    return this.#lastChecked.get(lock) === token;
  }

  /** Runs `transact` on the connection that `connect` provides. */
  async run<C, T>(
    grants: readonly Grant[],
    connect: (use: (connection: C) => Promise<T>) => Promise<T>,
    transact: (connection: C, runWork: RunWork) => Promise<T>,
  ): Promise<T> {
    if (grants.length === 0) {
      return await connect((it) => transact(it, (scope, _, work) => scope.run(work)));
    }
    const enclosing = exclusives.getStore()?.flat();
    const outer = enclosing?.find((it) => grants.some((grant) => this.#blocks(it, grant)));
    if (outer !== undefined) await this.#waitFor(outer);
    const write: OpenWrite = { grants, fail: undefined };
    this.#writes.add(write);
    const takeOverTimer = this.#takeOverWhileWaiting(write);
    const ownExclusives: Exclusive[] = [];
    const ended: Promise<T> = new Promise<T>((resolve, reject) => {
      write.fail = reject;
      const runWork: RunWork = (scope, exclusive, work) => {
        const run = () => runUntilFailed(write, scope, work);
        if (exclusive.length === 0) return run();
        ownExclusives.push(...exclusive.map((grant) => ({ db: this.#db, grant, ended })));
        const open = exclusives.getStore()?.filter((list) => list.length > 0) ?? [];
        return exclusives.run([...open, ownExclusives], run);
      };
      connect(async (connection) => {
        clearInterval(takeOverTimer);
        write.fail = undefined;
        if (!this.#writes.has(write)) throw new Error('the write failed while it was waiting');
        this.#connected.add(write);
        return await transact(connection, runWork);
      }).then(resolve, reject);
    }).finally(() => {
      clearInterval(takeOverTimer);
      ownExclusives.length = 0;
      this.#writes.delete(write);
      this.#connected.delete(write);
    });
    return await ended;
  }

  /** Starts the timer that runs while a write waits for a connection. */
  #takeOverWhileWaiting(waiting: OpenWrite): NodeJS.Timeout {
    const { grants } = waiting;
    let intervalsWithoutProgress = 0;
    let checksAtLastInterval = this.checksPassed;
    return setInterval(() => {
      // A pool that makes progress on other work is not blocked, so start counting again.
      const isServing = this.checksPassed > checksAtLastInterval || this.#runsOtherThan(grants);
      intervalsWithoutProgress = isServing ? 0 : intervalsWithoutProgress + 1;
      checksAtLastInterval = this.checksPassed;
      for (const grant of grants) this.#takeOver(waiting, grant, intervalsWithoutProgress);
    }, this.#takeoverAfterMs).unref();
  }

  /** Whether a write has a connection, has not failed, and is not replaced by these grants. */
  #runsOtherThan(grants: readonly Grant[]): boolean {
    return [...this.#connected].some(
      (write) => !write.scope?.hasFailed && !grants.some((grant) => olderIn(write, grant)),
    );
  }

  /** Whether `outer` has the same lock in this database, with at least this token. */
  #blocks(outer: Exclusive, { lock, token }: Grant): boolean {
    return outer.db === this.#db && outer.grant.lock === lock && outer.grant.token >= token;
  }

  async #waitFor({ grant, ended }: Exclusive): Promise<void> {
    const settled = Promise.allSettled([ended]);
    if (await waitAtMost(Math.min(NESTED_WAIT_MS, this.#takeoverAfterMs), settled)) return;
    const message =
      'a write cannot be nested in the first write of a token: use the connection of the outer ' +
      'write, or call raise() before it';
    throw new FenceError('INVALID_OPERATION', message, grant);
  }

  /**
   * Fails the writes of older tokens, to free their connections. If the pool still makes no
   * progress, fails `waiting` instead.
   */
  #takeOver(waiting: OpenWrite, grant: Grant, intervalsWithoutProgress: number): void {
    const checked = this.#lastChecked.get(grant.lock);
    // A token that is not new only waits for its turn in a busy pool.
    if (checked === undefined || checked >= grant.token) return;
    if (intervalsWithoutProgress >= BUSY_FACTOR) {
      return waiting.fail?.(fenceBusy(grant, "other users of all of the guard's connections"));
    }
    for (const other of this.#writes) {
      const older = olderIn(other, grant);
      if (older === undefined) continue;
      other.fail?.(this.#refusal(older, grant));
      other.fail = undefined;
    }
  }
}

function olderIn({ grants }: OpenWrite, { lock, token }: Grant): Grant | undefined {
  return grants.find((it) => it.lock === lock && it.token < token);
}

async function runUntilFailed<T>(
  write: OpenWrite,
  scope: WorkScope,
  work: () => T | Promise<T>,
): Promise<T> {
  let refusal: unknown;
  write.scope = scope;
  write.fail = (error) => scope.abort((refusal = error));
  try {
    return await scope.run(work);
  } catch (error) {
    // Prefer the refusal, because a running statement reports only that its connection closed.
    throw refusal ?? error;
  } finally {
    write.fail = undefined;
  }
}
