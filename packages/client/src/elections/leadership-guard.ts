import { rejectExtra } from '../arguments/count.js';
import { checkKind, isHandle } from '../arguments/options.js';
import type { LeaseContext } from '../core/contexts.js';
import { invalidArgument, RaftdError } from '../base/errors.js';
import { runningAttempt } from '../base/running-attempt.js';
import { toGuards } from '../keys/guards.js';
import type { Bytes, KeyRange } from '../keys/keys.js';
import {
  deleteKey,
  deleteRange,
  type DeleteRangeResult,
  type DeleteResult,
  put,
  type PutOptions,
  type PutResult,
  type WriteOptions,
} from '../keys/kv.js';
import { guardSourcesOf, txn, type Txn, type TxnResult } from '../keys/txn.js';
import { traceRefusal } from '../telemetry/tracing.js';
import { isOwn } from '../work/own.js';
import type { Grant } from './grant.js';
import type { GrantView } from '../keys/grant-view.js';

/**
 * Write methods that commit only while this leadership is current, and fail with FENCED otherwise.
 * A `run()` callback that was told to stop can still use these methods until it finishes. The guard
 * of one of several locks checks all of them.
 */
export interface LeadershipGuard {
  /** Like `client.put`, but refused unless the grant is current. */
  put(key: Bytes, value: Bytes, options?: PutOptions): Promise<PutResult>;
  /** Like `client.delete`, but refused unless the grant is current. */
  delete(key: Bytes, options?: WriteOptions): Promise<DeleteResult>;
  /** Like `client.deleteRange`, but refused unless the grant is current. */
  deleteRange(range: KeyRange, options?: WriteOptions): Promise<DeleteRangeResult>;
  /** Like `client.txn`, but refused unless the grant is current. */
  txn(asked: Txn, options?: WriteOptions): Promise<TxnResult>;
}

type Write<T> = (options: PutOptions) => Promise<T>;

/** Its members are fields, so that a program can pass them on without the guard. */
export class GrantGuard implements LeadershipGuard {
  readonly #core: LeaseContext;
  readonly #grant: Grant;
  readonly #view: GrantView;

  constructor(core: LeaseContext, grant: Grant, view: GrantView) {
    this.#core = core;
    this.#grant = grant;
    this.#view = view;
  }

  readonly put: LeadershipGuard['put'] = (...args) => {
    const [key, value, options = {}] = args;
    const write: Write<PutResult> = (all) => put(this.#core, key, value, all);
    return rejectExtra(args, 3) ?? this.#watched(this.#run(options, write));
  };

  readonly delete: LeadershipGuard['delete'] = (...args) => {
    const [key, options = {}] = args;
    const write: Write<DeleteResult> = (all) => deleteKey(this.#core, key, all);
    return rejectExtra(args, 2) ?? this.#watched(this.#run(options, write));
  };

  readonly deleteRange: LeadershipGuard['deleteRange'] = (...args) => {
    const [range, options = {}] = args;
    const write: Write<DeleteRangeResult> = (all) => deleteRange(this.#core, range, all);
    return rejectExtra(args, 2) ?? this.#watched(this.#run(options, write, () => [range]));
  };

  readonly txn: LeadershipGuard['txn'] = (...args) => {
    const [asked, options = {}] = args;
    const write: Write<TxnResult> = (all) => txn(this.#core, asked, all);
    const run = (): Promise<TxnResult> => this.#run(options, write, () => guardSourcesOf(asked));
    return rejectExtra(args, 2) ?? (isOwn(asked) ? run() : this.#watched(run()));
  };

  /** Lets a job's attempt wait for the write. */
  #watched<T>(writing: Promise<T>): Promise<T> {
    const watcher = this.#view.onWrite ? this.#view : runningAttempt.getStore();
    return watcher?.onWrite?.(writing) ?? writing;
  }

  /**
   * Runs a write with this grant's token. `sources` returns the write's other arguments, which may
   * name further tokens to check.
   */
  async #run<T>(
    options: PutOptions,
    write: Write<T>,
    sources: () => readonly object[] = () => [],
  ): Promise<T> {
    const [core, grant, view] = [this.#core, this.#grant, this.#view];
    checkKind(options);
    const { election, token } = grant.facts;
    // The grant itself adds nothing as options. Any other handle would be dropped.
    if (isHandle(options) && !hasToken(options, token))
      throw invalidArgument(
        'options',
        'must not be a handle; pass { lease }, { guard } or { signal }',
      );
    try {
      grant.assertWritable();
    } catch (error) {
      traceRefusal(error, election, token);
      throw error;
    }
    const given = isHandle(options) ? {} : options;
    const guard = toGuards({ guard: view.set ?? { election, token } }, given);
    try {
      return await write({ ...given, guard });
    } catch (error) {
      if (error instanceof RaftdError && error.code === 'FENCED') {
        core.metrics.fencedWrites += 1;
        // FENCED means that this leadership is lost, unless the write also carried another token
        // for the election that the error names. In that case, the error may be about the other
        // token.
        const others = toGuards(given, ...sources()).filter(
          (it) => it.election !== election || it.token !== token,
        );
        if (!others.some((it) => it.election === error.details['election'])) grant.onFenced();
      }
      throw error;
    }
  }
}

function hasToken(handle: object, token: bigint): boolean {
  return 'guard' in handle && toGuards({ guard: handle }).some((it) => it.token === token);
}
