// Opens each SQL library on a table `charges`, and runs its example from the manual.

import { readFileSync } from 'node:fs';

const PAGE = readFileSync(new URL('../../../docs/fencing-orms.md', import.meta.url), 'utf8');
const AsyncFunction = (async () => {}).constructor;

export const prismaDirectory = (dialect) =>
  new URL(`../../node_modules/.cache/prisma-${dialect}/`, import.meta.url);

export async function openPool(dialect, url) {
  if (dialect === 'mysql') return (await import('mysql2')).createPool(url);
  return new (await import('pg')).Pool({ connectionString: url }).on('error', () => {});
}

const endPool = (pool) => new Promise((resolve) => pool.end(resolve));

async function openDrizzle(driver, core, client, close) {
  const { drizzle } = await import(driver);
  const { pgTable, mysqlTable, integer, int = integer } = await import(core);
  const db = drizzle(client);
  const charges = (pgTable ?? mysqlTable)('charges', { customer: int(), cents: int() });
  return { names: { db, charges }, send: (tx, sql) => tx.execute(sql), close };
}

async function openKysely({ Kysely, MysqlDialect, PostgresDialect, sql }, dialect, url) {
  const Dialect = dialect === 'mysql' ? MysqlDialect : PostgresDialect;
  const db = new Kysely({ dialect: new Dialect({ pool: await openPool(dialect, url) }) });
  const send = (tx, text) => sql.raw(text).execute(tx.withoutPlugins());
  return { names: { db }, send, close: () => db.destroy() };
}

function openPostgresJs(sql) {
  const send = (tx, text) => Promise.any([tx.unsafe(text), tx.savepoint((it) => it.unsafe(text))]);
  return { names: { sql }, send, close: () => sql.end() };
}

/** `names` are the variables of the example, starting with the library's main object. */
const LIBRARIES = {
  async Prisma(dialect, url) {
    const { PrismaClient } = await import(new URL('client.mjs', prismaDirectory(dialect)));
    const adapter =
      dialect === 'mysql'
        ? new (await import('@prisma/adapter-mariadb')).PrismaMariaDb(url)
        : new (await import('@prisma/adapter-pg')).PrismaPg({ connectionString: url });
    // The limits leave room for a busy machine.
    const transactionOptions = { maxWait: 60_000, timeout: 60_000 };
    const prisma = new PrismaClient({ adapter, transactionOptions });
    const send = (tx, sql) => tx.$executeRawUnsafe(sql);
    return { names: { prisma }, send, close: () => prisma.$disconnect() };
  },
  async Drizzle(dialect, url) {
    const pool = await openPool(dialect, url);
    const paths = dialect === 'mysql' ? ['mysql2', 'mysql-core'] : ['node-postgres', 'pg-core'];
    const [driver, core] = paths.map((path) => `drizzle-orm/${path}`);
    return await openDrizzle(driver, core, pool, () => endPool(pool));
  },
  async 'Drizzle on postgres.js 3'(_, url) {
    const sql = (await import('postgres-3')).default(url);
    return await openDrizzle('drizzle-orm/postgres-js', 'drizzle-orm/pg-core', sql, () =>
      sql.end(),
    );
  },
  Kysely: async (...args) => openKysely(await import('kysely'), ...args),
  'Kysely 0.27': async (...args) => openKysely(await import('kysely-0.27'), ...args),
  async Knex(dialect, url) {
    const client = dialect === 'mysql' ? 'mysql2' : 'pg';
    const knex = (await import('knex')).default({ client, connection: url, log: { warn() {} } });
    return { names: { knex }, send: (tx, sql) => tx.raw(sql), close: () => knex.destroy() };
  },
  async TypeORM(type, url) {
    const { DataSource, EntitySchema } = await import('typeorm');
    const columns = { customer: { type: 'int', primary: true }, cents: { type: 'int' } };
    const Charge = new EntitySchema({ name: 'charges', columns });
    const driver = (await import(type === 'mysql' ? 'mysql2' : 'pg')).default;
    const dataSource = await new DataSource({ type, url, driver, entities: [Charge] }).initialize();
    const send = (tx, sql) => tx.query(sql);
    return { names: { dataSource, Charge }, send, close: () => dataSource.destroy() };
  },
  async Sequelize(_, url) {
    const { Sequelize, DataTypes } = await import('sequelize');
    const sequelize = new Sequelize(url, { logging: false });
    const { INTEGER } = DataTypes;
    const columns = { customer: { type: INTEGER, primaryKey: true }, cents: INTEGER };
    const Charge = sequelize.define('charges', columns, { timestamps: false });
    const send = (transaction, sql) => sequelize.query(sql, { transaction });
    return { names: { sequelize, Charge }, send, close: () => sequelize.close() };
  },
  'postgres.js': async (_, url) => openPostgresJs((await import('postgres')).default(url)),
  'postgres.js 3': async (_, url) => openPostgresJs((await import('postgres-3')).default(url)),
};

export const librariesOf = (dialect) =>
  Object.keys(LIBRARIES).filter((name) => dialect !== 'mysql' || !name.includes('postgres.js'));

export async function openLibrary(name, dialect, url) {
  const { names, send, close } = await LIBRARIES[name](dialect, url);
  const section = PAGE.slice(PAGE.indexOf(`## ${name.split(' ')[0]}\n`));
  const [, example] = /^```js\n(.*?)^```$/ms.exec(section);
  const parameters = ['fence', 'leadership', 'customer', 'cents', ...Object.keys(names)];
  const run = new AsyncFunction(...parameters, example);
  return {
    main: Object.values(names)[0],
    charge: (fence, grant, customer, cents) =>
      run(fence, grant, customer, cents, ...Object.values(names)),
    send,
    close,
  };
}
