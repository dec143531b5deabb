import type { ClientBase, Submittable } from 'pg';
import type { Grant } from '../grant.js';
import { restrict, textOf } from '../sql/handle.js';
import type { WorkScope } from '../sql/work-scope.js';
import { endedEarly } from './connection.js';
import {
  mayRollBackToSavepoint,
  needsBeginOnStandby,
  STAY_WITH_SNAPSHOT,
  stayOnPrimary,
} from './primary.js';

type Callback = (error: unknown, result?: unknown) => void;

/** A cursor, a COPY stream or a `pg.Query`. The client calls one of these methods at its end. */
interface Stream extends Submittable {
  /** Called by `pg` when the statement fails. */
  handleError(error: unknown, ...rest: unknown[]): void;
  handleReadyForQuery(...args: unknown[]): void;
  /** The callback that a `pg.Query` may have been created with. */
  callback?: Callback | undefined;
}

/**
 * The statements sent in place of an inner transaction's COMMIT and ROLLBACK. SELECT fails if an
 * error has aborted the transaction, and the empty statement does not. An inner BEGIN is harmless:
 * it fails only if it asks for another isolation level.
 */
const SUBSTITUTES: Readonly<Record<string, string>> = { commit: 'SELECT', rollback: '' };

const WITHOUT_CALLBACK = { callback: { value: undefined, writable: true } };

/** Returns the client that a `write` callback gets. It works only inside `scope`. */
export function createHandle(client: ClientBase, scope: WorkScope, grant?: Grant): ClientBase {
  const driver = client as { query(config: unknown, values?: unknown): Promise<unknown> };
  // Without a token, no check has taken the snapshot, so an inner BEGIN can still set the level.
  const stay = grant === undefined ? stayOnPrimary() : STAY_WITH_SNAPSHOT;
  // Pgpool would send a query with only one LOCK to a standby too.
  const returnToPrimary = (): Promise<unknown> => driver.query(`${stay}; ${stay}`);
  /** Whether an inner BEGIN has reached only the primary. */
  let isBeginHidden = false;
  const query = (config: unknown, ...rest: unknown[]): unknown => {
    const values = typeof rest[0] === 'function' ? undefined : rest[0];
    const given = Object(config) as Partial<Stream>;
    const callback = [...rest, given.callback].find((it) => typeof it === 'function') as Callback;
    if (typeof given.submit === 'function') return submit(client, scope, given as Stream, callback);
    const sql = textOf(config);
    const result = scope.send(sql, async (control) => {
      assertInTransaction(client, scope, grant);
      const substitute = control && SUBSTITUTES[control];
      if (substitute !== undefined) return await driver.query(substitute);
      if (control === 'begin') {
        isBeginHidden = true;
        return [await driver.query(`${stay}; ${sql}`)].flat().at(-1);
      }
      if (isBeginHidden && needsBeginOnStandby(sql)) {
        isBeginHidden = false;
        await driver.query('BEGIN');
        await returnToPrimary();
      }
      const plain: unknown = given.callback ? Object.create(given, WITHOUT_CALLBACK) : config;
      const answer = await driver.query(plain, values);
      if (mayRollBackToSavepoint(sql)) await returnToPrimary();
      return answer;
    });
    if (callback === undefined) return result;
    result.then((value) => callback(null, value), callback);
    return undefined;
  };
  // Libraries release the client after each statement, but `write` still needs it.
  return restrict(client, scope.assertOpen, { query, release: () => undefined });
}

/**
 * Throws if the transaction was ended without going through the handle. Older versions of `pg` do
 * not report that, so there `commit` detects it.
 */
export function assertInTransaction(client: ClientBase, scope: WorkScope, grant?: Grant): void {
  if ((client as { getTransactionStatus?(): string }).getTransactionStatus?.() !== 'I') return;
  const error = endedEarly(grant);
  scope.fail(error);
  throw error;
}

function submit(client: ClientBase, scope: WorkScope, stream: Stream, callback?: Callback): Stream {
  const { handleError, handleReadyForQuery } = stream;
  if (callback !== undefined) stream.callback ??= callback;
  scope
    .stream(textOf('cursor' in stream ? stream.cursor : stream), (done) => {
      stream.handleError = (...args) => {
        done();
        handleError.apply(stream, args);
      };
      stream.handleReadyForQuery = (...args) => {
        done();
        handleReadyForQuery.apply(stream, args);
      };
      client.query(stream);
    })
    .catch((error: unknown) => handleError.call(stream, error));
  return stream;
}
