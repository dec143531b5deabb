// Triggers and the fence table identify a family of locks by a name with the reserved prefix
// `FAMILIES`, so that they can store it like the name of one lock.

import { unknownName } from '../arguments.js';
import { isName, MAX_NAME_LENGTH } from '../grant.js';

/** All locks whose names start with a prefix, such as the shards of a set or a lock per account. */
export interface LockFamily {
  /** The start of the names, such as `account/`. It is not a pattern. */
  readonly prefix: string;
  /**
   * An integer, text or UUID column. Each row then needs its own lock, whose name is the prefix and
   * this value. Default: any lock of the family may write to any row.
   */
  readonly column?: string | undefined;
}

/**
 * The prefix of a family's name, which continues with `[PREFIX, COLUMN]` in JSON. The record with
 * only this prefix as its name lists the families, as the record of a lock lists its tables.
 */
export const FAMILIES = 'raftd family ';

/** Returns a lock's name unchanged, or the reserved name that stands for a family. */
export function nameOf(lock: string | LockFamily): string {
  return typeof lock === 'string' ? lock : FAMILIES + JSON.stringify([lock.prefix, lock.column]);
}

/** Parses the result of `nameOf`. Returns undefined if `name` is not that of a family. */
export function familyOf(name: string): LockFamily | undefined {
  if (!name.startsWith(FAMILIES)) return undefined;
  try {
    const [prefix, column] = JSON.parse(name.slice(FAMILIES.length)) as [string, string | null];
    return { prefix, column: column ?? undefined };
  } catch {
    return undefined;
  }
}

/** Returns the test whether a lock is among `names`, or is in one of the families among them. */
export function coverageOf(names: readonly string[]): (lock: string) => boolean {
  const [locks, prefixes] = [new Set(names), names.flatMap((it) => familyOf(it)?.prefix ?? [])];
  return (lock) => locks.has(lock) || prefixes.some((it) => lock.startsWith(it));
}

/** Validates a family that a user gave. Throws a `TypeError` if it is invalid. */
export function parseFamily(given: LockFamily): LockFamily {
  const { prefix, column, ...others } = given;
  const unknown = unknownName(others);
  if (unknown !== undefined) {
    throw new TypeError(`unknown field ${unknown}; a family of locks is { prefix, column }`);
  }
  if (prefix === undefined) throw new TypeError("prefix must be given, such as 'account/'");
  if ((prefix !== '' && !isName(prefix)) || prefix.includes('\0')) {
    throw new TypeError(`prefix must be a string of at most ${MAX_NAME_LENGTH} characters`);
  }
  if (/[*%]$/.test(prefix)) {
    throw new TypeError(`prefix is not a pattern: use ${JSON.stringify(prefix.slice(0, -1))}`);
  }
  if (column !== undefined && !isName(column)) {
    throw new TypeError('column must be the name of one column');
  }
  return { prefix, column };
}

/**
 * Whether the lock or family called `name` may write every row of a table in which each row needs
 * its own lock with the prefix `rowPrefix`. That is so if `name` lies outside that prefix.
 */
export function opensAllRows(name: string, rowPrefix: string): boolean {
  return !(familyOf(name)?.prefix ?? name).startsWith(rowPrefix);
}

/** Describes a lock or family, by its name, for a message. */
export function describeLock(name: string): string {
  const family = familyOf(name);
  return family ? `any lock with the prefix ${JSON.stringify(family.prefix)}` : `lock ${name}`;
}
