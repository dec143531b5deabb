// Some libraries still send statements through a transaction object after the transaction has
// ended. These would commit by themselves, without a check of the token. Some also leave the
// driver's `error` event unhandled, which ends the process when the server closes the connection.
// The files here correct both, for the transaction objects that were passed to `check`.

import { usageError } from '../errors.js';
import { textOf } from '../handle.js';

export type Method = (this: unknown, ...args: unknown[]) => unknown;

/** Marks the guard's own statements, which may replace the transaction with a read-only one. */
export const OWN_STATEMENT_PREFIX = '/* raftd */ ';

const END = /^\s*(commit|rollback)\s*;?\s*$/i;

/**
 * A change to a library's undocumented members. Another version may not use them, so the patch
 * counts only once a statement of the check has passed through it.
 */
export interface Patch {
  /** Whether a statement of the check has passed through the patch. */
  readonly wasUsed: boolean;
}

/** The result of patching a library that lacks the expected members. */
export const NOT_PATCHED: Patch = { wasUsed: false };

/** The patch of each library object that has been patched. */
export const patches: WeakMap<object, Patch> = new WeakMap();
const ignore = (): void => undefined;

/** Follows the statements of one transaction, and refuses those that come after its end. */
export class EndCheck implements Patch {
  wasUsed = false;
  /** How the transaction ended, in lower case. Undefined while it is open. */
  #end: string | undefined;

  get hasEnded(): boolean {
    return this.#end !== undefined;
  }

  /** Records that the transaction has ended without a statement, as when its connection closes. */
  close(): void {
    this.#end = 'rollback';
  }

  /** Notes a statement that is about to be sent. Throws if the transaction has ended. */
  check(query: unknown): void {
    this.wasUsed ||= textOf(query) !== '';
    const end = END.exec(textOf(query))?.[1]?.toLowerCase();
    // Libraries roll back after a commit that failed.
    if (this.hasEnded && !(this.#end === 'commit' && end === 'rollback')) throw usageError('ended');
    this.#end = end;
  }

  /** Returns a proxy for a connection, whose statements must pass this check. */
  wrap(connection: object): object {
    return new Proxy(connection, {
      get: (_, key): unknown => {
        const member: unknown = Reflect.get(connection, key);
        if (typeof member !== 'function' || key === 'constructor') return member;
        return (...args: unknown[]): unknown => {
          if (key === 'query' || key === 'execute') this.check(args[0]);
          const result: unknown = Reflect.apply(member, connection, args);
          return key === 'promise' ? this.wrap(result as object) : result;
        };
      },
    });
  }
}

export function hasMethods(object: unknown, ...names: string[]): boolean {
  return names.every((name) => typeof Reflect.get(Object(object) as object, name) === 'function');
}

/**
 * Keeps `error` events from ending the process. The library still learns of a lost connection,
 * because its next statement fails.
 */
export function ignoreErrorEvents(connection: unknown): void {
  const emitter = Object(connection) as Partial<NodeJS.EventEmitter>;
  if (emitter.listeners?.('error').includes(ignore) === false) emitter.on?.('error', ignore);
}
