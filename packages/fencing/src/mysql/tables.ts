// Adds, removes and inspects the triggers of protected tables.

import { randomUUID } from 'node:crypto';
import type { Connection } from 'mysql2/promise';
import { FenceError } from '../fence-error.js';
import type { Grant } from '../grant.js';
import { hasCode, tableDropped } from '../sql/errors.js';
import type { Session } from '../sql/libraries.js';
import { type Inspection, noTables, tableBusy, type Targets } from '../sql/protection.js';
import { NO_SUCH_TABLE, sessionOf } from './connection.js';
import { forgetTable, lockTables, parseTableName, recordTable } from './migration.js';
import { hex, hexDigits, notesIdOf, quoteName } from './records.js';
import {
  CREATE_FENCE_TRIGGER,
  createTriggers,
  EVENTS,
  FENCE_TRIGGER,
  IS_TABLE_TRIGGER,
  parseRule,
  RESTORE_SQL_MODE,
  type Rule,
  ruleOf,
  SET_SQL_MODE,
  triggerNames,
} from './triggers.js';

interface Trigger {
  readonly name: string;
  readonly table: string;
  readonly body: string;
}

const LOCK_WAIT_TIMEOUT = '1205';
const ACCESS_DENIED = ['1044', '1142', '1356'];

/** Changes the tables of the connection's database, and waits at most `waitMs` for their users. */
export class ProtectedTables {
  readonly #db: Connection;
  readonly #waitMs: number;

  constructor(db: Connection, waitMs: number) {
    this.#db = db;
    this.#waitMs = waitMs;
  }

