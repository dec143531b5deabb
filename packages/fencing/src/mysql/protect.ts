// Adds and removes the triggers of protected tables.

import { randomUUID } from 'node:crypto';
import type { Connection } from 'mysql2/promise';
import { FenceError } from '../fence-error.js';
import { hasCode, tableDropped } from '../sql/errors.js';
import { describeLock, FAMILIES, familyOf, nameOf, opensAllRows } from '../sql/families.js';
import {
  fewerOperations,
  hasColumn,
  isSameCode,
  mixedLocks,
  noTables,
  type ProtectOptions,
  tableBusy,
  type Targets,
  twoSpellings,
} from '../sql/protection.js';
import { warn } from '../warnings.js';
import {
  changeLock,
  forgetTable,
  limitWaits,
  listsTable,
  parseTableName,
  recordTable,
  RESTORE_WAITS,
  SQL_MODE,
} from './protection-statements.js';
import { PLAIN_ROWS } from '../sql/mysql2-rows.js';
import { NO_SUCH_TABLE, primarySessionOf, readOnPrimary } from './connection.js';
import { EXACT_COLLATION, hasTwoSpellings, IS_NAME_COLUMN, unsuitableColumn } from './families.js';
import { IS_TABLE, readRecorded } from './inspect-protection.js';
import { hex, hexDigits, metadataRowIdOf, quoteName } from './fence-table.js';
import { definitionOf, overrideRoutine } from './stored-procedures.js';
import {
  createTriggers,
  EVENTS,
  familiesIn,
  FENCE_TRIGGER,
  fenceTriggerBody,
  IS_TABLE_TRIGGER,
  parseRule,
  replaceFenceTrigger,
  type Rule,
  ruleOf,
  type Server,
  tableTriggerBody,
  timingOf,
  triggerNames,
} from './triggers.js';

interface Trigger {
  readonly name: string;
  readonly table: string;
  readonly event: string;
  readonly body: string;
}

/** Returns the statements that are needed with these triggers installed. */
type Plan = (triggers: readonly Trigger[]) => string[] | Promise<string[]>;

const LOCK_WAIT_TIMEOUT = '1205';
const PROCEDURE_EXISTS = '1304';
const ACCESS_DENIED = ['1044', '1142', '1356', '1370'];

/** Changes the tables of the connection's database, and waits at most `waitMs` for their users. */
export class ProtectedTables {
  readonly #db: Connection;
  readonly #waitSeconds: number;

  constructor(db: Connection, waitMs: number) {
    this.#db = db;
    this.#waitSeconds = Math.ceil(waitMs / 1000);
  }

