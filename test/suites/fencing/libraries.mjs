// Opens each SQL library on a table `charges`, and runs its example from the manual.

import { readFileSync } from 'node:fs';

const PAGE = readFileSync(new URL('../../../docs/guides/fencing-orms.md', import.meta.url), 'utf8');
const AsyncFunction = (async () => {}).constructor;

export const prismaDirectory = (dialect) =>
  new URL(`../../node_modules/.cache/prisma-${dialect}/`, import.meta.url);

const typeCastOf = (hooks) => hooks && { typeCast: hooks.typeCast };

export async function openPool(dialect, url, hooks) {
  if (dialect === 'mysql')
    return (await import('mysql2')).createPool({ uri: url, ...typeCastOf(hooks) });
  return new (await import('pg')).default.Pool({ connectionString: url }).on('error', () => {});
}

const endPool = (pool) => new Promise((resolve) => pool.end(resolve));

async function openDrizzle(driver, core, client, close) {
  const { drizzle } = await import(driver);
  const { pgTable, mysqlTable, integer, int = integer } = await import(core);
  const db = drizzle(client);
  const charges = (pgTable ?? mysqlTable)('charges', { customer: int(), cents: int() });
  return { names: { db, charges }, send: (tx, sql) => tx.execute(sql), close };
}

async function openKysely(kysely, dialect, url, { hooks }) {
  const { Kysely, MysqlDialect, PostgresDialect, sql } = kysely;
  const Dialect = dialect === 'mysql' ? MysqlDialect : PostgresDialect;
  const pool = await openPool(dialect, url, hooks);
  const plugins = hooks && [
    new kysely.ParseJSONResultsPlugin(),
    new kysely.CamelCasePlugin(),
    { transformQuery: (it) => it.node, transformResult: (it) => hooks.onResult(it.result) },
  ];
  const db = new Kysely({ dialect: new Dialect({ pool }), plugins });
  const send = (tx, text) => sql.raw(text).execute(tx.withoutPlugins());
  return {
    names: { db },
    pool,
    send,
    transaction: (body) => db.transaction().execute(body),
    // Kysely has savepoints only in transactions that the caller ends itself.
    async nested(tx, body) {
      await send(tx, 'SAVEPOINT nested');
      await body(tx).catch(() => send(tx, 'ROLLBACK TO SAVEPOINT nested'));
    },
    close: () => db.destroy(),
  };
}

async function connectPostgresJs(name, url, hooks) {
  const { default: postgres } = await import(name);
  if (hooks === undefined) return postgres(url);
  const types = { text: { to: 25, from: [25], serialize: String, parse: hooks.onText } };
  const transform = { ...postgres.camel, value: hooks.onText, row: hooks.onResult };
  return postgres(url, { types, transform });
}

// Without a timeout, `end` never returns if a connection was closed during a statement. That can
// happen behind Pgpool-II when a statement fails and the next one has already been sent.
const endPostgresJs = (sql) => sql.end({ timeout: 5 });

function openPostgresJs(sql) {
  return {
    names: { sql },
    send: (tx, text) => tx.unsafe(text),
    sendEveryWay: (tx, text) =>
      Promise.any([tx.unsafe(text), tx.savepoint((it) => it.unsafe(text))]),
    transaction: (body) => sql.begin(body),
    nested: (tx, body) => tx.savepoint(body),
    close: () => endPostgresJs(sql),
  };
}

/** By customer, what the ORMs' hooks wait for before they let a charge be inserted. */
const hookWaits = new Map();
const hook = async ({ customer }) => void (await hookWaits.get(customer)?.());

/**
 * `names` are the variables of the example, starting with the library's main object. `save` inserts
 * a charge through a model with a hook, and `timeOut` runs a slow statement into the library's own
 * time limit. The option `hooks` is installed wherever the library lets users change results.
 */
