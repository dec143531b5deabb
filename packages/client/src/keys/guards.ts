import type { Guard } from '@raftd/protocol';
import { isHandle } from '../arguments/options.js';
import { checkName, toToken } from '../arguments/values.js';
import type { CallOptions } from '../calls/call.js';
import { type Caller, command, dataCommand } from '../calls/caller.js';
import { invalidArgument } from '../base/errors.js';

/** Makes a write fail with FENCED unless this fencing token is the election's current one. */
export interface WriteGuard {
  readonly election: string;
  readonly token: bigint;
}

/**
 * Like `WriteGuard`, but the fencing token may also be a decimal string, such as the value of the
 * `RAFTD_TOKEN` environment variable.
 */
export interface GuardInput {
  readonly election: string;
  readonly token: bigint | string;
}

export interface Guarded {
  /**
   * Fencing tokens that must all be current, or the call fails with FENCED. If a call has guards in
   * several places, such as its options and a transaction's operations, all of them are checked.
   */
  readonly guard?: GuardInput | readonly GuardInput[] | undefined;
  /** The same as `guard`. */
  readonly guards?: GuardInput | readonly GuardInput[] | undefined;
}

/** Collects the `guard` and `guards` properties of the given objects, without duplicates. */
export function toGuards(...places: readonly object[]): readonly Guard[] {
  const found: Guard[] = [];
  for (const { guard, guards } of places as readonly Guarded[]) {
    if (guard === undefined && guards === undefined) continue;
    const given = [guard, guards].filter((one) => one !== undefined).flat();
    for (const next of given.map(toGuard)) {
      const isKnown = found.some((it) => it.election === next.election && it.token === next.token);
      if (!isKnown) found.push(next);
    }
  }
  return found;
}

function toGuard(guard: unknown): Guard {
  if (typeof guard !== 'object' || guard === null) {
    throw invalidArgument('guard', 'must be { election, token }');
  }
  const { election, token } = guard as Partial<GuardInput>;
  return { election: checkName('guard.election', election), token: toToken('guard.token', token) };
}

/**
 * Returns a function to call after a read, which checks that the fencing tokens in `options` are
 * still current. Returns undefined if there are no tokens. Checking afterwards is enough, because a
 * token that has stopped being current never becomes current again.
 */
export function readGuard(
  caller: Caller,
  options: CallOptions & Guarded,
): (() => Promise<unknown>) | undefined {
  const guards = isHandle(options) ? [] : toGuards(options);
  if (guards.length === 0) return undefined;
  const body = dataCommand({ type: 'txn', compares: [], success: [], failure: [], guards });
  return () => command(caller, 'txn', body, options);
}