  /**
   * Adds the triggers for `lock` to the tables, and records the tables in the lock's list. `lock`
   * is the stored name of a lock or family.
   */
  async protect(targets: Targets, lock: string, options: ProtectOptions): Promise<void> {
    const { users } = options;
    const tables = await this.#resolve(targets);
    const other = tables.find(([, engine]) => engine !== 'InnoDB');
    if (other !== undefined) throw invalid(`table ${other[0]} must use InnoDB, not ${other[1]}`);
    const rule = ruleOf([lock], options);
    const family = familyOf(lock);
    const columns = await this.#columnsOf(tables, family?.column);
    if (users !== undefined) await this.#assertUsersExist(users);
    const server = /MariaDB/.test(String(await this.#rows('SELECT VERSION()')))
      ? 'mariadb'
      : 'mysql';
    await this.#withSettings(async () => {
      // Look before locking, because another change may hold the lock while it waits for writers.
      const before = await this.#triggers();
      const recorded = await readRecorded(primarySessionOf(this.#db), lock);
      const isLeftOut = (table: string): boolean =>
        !recorded.includes(table) && isRowLock(table, lock, before);
      const planFor = (table: string): Plan => {
        const added = isLeftOut(table) ? { ...rule, locks: [] } : rule;
        return async (now) => {
          const change = changeOf(table, added, now, columns.get(table));
          await this.#assertRowLocks(server, table, change.rule, lock);
          return statementsFor(server, table, change, now);
        };
      };
      // Plan for all tables first, so that a refusal changes nothing. Concurrent calls take the
      // tables in the same order.
      const names = tables.map(([name = '']) => name).sort();
      const steps: [table: string, isNeeded: boolean][] = [];
      for (const table of names) {
        steps.push([table, (await planFor(table)(before)).length > 0]);
      }
      const fencePlan = (now: readonly Trigger[]): string[] => fenceChanges(server, now);
      const isFenceOutdated = fencePlan(before).length > 0;
      if (isFenceOutdated) await this.#whileLocked('raftd_fence', fencePlan);
      for (const [table, isNeeded] of steps) {
        if (isNeeded) await this.#whileLocked(table, planFor(table));
        if (recorded.includes(table) || isLeftOut(table)) continue;
        await this.#run([recordTable(table, lock), 'COMMIT']);
      }
      if (family && !(await readRecorded(primarySessionOf(this.#db), FAMILIES)).includes(lock)) {
        await this.#run([recordTable(lock, FAMILIES), 'COMMIT']);
      }
      await this.#installOverride(server, isFenceOutdated || steps.some(([, it]) => it));
    });
  }

  /** Throws if different locks could write the same row of a table with a lock for each row. */
  async #assertRowLocks(server: Server, table: string, rule: Rule, added: string): Promise<void> {
    const families = familiesIn(rule);
    const family = families.find(hasColumn);
    if (family?.column === undefined) return;
    // A trigger has only the hash of a single lock. Its name is stored with its first token.
    const stored = await this.#rows(`SELECT lock_name FROM raftd_fence
      WHERE id IN (${rule.locks.map((id) => `X'${id}'`)})`);
    const names = [added, ...families.map(nameOf), ...stored.flat()];
    const narrow = ruleOf(names.filter((name) => !opensAllRows(name, family.prefix)));
    const hash = rule.locks.find((it) => !narrow.locks.includes(it));
    if (hash !== undefined) {
      const name = names.find((it) => opensAllRows(it, family.prefix));
      const unused = `an unused lock, whose name has the SHA-256 hash ${hash.toLowerCase()}`;
      throw invalid(mixedLocks(table, family.prefix, name ? describeLock(name) : unused));
    }
    const isTable = `CAST(table_name AS BINARY) = ${hex(table)}`;
    const found = await this.#rows(`SELECT 1 FROM DUAL
      WHERE ${hasTwoSpellings(isTable, family.column)}`);
    if (found.length === 0) return;
    throw invalid(twoSpellings(table, family.column, `the collation ${EXACT_COLLATION[server]}`));
  }

  /** Drops the tables' triggers, and removes the tables from the lists of all locks. */
  async unprotect(targets: Targets): Promise<void> {
    const tables = await this.#resolve(targets);
    await this.#withSettings(async () => {
      for (const [table = ''] of tables) {
        // Update each row by id, because a single UPDATE would lock every token.
        const ids = await this.#rows(`SELECT HEX(id) FROM raftd_fence WHERE ${listsTable(table)}`);
        await this.#whileLocked(table, (now) => [
          ...ids.map(([id]) => forgetTable(table, `id = X'${id}'`)),
          ...now.filter((it) => it.table === table).map(({ name }) => dropTrigger(name)),
        ]);
      }
    });
  }

  /**
   * Installs the override procedure. If the user lacks the privilege, this does not fail, so that
   * the user can still protect tables. It then emits a warning if `warns` is true.
   */
  async #installOverride(server: Server, warns: boolean): Promise<void> {
    const routine = overrideRoutine(server);
    const [[body] = []] = await this.#rows(`SELECT COALESCE(routine_definition, '')
      FROM information_schema.routines
      WHERE routine_schema = DATABASE() AND routine_name = '${routine.name}'`);
    // An empty body means that the server hides it from this user.
    if (body === '' || isSameCode(body, routine.body)) return;
    const drop = body !== undefined && server === 'mysql' ? [`DROP PROCEDURE ${routine.name}`] : [];
    const create = `CREATE /*M! OR REPLACE */ PROCEDURE ${definitionOf(routine)}`;
    await this.#run([...drop, create]).catch((error: unknown) => {
      if (hasCode(error, PROCEDURE_EXISTS)) return;
      if (!hasCode(error, ...ACCESS_DENIED)) throw error;
      if (!warns) return;
      warn(
        'RAFTD_FENCE_OUTDATED',
        `this user cannot create the procedure ${routine.name}, with which administrators write ` +
          'to protected tables. If it is missing, run "raftctl fence sql mysql | mysql DATABASE"',
      );
    });
  }

  /** Whether any table has the triggers. Only a user with enough privileges sees them. */
  async anyIsProtected(): Promise<boolean> {
    return (await this.#triggers()).length > 0;
  }

  /**
   * Throws if one of the users does not exist. Does nothing if the session may not read
   * `mysql.user`.
   */
  async #assertUsersExist(users: readonly string[]): Promise<void> {
    const known = await this.#rows('SELECT HEX(user) FROM mysql.user').catch((error: unknown) => {
      if (!hasCode(error, ...ACCESS_DENIED)) throw error;
    });
    const unknown = known && users.find((it) => !known.flat().includes(hexDigits(it)));
    if (unknown !== undefined) throw invalid(`the database has no user ${unknown}`);
  }

  /** If there is a `column`, checks its type in each table, and returns the tables' columns. */
  async #columnsOf(tables: string[][], column: string | undefined): Promise<Map<string, string[]>> {
    const columns = new Map<string, string[]>();
    if (column === undefined) return columns;
    for (const [table = ''] of tables) {
      const rows = await this.#rows(`SELECT LOWER(column_name), ${IS_NAME_COLUMN}
        FROM information_schema.columns
        WHERE table_schema = DATABASE() AND CAST(table_name AS BINARY) = ${hex(table)}`);
      if (!rows.some(([name, isFit]) => name === column && isFit === '1')) {
        throw invalid(unsuitableColumn(table, column));
      }
      columns.set(
        table,
        rows.map(([name = '']) => name),
      );
    }
    return columns;
  }

  /** Returns the name and engine of each table, as the server spells them. */
  async #resolve(targets: Targets): Promise<string[][]> {
    const [[database, ignoresCase] = []] = await this.#rows(
      'SELECT DATABASE(), @@lower_case_table_names',
    );
    const tables = await this.#rows(`SELECT table_name, engine FROM information_schema.tables
      WHERE table_schema = DATABASE() AND ${IS_TABLE} AND table_name <> 'raftd_fence'`);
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
      if (table !== undefined) return table;
      const similar = tables.find(
        ([it]) => it?.toLowerCase() === name.replaceAll('"', '').toLowerCase(),
      );
      const advice = similar ? `Did you mean '${similar[0]}'?` : 'For a view, name its tables';
      throw invalid(`database ${database} has no table ${name}. ${advice}`);
    });
  }

  async #triggers(): Promise<Trigger[]> {
    const rows = await this.#rows(`SELECT trigger_name, event_object_table,
        CONCAT(action_timing, ' ', event_manipulation), action_statement
      FROM information_schema.triggers WHERE trigger_schema = DATABASE()
        AND (${IS_TABLE_TRIGGER} OR trigger_name = '${FENCE_TRIGGER}')`);
    return rows.map(([name = '', table = '', event = '', body = '']) => ({
      name,
      table,
      event,
      body,
    }));
  }

  /** Runs `change` with `SQL_MODE` and limited lock waits, and then restores the session. */
  async #withSettings(change: () => Promise<void>): Promise<void> {
    await this.#db.query(`SET @raftd_sql_mode = @@sql_mode, sql_mode = ${SQL_MODE},
      ${limitWaits(this.#waitSeconds)}`);
    try {
      await change();
    } catch (error) {
      if (hasCode(error, NO_SUCH_TABLE) && /raftd_fence'/.test(String(error))) {
        throw tableDropped(error);
      }
      throw hasCode(error, LOCK_WAIT_TIMEOUT) ? tableBusy(error) : error;
    } finally {
      const restore = `SET sql_mode = @raftd_sql_mode, @raftd_sql_mode = NULL, ${RESTORE_WAITS}`;
      await this.#run(['UNLOCK TABLES', 'COMMIT AND NO CHAIN', restore]).catch(() =>
        this.#db.destroy(),
      );
    }
  }

  /** Takes the table's change lock, and runs the statements that `plan` returns at that point. */
  async #whileLocked(table: string, plan: Plan): Promise<void> {
    const lock = changeLock(table);
    const [[isLocked] = []] = await this.#rows(`SELECT GET_LOCK(${lock}, ${this.#waitSeconds})`);
    if (isLocked !== '1') throw tableBusy(undefined);
    try {
      await this.#run(await plan(await this.#triggers()));
    } finally {
      await this.#run([`DO RELEASE_LOCK(${lock})`]).catch(() => this.#db.destroy());
    }
  }

  async #run(statements: readonly string[]): Promise<void> {
    for (const sql of statements) await this.#db.query(sql);
  }

  async #rows(sql: string): Promise<string[][]> {
    const [rows] = await readOnPrimary(this.#db, () =>
      this.#db.query({ sql, ...PLAIN_ROWS, rowsAsArray: true }),
    );
    return (rows as unknown[][]).map((row) => row.map(String));
  }
}

function fenceChanges(server: Server, triggers: readonly Trigger[]): string[] {
  const body = triggers.find(({ name }) => name === FENCE_TRIGGER)?.body;
  return isSameCode(body, fenceTriggerBody(server)) ? [] : replaceFenceTrigger(server);
}

/** A table's new rule, and the families that it loses because their column was renamed. */
interface Change {
  readonly rule: Rule;
  readonly renamed: readonly string[];
}

/** Adds a rule to that of a table. `columns` are those of the table, if `added` names one. */
function changeOf(
  table: string,
  added: Rule,
  triggers: readonly Trigger[],
  columns: readonly string[] | undefined,
): Change {
  const rules = rulesOf(table, triggers);
  if (rules.some(({ locks }) => locks.length === 0)) {
    throw invalid(`this user needs the TRIGGER privilege to protect table ${table}`);
  }
  if (added.users !== undefined && rules.some(({ users }) => users === undefined)) {
    throw invalid(`table ${table} is protected for all users: call unprotect before you name some`);
  }
  const lacking = rules.flatMap((it) => it.events).find((it) => !added.events.includes(it));
  if (lacking !== undefined) throw invalid(fewerOperations(table, lacking.toLowerCase()));
  const union = (key: keyof Rule): string[] => [...rules, added].flatMap((it) => it[key] ?? []);
  const renamed = columns === undefined ? [] : replacedFamilies(table, rules, added, columns);
  const dropped = ruleOf(renamed).locks;
  const locks = union('locks').filter((it) => !dropped.includes(it));
  return { rule: { locks, users: added.users && union('users'), events: added.events }, renamed };
}

/**
 * Whether `lock` is a single lock of the table's family with a column. Such a lock is not added: it
 * needs no entry, and a later call could not tell from its hash that it belongs to the family.
 */
function isRowLock(table: string, lock: string, triggers: readonly Trigger[]): boolean {
  const family = rulesOf(table, triggers).flatMap(familiesIn).find(hasColumn);
  return family !== undefined && !familyOf(lock) && !opensAllRows(lock, family.prefix);
}

function rulesOf(table: string, triggers: readonly Trigger[]): Rule[] {
  return triggers.filter((it) => it.table === table).map(({ body }) => parseRule(body));
}

/** Returns the statements that give a table its new rule, or none if its triggers have it. */
function statementsFor(
  server: Server,
  table: string,
  { rule, renamed }: Change,
  triggers: readonly Trigger[],
): string[] {
  const own = triggers.filter((it) => it.table === table);
  const isIntact = (event: (typeof EVENTS)[number]): boolean => {
    const body = tableTriggerBody(server, rule, event);
    return own.some((it) => it.event === `${timingOf(rule)} ${event}` && isSameCode(it.body, body));
  };
  if (own.length === EVENTS.length && EVENTS.every(isIntact)) return [];
  const spare = triggerNames(randomUUID());
  const names = triggerNames(table);
  // The old triggers go last, so that the table is protected at every moment.
  const replace = [
    ...renamed.map((name) => forgetTable(table, `id = ${metadataRowIdOf(name)}`)),
    ...createTriggers(server, table, spare, rule),
    ...own.map(({ name }) => dropTrigger(name)),
  ];
  // A table that was renamed keeps the names of its triggers.
  if (triggers.some((it) => it.table !== table && names.includes(it.name))) return replace;
  // End with the usual trigger names, because a migration script for MySQL knows only those.
  const usual = createTriggers(server, table, names, rule);
  return own.length === 0 ? usual : [...replace, ...usual, ...spare.map(dropTrigger)];
}

/**
 * The families that `added` replaces. A table can have only one family with a column, and that
 * family is replaced only if its column no longer exists.
 */
function replacedFamilies(
  table: string,
  rules: readonly Rule[],
  added: Rule,
  columns: readonly string[],
): string[] {
  const others = rules
    .flatMap(familiesIn)
    .filter((it) => it.column !== undefined && !added.locks.includes(hexDigits(nameOf(it))));
  const kept = others.find(({ column = '' }) => columns.includes(column));
  if (kept === undefined) return [...new Set(others.map(nameOf))];
  throw invalid(
    `the rows of ${table} already need the lock of their column ${kept.column}: call unprotect ` +
      'before you change the prefix or column',
  );
}

function dropTrigger(name: string): string {
  return `DROP TRIGGER ${quoteName(name)}`;
}

function invalid(message: string): FenceError {
  return new FenceError('INVALID_OPERATION', message);
}
