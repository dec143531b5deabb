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

export function guardOf(core: LeaseContext, grant: Grant, view: GrantView): LeadershipGuard {
  const isThisGrant = (handle: object): boolean =>
    'guard' in handle && toGuards({ guard: handle }).some((it) => it.token === grant.facts.token);
  /**
   * Runs a write with this grant's token. `sources` returns the write's other arguments, which may
   * name further tokens to check.
   */
  async function run<T>(
    options: PutOptions,
    write: (all: PutOptions) => Promise<T>,
    sources: () => readonly object[] = () => [],
  ): Promise<T> {
    checkKind(options);
    const { election, token } = grant.facts;
    // The grant itself adds nothing as options. Any other handle would be dropped.
    if (isHandle(options) && !isThisGrant(options))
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
  const guarded: typeof run = (...args) =>
    (view.onWrite ? view : runningAttempt.getStore())?.onWrite?.(run(...args)) ?? run(...args);
  return {
    put(key, value, options = {}) {
      return rejectExtra(arguments, 3) ?? guarded(options, (all) => put(core, key, value, all));
    },
    delete(key, options = {}) {
      return rejectExtra(arguments, 2) ?? guarded(options, (all) => deleteKey(core, key, all));
    },
    deleteRange(range, options = {}) {
      const write = (all: PutOptions): Promise<DeleteRangeResult> => deleteRange(core, range, all);
      return rejectExtra(arguments, 2) ?? guarded(options, write, () => [range]);
    },
    txn(asked, options = {}) {
      const write = (all: PutOptions): Promise<TxnResult> => txn(core, asked, all);
      const start = isOwn(asked) ? run : guarded;
      return rejectExtra(arguments, 2) ?? start(options, write, () => guardSourcesOf(asked));
    },
  };
}