const LIBRARIES = {
  async Prisma(dialect, url, { hooks, ...options }) {
    const { PrismaClient } = await import(new URL('client.mjs', prismaDirectory(dialect)));
    const adapter =
      dialect === 'mysql'
        ? new (await import('@prisma/adapter-mariadb')).PrismaMariaDb(url)
        : new (await import('@prisma/adapter-pg')).PrismaPg({ connectionString: url });
    // The limits leave room for a busy machine.
    const transactionOptions = { maxWait: 60_000, timeout: 60_000 };
    const create = ({ args, query }) => hook(args.data).then(() => query(args));
    const prisma = new PrismaClient({ adapter, transactionOptions, ...options });
    const hooked = prisma.$extends({ query: { charge: { create } } });
    const $allOperations = ({ args, query }) => query(args).then(hooks.onResult);
    return {
      names: { prisma: hooks ? prisma.$extends({ query: { $allOperations } }) : prisma },
      send: (tx, sql) => tx.$executeRawUnsafe(sql),
      transaction: (body, timeout = 60_000) => hooked.$transaction(body, { timeout }),
      nested: (tx, body) => tx.$transaction(body),
      save: (tx, data) => tx.charge.create({ data }),
      timeOut: (tx, sql) => tx.$executeRawUnsafe(sql),
      close: () => prisma.$disconnect(),
    };
  },
  async Drizzle(dialect, url, { hooks }) {
    const pool = await openPool(dialect, url, hooks);
    const paths = dialect === 'mysql' ? ['mysql2', 'mysql-core'] : ['node-postgres', 'pg-core'];
    const [driver, core] = paths.map((path) => `drizzle-orm/${path}`);
    return { ...(await openDrizzle(driver, core, pool, () => endPool(pool))), pool };
  },
  async 'Drizzle on postgres.js 3'(_, url, { hooks }) {
    const sql = await connectPostgresJs('postgres-3', url, hooks);
    return await openDrizzle('drizzle-orm/postgres-js', 'drizzle-orm/pg-core', sql, () =>
      endPostgresJs(sql),
    );
  },
  Kysely: async (...args) => openKysely(await import('kysely'), ...args),
  'Kysely 0.27': async (...args) => openKysely(await import('kysely-0.27'), ...args),
  // Its transactions send statements in another way than those of 0.27 and of later 0.28 versions.
  'Kysely 0.28.14': async (...args) => openKysely(await import('kysely-0.28.14'), ...args),
  async Knex(dialect, url, { hooks }) {
    const client = dialect === 'mysql' ? 'mysql2' : 'pg';
    const knex = (await import('knex')).default({
      client,
      connection: hooks && dialect === 'mysql' ? { uri: url, ...typeCastOf(hooks) } : url,
      postProcessResponse: hooks?.onResult,
      log: { warn() {} },
    });
    return {
      names: { knex },
      send: (tx, sql) => tx.raw(sql),
      timeOut: (tx, sql, ms) => tx.raw(sql).timeout(ms),
      close: () => knex.destroy(),
    };
  },
  async TypeORM(type, url, { hooks }) {
    const { DataSource, EntitySchema } = await import('typeorm');
    const columns = { customer: { type: 'int', primary: true }, cents: { type: 'int' } };
    const Charge = new EntitySchema({ name: 'charges', columns });
    const driver = (await import(type === 'mysql' ? 'mysql2' : 'pg')).default;
    const settings = { type, url, driver, entities: [Charge], extra: typeCastOf(hooks) };
    const dataSource = await new DataSource(settings).initialize();
    dataSource.subscribers.push({ beforeInsert: ({ entity }) => hook(entity) });
    return {
      names: { dataSource, Charge },
      send: (tx, sql) => tx.query(sql),
      save: (tx, charge) => tx.save(Charge, charge),
      close: () => dataSource.destroy(),
    };
  },
  async Sequelize(_, url, { hooks, ...settings }) {
    const { Sequelize, DataTypes } = await import('sequelize');
    const sequelize = new Sequelize(url, {
      logging: false,
      ...settings,
      ...(hooks && {
        dialectOptions: typeCastOf(hooks),
        query: { nest: true, plain: true, type: 'SELECT' },
      }),
    });
    const { INTEGER } = DataTypes;
    const columns = { customer: { type: INTEGER, primaryKey: true }, cents: INTEGER };
    const options = { timestamps: false, hooks: { beforeCreate: hook } };
    const Charge = sequelize.define('charges', columns, options);
    return {
      names: { sequelize, Charge },
      send: (transaction, sql) =>
        sequelize.query(sql, transaction === sequelize ? {} : { transaction }),
      nested: (transaction, body) => sequelize.transaction({ transaction }, body),
      save: (transaction, where) => Charge.findOrCreate({ where, transaction }),
      close: () => sequelize.close(),
    };
  },
  async MikroORM(dialect, clientUrl, { hooks, ...options }) {
    const driver = dialect === 'mysql' ? '@mikro-orm/mysql' : '@mikro-orm/postgresql';
    const { MikroORM, EntitySchema, Utils } = await import(driver);
    const Charge = new EntitySchema({
      name: 'Charge',
      tableName: 'charges',
      properties: {
        customer: { type: 'integer', primary: true, autoincrement: false },
        cents: { type: 'integer' },
      },
    });
    const subscribers = [{ beforeCreate: ({ entity }) => hook(entity) }];
    const settings = { clientUrl, entities: [Charge], subscribers, allowGlobalContext: true };
    // Version 6 passes these options to Knex, and later ones to the driver.
    if (hooks)
      settings.driverOptions = Utils.getORMVersion().startsWith('6.')
        ? { postProcessResponse: hooks.onResult, connection: typeCastOf(hooks) }
        : typeCastOf(hooks);
    const orm = await MikroORM.init({ ...settings, ...options });
    return {
      names: { orm, Charge },
      main: orm.em,
      send: (em, sql) => em.execute(sql),
      transaction: (body) => orm.em.fork().transactional(body),
      nested: (em, body) => em.transactional(body),
      save(em, charge) {
        // A flush that waits behind a failing one never settles, so this one has its own queue.
        const fork = em.fork({ keepTransactionContext: true });
        return fork.persist(fork.create(Charge, charge)).flush();
      },
      close: () => orm.close(),
    };
  },
  'postgres.js': async (_, url, { hooks }) =>
    openPostgresJs(await connectPostgresJs('postgres', url, hooks)),
  'postgres.js 3': async (_, url, { hooks }) =>
    openPostgresJs(await connectPostgresJs('postgres-3', url, hooks)),
};