  async protect(
    targets: Targets,
    lock: string,
    users: readonly string[] | undefined,
  ): Promise<void> {
    const tables = await this.#resolve(targets);
    const other = tables.find(([, engine]) => engine !== 'InnoDB');
    if (other !== undefined) throw invalid(`table ${other[0]} must use InnoDB, not ${other[1]}`);
    const rule = ruleOf([lock], users);
    if (users !== undefined) await this.#assertUsersExist(users);
    // Look before locking, because the lock waits for every open transaction.
    const triggers = await this.#triggers();
    const recorded = namesIn(await readList(sessionOf(this.#db), lock, ''));
    const isCurrent = (table: string): boolean =>
      changesFor(table, rule, triggers).length === 0 && recorded.includes(table);
    for (const [table = ''] of tables.filter(([name = '']) => !isCurrent(name))) {
      await this.#whileLocked(table, (now) => [
        ...changesFor(table, rule, now),
        recordTable(table, lock),
      ]);
    }
  }

  async unprotect(targets: Targets): Promise<void> {
    for (const [table = ''] of await this.#resolve(targets)) {
      await this.#whileLocked(table, (now) => [
        forgetTable(table),
        ...now.filter((it) => it.table === table).map(({ name }) => dropTrigger(name)),
      ]);
    }
  }

  /** Whether any table has the triggers. Only a user with enough privileges sees them. */
  async anyIsProtected(): Promise<boolean> {
    return (await this.#triggers()).length > 0;
  }

  /** Only a user that can read the accounts is told of a misspelled name. */
  async #assertUsersExist(users: readonly string[]): Promise<void> {
    const known = await this.#rows('SELECT HEX(user) FROM mysql.user').catch((error: unknown) => {
      if (!hasCode(error, ...ACCESS_DENIED)) throw error;
    });
    const unknown = known && users.find((it) => !known.flat().includes(hexDigits(it)));
    if (unknown !== undefined) throw invalid(`the database has no user ${unknown}`);
  }

  /** Returns the name and engine of each table, as the server spells them. */
  async #resolve(targets: Targets): Promise<string[][]> {
    const [[database, ignoresCase] = []] = await this.#rows(
      'SELECT DATABASE(), @@lower_case_table_names',
    );
    const tables = await this.#rows(`SELECT table_name, engine FROM information_schema.tables
      WHERE table_schema = DATABASE() AND table_type <> 'VIEW' AND engine IS NOT NULL
        AND table_type <> 'SEQUENCE' AND table_name <> 'raftd_fence'`);
    const isSame = (one = '', other = ''): boolean =>
      ignoresCase === '0' ? one === other : one.toLowerCase() === other.toLowerCase();
    if ('schema' in targets) {
      if (!isSame(targets.schema, database)) {
        throw invalid(`schema must be the connection's database, ${database}`);
      }
      if (tables.length === 0) throw noTables(targets.schema);
      return tables;
    }
    return targets.names.map(parseTableName).map((name) => {
      const table = tables.find(([it]) => isSame(it, name));
      if (table === undefined) throw invalid(`database ${database} has no table ${name}`);
      return table;
    });
  }

  async #triggers(): Promise<Trigger[]> {
    const rows = await this.#rows(`SELECT trigger_name, event_object_table, action_statement
      FROM information_schema.triggers WHERE trigger_schema = DATABASE()
        AND (${IS_TABLE_TRIGGER} OR trigger_name = '${FENCE_TRIGGER}')`);
    return rows.map(([name = '', table = '', body = '']) => ({ name, table, body }));
  }

  async #whileLocked(table: string, plan: (triggers: Trigger[]) => string[]): Promise<void> {
    const db = this.#db;
    await db.query(`SET @raftd_lock_wait_timeout = @@lock_wait_timeout,
      lock_wait_timeout = ${Math.ceil(this.#waitMs / 1000)}`);
    try {
      await db.query(SET_SQL_MODE);
      await db.query(lockTables([table]));
      for (const sql of plan(await this.#triggers())) await db.query(sql);
      await db.query('COMMIT');
    } catch (error) {
      if (hasCode(error, NO_SUCH_TABLE)) throw tableDropped(error);
      throw hasCode(error, LOCK_WAIT_TIMEOUT) ? tableBusy(error) : error;
    } finally {
      const restore = `${RESTORE_SQL_MODE}, lock_wait_timeout = @raftd_lock_wait_timeout`;
      for (const sql of ['UNLOCK TABLES', restore]) {
        await db.query(sql).catch(() => db.destroy());
      }
    }
  }

  async #rows(sql: string): Promise<string[][]> {
    const [rows] = await this.#db.query({ sql, rowsAsArray: true, nestTables: false });
    return (rows as unknown[][]).map((row) => row.map(String));
  }
}

/** Returns the statements that add the locks and users of `added` to a table. */
function changesFor(table: string, added: Rule, triggers: readonly Trigger[]): string[] {
  const own = triggers.filter((it) => it.table === table);
  const rules = own.map(({ body }) => parseRule(body));
  if (rules.some(({ locks }) => locks.length === 0)) {
    throw invalid(`this user needs the TRIGGER privilege to protect table ${table}`);
  }
  if (added.users !== undefined && rules.some(({ users }) => users === undefined)) {
    throw invalid(`table ${table} is protected for all users: call unprotect before you name some`);
  }
  const union = (key: keyof Rule): string[] =>
    [...new Set([...rules, added].flatMap((it) => it[key] ?? []))].sort();
  const rule = { locks: union('locks'), users: added.users && union('users') };
  const hasRule = ({ locks, users }: Rule): boolean =>
    locks.length === rule.locks.length && users?.length === rule.users?.length;
  const changes = triggers.some(({ name }) => name === FENCE_TRIGGER) ? [] : [CREATE_FENCE_TRIGGER];
  if (rules.length === EVENTS.length && rules.every(hasRule)) return changes;
  const spare = triggerNames(randomUUID());
  const names = triggerNames(table);
  // The old triggers go last, so that a failure leaves the table protected.
  const replace = [
    ...createTriggers(table, spare, rule),
    ...own.map(({ name }) => dropTrigger(name)),
  ];
  // A table that was renamed keeps the names of its triggers.
  const isTaken = triggers.some((it) => it.table !== table && names.includes(it.name));
  if (isTaken) return [...changes, ...replace];
  // A migration script knows only the usual names.
  const usual = createTriggers(table, names, rule);
  return [
    ...changes,
    ...(own.length === 0 ? usual : [...replace, ...usual, ...spare.map(dropTrigger)]),
  ];
}

function dropTrigger(name: string): string {
  return `DROP TRIGGER ${quoteName(name)}`;
}

/**
 * Runs in a transaction that has locked the stored token. It reads the list with a lock, so as
 * not to fix the snapshot before the check of a second lock. The INSERT runs the fence table's
 * trigger, and saves the locking read from locking a gap.
 */
export async function inspectTables(
  session: Session,
  lock: string,
  remembered: readonly string[],
): Promise<Inspection> {
  await session("SET @raftd_tables = ''");
  await session(`INSERT IGNORE INTO raftd_fence VALUES (${notesIdOf(lock)}, '', 0, '')`);
  const list = await readList(session, lock, 'LOCK IN SHARE MODE');
  const expected = list === '' ? remembered : namesIn(list);
  const found = (await session('SELECT CAST(@raftd_tables AS CHAR) AS found')) ?? '';
  const lost: string[] = [];
  for (const table of expected.filter((it) => !found.includes(`"${hexDigits(it)}/`))) {
    const exists = await session(`SELECT 1 AS found FROM information_schema.tables
      WHERE table_schema = DATABASE() AND CAST(table_name AS BINARY) = ${hex(table)}`);
    if (exists !== undefined) lost.push(table);
  }
  return { expected, lost, coversUser: found.includes('/1"') };
}

/** Throws in MySQL if an earlier check has fixed the snapshot, which may then miss older writes. */
export async function assertNoSnapshot(session: Session, grant: Grant): Promise<void> {
  const fixed = await session(`SELECT 1 AS fixed FROM DUAL
    WHERE @raftd_listed_in = @raftd_transaction
    /*!80016 AND @@transaction_isolation = 'REPEATABLE-READ' */`);
  if (fixed === undefined) return;
  const message = 'a transaction that checks several locks needs a call of raise() for each first';
  throw new FenceError('INVALID_OPERATION', message, grant);
}

async function readList(session: Session, lock: string, locking: string): Promise<string> {
  const sql = `SELECT CAST(holder AS CHAR) AS list FROM raftd_fence WHERE id = ${notesIdOf(lock)}`;
  const list = await session(`${sql} ${locking}`).catch((error: unknown) => {
    throw hasCode(error, NO_SUCH_TABLE) ? tableDropped(error) : error;
  });
  return list ?? '';
}

function namesIn(list: string): string[] {
  return (list.match(/\w+/g) ?? []).map((digits) => Buffer.from(digits, 'hex').toString());
}

function invalid(message: string): FenceError {
  return new FenceError('INVALID_OPERATION', message);
}
