import type { Guard } from '@raftd/protocol';
import { isHandle } from '../arguments/options.js';
import { checkName, toToken } from '../arguments/values.js';
import type { CallOptions } from '../calls/call.js';
import { type CallSender, command, dataCommand } from '../calls/typed-calls.js';
import { invalidArgument } from '../base/errors.js';
import { GRANT_VIEW, type GrantView } from './grant-view.js';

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

/** One token, the result of `locks()`, a job's tick, or an array of these. */
export type GuardSource =
  GuardInput | { readonly leadership: GuardInput } | (Iterable<GuardSource> & object);

export interface Guarded {
  /**
   * Fencing tokens that must all be current, or the call fails with FENCED. If a call has guards in
   * several places, such as its options and a transaction's operations, all of them are checked.
   * Passing one lock from `locks()` checks every lock of that call.
   */
  readonly guard?: GuardSource | undefined;
  /** The same as `guard`. */
  readonly guards?: GuardSource | undefined;
}

/** Collects the `guard` and `guards` properties of the given objects, without duplicates. */
export function toGuards(...sources: readonly object[]): readonly Guard[] {
  const found: Guard[] = [];
  for (const source of sources) {
    // If the options are the result of `locks()`, use it whole: its `guard` holds write methods.
    const { guard, guards } = (
      Symbol.iterator in source && isHandle(source) ? { guard: source } : source
    ) as Guarded;
    if (guard === undefined && guards === undefined) continue;
    const given = [guard, guards].filter((one) => one !== undefined).flatMap(partsOf);
    for (const next of [...new Set(given)].map(toGuard)) {
      const isKnown = found.some((it) => it.election === next.election && it.token === next.token);
      if (!isKnown) found.push(next);
    }
  }
  return found;
}

function partsOf(source: unknown): readonly unknown[] {
  if (typeof source !== 'object' || source === null) return [source];
  // An iterator is refused: at its second use it would be empty, and check nothing.
  const isList = Symbol.iterator in source && !('next' in source);
  if (isList) return [...(source as Iterable<unknown>)].flatMap(partsOf);
  if ('leadership' in source && !('election' in source)) return [source.leadership];
  return (Reflect.get(source, GRANT_VIEW) as GrantView | undefined)?.set ?? [source];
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
  caller: CallSender,
  options: CallOptions & Guarded,
): (() => Promise<unknown>) | undefined {
  const guards = isHandle(options) ? [] : toGuards(options);
  if (guards.length === 0) return undefined;
  const body = dataCommand({ type: 'txn', compares: [], success: [], failure: [], guards });
  return () => command(caller, 'txn', body, options);
}