export const librariesOf = (dialect) =>
  Object.keys(LIBRARIES).filter((name) => dialect !== 'mysql' || !name.includes('postgres.js'));

export const insertCharge = ({ customer, cents }) =>
  `INSERT INTO charges VALUES (${customer}, ${cents})`;

export async function openLibrary(name, dialect, url, options = {}) {
  const opened = await LIBRARIES[name](dialect, url, options);
  const { names, send, save } = opened;
  const section = PAGE.slice(PAGE.indexOf(`## ${name.split(' ')[0]}\n`));
  const [, example] = /^```js\n(.*?)^```$/ms.exec(section);
  const parameters = ['fence', 'leadership', 'customer', 'cents', ...Object.keys(names)];
  const run = new AsyncFunction(...parameters, example);
  const main = Object.values(names)[0];
  return {
    main,
    sendEveryWay: send,
    transaction: (body) => main.transaction(body),
    nested: (tx, body) => tx.transaction(body),
    ...opened,
    charge: (fence, grant, customer, cents) =>
      run(fence, grant, customer, cents, ...Object.values(names)),
    /** Inserts a charge, after `wait` has run in a hook if the library has hooks. */
    async save(tx, charge, wait) {
      if (save === undefined) return await wait().then(() => send(tx, insertCharge(charge)));
      hookWaits.set(charge.customer, wait);
      try {
        return await save(tx, charge);
      } finally {
        hookWaits.delete(charge.customer);
      }
    },
  };
}
