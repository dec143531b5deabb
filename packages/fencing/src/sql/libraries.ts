// Runs the statements of `check` in the transaction object of a driver, query builder or ORM.

import { FenceError } from '../fence-error.js';
import { usageError } from './errors.js';
import { StatementDelay, type Sender } from './hold.js';
import { queryWithout } from './mysql2-rows.js';
import { firstValue } from './results.js';
import { drizzleClient, patchDrizzle } from './patches/drizzle.js';
import { patchKysely, withoutPlugins } from './patches/kysely.js';
import { patchPostgresJs } from './patches/postgres-js.js';
import { ignoreErrorEvents, type Patch } from './patches/patch.js';

/** Runs a statement, and returns the first value of its first row as text. */
export type SqlSession = (sql: string) => Promise<string | undefined>;

type Run = (sql: string, options?: object) => PromiseLike<unknown>;

/** The members that the adapters use. Each library's transaction has only some of them. */
export interface Members {
  readonly query: Run;
  readonly execute: Run;
  readonly raw: Run;
  readonly unsafe: (sql: string) => { raw(): PromiseLike<unknown> };
  readonly $queryRawUnsafe: Run;
  readonly executeQuery: (query: object) => PromiseLike<unknown>;
  readonly withoutPlugins: () => Members;
  readonly getExecutor: () => Members;
  readonly promise: () => Members;
  readonly sequelize: Members;
  readonly queryRunner: Members | undefined;
  readonly session: { readonly client?: unknown };
  readonly isInTransaction: () => boolean;
  readonly isTransaction?: boolean;
  readonly isTransactionActive?: boolean;
  readonly connection?: unknown;
  readonly client?: unknown;
}

/** How to recognize and use the transaction object of one library. */
interface Library {
  /** The members that identify the library. */
  readonly has: readonly string[];
  /**
   * Whether `it` is a transaction. False for the library's main object, which runs each statement
   * on any connection.
   */
  isTransaction(it: Members): boolean;
  run(it: Members, sql: string): PromiseLike<unknown>;
  /**
   * Makes the transaction object refuse statements after its end, and handles its connection's
   * `error` event, if the library does not. See `patches/patch.ts`.
   */
  patch?(it: Members): Promise<Patch | undefined> | void;
  /**
   * Returns the object at which the caller's statements can be delayed until an unawaited `check`
   * has settled.
   */
  sender?(it: Members): Sender | undefined;
}

/**
 * Overrides the application's defaults for queries. A retry would hide the error that the guard
 * needs, or run after that error has ended the transaction.
 */
const SEQUELIZE_RAW = { type: 'RAW', raw: true, nest: false, plain: false, retry: { max: 1 } };

