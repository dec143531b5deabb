// Adds advice to the database's errors. They keep their class and code, which programs rely on.

import { FenceError } from '../fence-error.js';
import type { Grant } from '../grant.js';
import { hasCode, unwrap } from './errors.js';

/** What the guard does with its own statements. */
export type Step = 'install' | 'protect' | 'check';

const ACTIONS: Readonly<Record<Step, string>> = {
  install: 'install the fence',
  protect: 'change the protection of a table',
  check: 'check a fencing token',
};

const SEE_PRIVILEGES = 'see "Privileges" in docs/guides/fencing-sql.md';
const PRIVILEGES: Readonly<Record<Step, string>> = {
  install:
    'run the output of "raftctl fence sql" as an administrator, and grant access to raftd_fence',
  protect: 'call it as the owner of the table, or in a migration',
  check: 'grant SELECT, INSERT and UPDATE on raftd_fence',
};

/** SQLSTATEs of PostgreSQL and error numbers of MySQL, a remedy, and the only step that it fits. */
const REMEDIES: readonly (readonly [codes: string, remedy: string, step?: Step])[] = [
  ['25006 1290 1792 1836', 'connect to the primary, and do not use a read-only transaction'],
  ['53200', "take fewer locks at once, or raise the server's max_locks_per_transaction"],
  ['40001', 'repeat the transaction; take the locks before it, and call check() first', 'check'],
  ['40P01 1213', 'repeat the transaction, and pass all of its locks to one call', 'check'],
  [
    '40001 40P01 55P03 57014 1205 1213 1317 1969 3024',
    'try again when long transactions have ended',
  ],
  ['25P02', 'an earlier statement failed, so roll back and begin again'],
  ['53300 1040 1203 1226', "use smaller pools, or raise the server's limit on connections"],
  ['28000 28P01 1045 1698', "correct the pool's user and password"],
  ['3D000 1046 1049', "name an existing database in the pool's settings"],
  ['3F000', 'set the schema option, or put an existing schema into search_path', 'install'],
  [
    '3F000 42P01 42602 42703 42704',
    'run your migrations first, and write names as in SQL',
    'protect',
  ],
  ['42703 1054 1136', 'restore the columns of raftd_fence, and exclude it from your migrations'],
  ['1419', 'set log_bin_trust_function_creators, or use a user with SUPER'],
  ['1449', 'run the output of "raftctl fence sql mysql --protect" again, as a user that exists'],
  ['22P05', 'use lock names that the encoding of the database can store'],
  ['53100 1021 1114', "free space on the database's disk"],
  ['25P03 57P01 57P02 57P03 1053 1927 4031', 'the server closed the connection, so try again'],
];
const ACCESS_DENIED = ['42501', '1044', '1142', '1143', '1227', '1370'];
/** The fence's own functions raise these with a remedy. */
const HAS_REMEDY = ['P0001', '42804', '42809'];

const explained = new WeakSet<object>();

/**
 * Appends advice to the message of an error from one of the guard's own statements, if there is any
 * for its code. Returns the same error object.
 */
export function withRemedy(error: unknown, step: Step): unknown {
  if (hasCode(error, ...HAS_REMEDY)) return error;
  const remedy = remedyFor(error, step);
  return remedy ? withAdvice(error, `raftd could not ${ACTIONS[step]}: ${remedy}`) : error;
}

/** A rejection handler that applies `withRemedy`. */
export function explain(step: Step): (error: unknown) => never {
  return (error) => {
    throw withRemedy(error, step);
  };
}

function remedyFor(error: unknown, step: Step): string | undefined {
  if (hasCode(error, ...ACCESS_DENIED)) return `${PRIVILEGES[step]}; ${SEE_PRIVILEGES}`;
  const known = REMEDIES.find(
    ([codes, , only = step]) => only === step && hasCode(error, ...codes.split(' ')),
  );
  const isOfServer = unwrap(error).some((it) => it['severity'] ?? it['sqlState']);
  return known?.[1] ?? (isOfServer ? "see the database's log, and then call install()" : undefined);
}

const MAX_NAMED_LOCKS = 5;

/** If a trigger has refused a statement of a write, adds which locks the write had checked. */
export function withCheckedLocks(error: unknown, grants: readonly Grant[]): unknown {
  if (!unwrap(error).some((it) => [it['code'], it['sqlState']].includes('RF003'))) return error;
  const names = grants.slice(0, MAX_NAMED_LOCKS).map(({ lock }) => lock);
  const more = grants.length > names.length ? ` and ${grants.length - names.length} more` : '';
  return withAdvice(
    error,
    `This write checked ${names.join(', ') || 'no lock'}${more}, on its own connection only`,
  );
}

/** The codes with which PostgreSQL and MySQL say that they have closed an idle connection. */
const IDLE_TOO_LONG = ['25P03', '4031'];
/** MariaDB gives no reason, and a process that was blocked may see only the closed socket. */
const CLOSED = ['PROTOCOL_CONNECTION_LOST', 'ECONNRESET', 'EPIPE'];

/** Names `idleTimeoutMs` if that has ended, or may have ended, a write that took `lastedMs`. */
export function withIdleLimit(error: unknown, idleTimeoutMs: number, lastedMs: number): unknown {
  if (idleTimeoutMs === 0 || lastedMs < idleTimeoutMs) return error;
  const isCertain = hasCode(error, ...IDLE_TOO_LONG);
  const isClosed = hasCode(error, ...CLOSED) || unwrap(error).some((it) => it['fatal'] === true);
  if (!isCertain && !isClosed) return error;
  // The client repeats a job that has failed in this way after a block of the event loop.
  Reflect.defineProperty(error as Error, Symbol.for('raftd.was-idle'), { value: true });
  return withAdvice(
    error,
    `The transaction ${isCertain ? 'was' : 'may have been'} idle for the guard's idleTimeoutMs ` +
      `of ${idleTimeoutMs}: raise that above the longest wait or event-loop block in a write`,
  );
}

/** Appends a sentence to the message of an error that has no advice yet. */
export function withAdvice(error: unknown, sentence: string): unknown {
  const { message, stack } = Object(error) as Partial<Error>;
  if (!message || error instanceof FenceError || explained.has(error as Error)) return error;
  explained.add(error as Error);
  const longer = `${message.replace(/\.?\s*$/, '')}. ${sentence}`;
  // A library's error may be frozen.
  Reflect.set(error as Error, 'message', longer);
  Reflect.set(
    error as Error,
    'stack',
    stack?.replace(message, () => longer),
  );
  return error;
}