/** In order of precedence. The drivers are last, because most libraries also have `query`. */
const LIBRARIES: Readonly<Record<string, Library>> = {
  Prisma: {
    has: ['$queryRawUnsafe'],
    isTransaction: (it) => typeof Reflect.get(it, '$connect') !== 'function',
    run: (it, sql) => it.$queryRawUnsafe(sql),
  },
  Drizzle: {
    has: ['session', 'dialect', 'execute'],
    isTransaction: (it) => 'rollback' in it,
    run: (it, sql) => it.execute(sql),
    patch: patchDrizzle,
    sender: (it) => driverSender(drizzleClient(it.session)),
  },
  Kysely: {
    has: ['getExecutor', 'executeQuery'],
    isTransaction: (it) => it.isTransaction === true,
    run: (it, sql) =>
      withoutPlugins(it).executeQuery({
        sql,
        parameters: [],
        query: { kind: 'RawNode', sqlFragments: [sql], parameters: [] },
        queryId: { queryId: 'raftd' },
      }),
    patch: patchKysely,
  },
  Knex: {
    has: ['raw', 'queryBuilder'],
    isTransaction: (it) => it.isTransaction === true,
    run: (it, sql) => it.raw(sql),
    // Knex would refuse a delayed statement that ends the transaction, and leave it open.
    sender: (it) => ({ object: it.client, index: 1, except: /^(commit|rollback|release)/i }),
  },
  MikroORM: {
    has: ['isInTransaction', 'execute'],
    isTransaction: (it) => it.isInTransaction(),
    run: (it, sql) => it.execute(sql),
  },
  'TypeORM (EntityManager)': {
    has: ['getRepository', 'query'],
    isTransaction: (it) => it.queryRunner?.isTransactionActive === true,
    run: (it, sql) => it.query(sql),
    sender: (it) => ({ object: it.queryRunner }),
  },
  'TypeORM (QueryRunner)': {
    has: ['startTransaction', 'isTransactionActive'],
    isTransaction: (it) => it.isTransactionActive === true,
    run: (it, sql) => it.query(sql),
    sender: (it) => ({ object: it }),
  },
  Sequelize: {
    has: ['sequelize', 'afterCommit'],
    isTransaction: () => true,
    run: (it, sql) => it.sequelize.query(sql, { ...SEQUELIZE_RAW, transaction: it }),
  },
  'postgres.js': {
    has: ['unsafe', 'typed'],
    // After a close, a connection from `reserve()` would send into another caller's transaction.
    isTransaction: (it) => 'savepoint' in it,
    run: (it, sql) => it.unsafe(sql).raw(),
    patch: patchPostgresJs,
  },
  'mysql2 (callbacks)': {
    has: ['promise', 'execute'],
    isTransaction: (it) => !('getConnection' in it),
    run: (it, sql) => queryWithout(['typeCast'], it.promise(), sql),
    patch: ignoreErrorEvents,
  },
  'pg, mysql2': {
    has: ['query'],
    isTransaction: (it) => !('getConnection' in it || 'totalCount' in it),
    run: (it, sql) => queryWithout(['typeCast'], it, sql),
    patch: (it) => ignoreErrorEvents('execute' in it ? it.connection : it),
    sender: driverSender,
  },
};

/** Accepts a `pg` client, or a `mysql2` connection with the promise API. */
function driverSender(object: unknown): Sender | undefined {
  const it = Object(object) as object;
  return 'on' in it && !('promise' in it) ? { object } : undefined;
}

/** The transaction that the caller passed to `check`, behind an interface for all libraries. */
export interface CallerTransaction {
  readonly session: SqlSession;
  /** The library's name, which is a key of `LIBRARIES`. */
  readonly library: string;
  /** Whether the statements of `session` have passed through all of the library's patches. */
  readonly isPatched: () => boolean;
  /** Lets the caller's statements continue. Call it once, when the check has settled. */
  readonly release: () => void;
}

/**
 * Recognizes the library of a transaction object, patches it, and starts delaying the caller's
 * statements until `release` is called. Throws if the object is not a supported transaction.
 */
export async function adapt(transaction: object): Promise<CallerTransaction> {
  const it = Object(transaction) as Members;
  if (['orm', 'sql', 'query'].every((member) => member in it)) throw usageError('prisma8');
  const [name = '', library] =
    Object.entries(LIBRARIES).find(([, { has }]) =>
      has.every((member) => Reflect.get(it, member) !== undefined),
    ) ?? [];
  if (library === undefined) {
    const names = Object.keys(LIBRARIES).map((key) => key.replace(/ \(.*|, .*/, ''));
    const message = `check() needs a transaction of ${[...new Set(names)].join(', ')}`;
    throw new FenceError('INVALID_OPERATION', `${message}, or an object with query(sql)`);
  }
  if (!library.isTransaction(it)) throw usageError('noTransaction');
  const hold = StatementDelay.on(library.sender?.(it));
  const release = (): void => hold?.release();
  let endPatch: Patch | undefined;
  try {
    endPatch = (await library.patch?.(it)) ?? undefined;
  } catch (error) {
    release();
    throw error;
  }
  return {
    async session(sql) {
      const send = (): PromiseLike<unknown> => library.run(it, sql);
      return firstValue(await (hold?.sendOwn(sql, send) ?? send()));
    },
    library: name,
    isPatched: () => [hold, endPatch].every((one) => one?.wasUsed !== false),
    release,
  };
}
