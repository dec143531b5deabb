// What applications add to the manual's examples: other ways to begin a transaction, hooks that
// send statements, comments and automatic retries.

import { createRequire } from 'node:module';
import { Kysely } from 'kysely';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { A, B } from './guard.js';
import { insertCharge } from './libraries.mjs';
import { CHARGES, describeLibraries, open, prepareCharges } from './library-setup.js';
import { pausedWrite, recordWarnings, type SqlAdapter } from './sql-adapter.js';
import { outcome } from './store-contract.js';

const COMMENT = `/* traceparent='${'0'.repeat(775)}' */`;

/** Runs `body` in a transaction that the caller ends itself. */
async function manually(tx, body, end = (how: string) => tx[how]()) {
  try {
    await body(tx);
  } catch (error) {
    await end('rollback');
    throw error;
  }
  await end('commit');
}

async function controlled(db, body) {
  const tx = await db.startTransaction().execute();
  await manually(tx, body, (how) => tx[how]().execute());
}

async function withRunner(dataSource, body) {
  const runner = dataSource.createQueryRunner();
  await runner.startTransaction();
  const end = (how) => runner[`${how}Transaction`]().finally(() => runner.release());
  await manually(runner, body, end);
}

/** The ways in each library's documentation. Each gets the library's main object. */
const BEGINNINGS = {
  Prisma: {
    isolation: (db, body) =>
      db.$transaction(body, { isolationLevel: 'Serializable', timeout: 60_000 }),
    extended: (db, body) => db.$extends({}).$transaction(body),
    nested: (db, body) => db.$transaction((tx) => tx.$transaction(body)),
  },
  Drizzle: {
    isolation: (db, body) => db.transaction(body, { isolationLevel: 'serializable' }),
    nested: (db, body) => db.transaction((tx) => tx.transaction(body)),
  },
  Kysely: {
    isolation: (db, body) => db.transaction().setIsolationLevel('serializable').execute(body),
    connection: (db, body) => db.connection().execute((it) => it.transaction().execute(body)),
    schema: (db, body) => db.transaction().execute((tx) => body(tx.withSchema('other'))),
    controlled,
    'controlled savepoint': (db, body) =>
      controlled(db, async (tx) => body(await tx.savepoint('first').execute())),
  },
  Knex: {
    isolation: (db, body) => db.transaction(body, { isolationLevel: 'serializable' }),
    manual: async (db, body) => manually(await db.transaction(), body),
    provider: async (db, body) => manually(await db.transactionProvider()(), body),
    callback: (db, body) => db.transaction((tx) => void body(tx).then(tx.commit, tx.rollback)),
    nested: (db, body) => db.transaction((tx) => tx.transaction(body)),
  },
  TypeORM: {
    isolation: (db, body) => db.manager.transaction('SERIALIZABLE', body),
    runner: withRunner,
    'manager of a runner': (db, body) => withRunner(db, (runner) => body(runner.manager)),
    nested: (db, body) => db.transaction((tx) => tx.transaction(body)),
  },
  Sequelize: {
    isolation: (db, body) => db.transaction({ isolationLevel: 'SERIALIZABLE' }, body),
    manual: async (db, body) => manually(await db.transaction(), body),
    nested: (db, body) => db.transaction((transaction) => db.transaction({ transaction }, body)),
  },
  MikroORM: {
    isolation: (em, body) => em.fork().transactional(body, { isolationLevel: 'serializable' }),
    context: (em, body) => em.transactional(() => body(em)),
    manual: (em, body, fork = em.fork()) => fork.begin().then(() => manually(fork, body)),
    nested: (em, body) => em.fork().transactional((tx) => tx.transactional(body)),
  },
  'postgres.js': {
    isolation: (db, body) => db.begin('isolation level serializable', body),
    nested: (db, body) => db.begin((tx) => tx.savepoint(body)),
  },
};

/** Each makes a library's own hook send `text` in the transaction of every statement. */
const HOOKS = {
  TypeORM(dataSource, text: string) {
    const send = ({ query, queryRunner, success = true }) =>
      success && ![text, 'ROLLBACK'].includes(query) && queryRunner.query(text);
    dataSource.subscribers.push({ beforeQuery: send, afterQuery: send });
  },
  Sequelize(sequelize, text: string) {
    sequelize.addHook('beforeQuery', async ({ transaction, isHook, completesTransaction }) => {
      if (isHook || completesTransaction) return;
      await sequelize.query(text, { transaction, isHook: true });
    });
  },
};

/** Puts comments around each statement of `pg` and `mysql2`, as a tracer does. */
function addComments(dialect: string, name: string) {
  let require = createRequire(import.meta.url);
  const isMySql = dialect === 'mysql';
  if (name === 'MikroORM')
    require = createRequire(require.resolve(`@mikro-orm/${isMySql ? 'mysql' : 'postgresql'}`));
  let { prototype } = isMySql ? require('mysql2').Connection : require('pg').Client;
  while (!Object.hasOwn(prototype, 'query')) prototype = Object.getPrototypeOf(prototype);
  const { query } = prototype;
  const field = isMySql ? 'sql' : 'text';
  const comment = (text: string) => `${COMMENT} ${text.replace(/;$/, '')} ${COMMENT}`;
  const spy = vi.spyOn(prototype, 'query').mockImplementation(function (first, ...rest) {
    if (typeof first === 'string') return query.call(this, comment(first), ...rest);
    return query.call(this, Object.assign(first, { [field]: comment(first[field]) }), ...rest);
  });
  onTestFinished(() => spy.mockRestore());
}

export function testAdditions(sql: SqlAdapter) {
  const isMySql = sql.dialect === 'mysql';
  const setting = isMySql ? "SET @tenant = 'a'" : "SET LOCAL app.tenant = 'a'";
  const charges = () => sql.values(CHARGES);
  const charge = (customer: number) => insertCharge({ customer, cents: 100 });

  /** The current holder commits before and after a stale one is refused. */
  async function expectFencing(begin, send, fence = sql.fence()) {
    const checks: string[] = [];
    const run = (grant, customer: number) =>
      begin(async (tx) => {
        const check = fence.check(grant, tx);
        checks.push(await outcome(check));
        await check;
        await send(tx, charge(customer));
      });
    await run(B, 1);
    expect(await outcome(run(A, 2))).not.toBe('ok');
    await run(B, 3);
    expect(checks).toEqual(['ok', 'FENCED', 'ok']);
    expect(await charges()).toEqual(['1 100', '3 100']);
  }

  describeLibraries(sql, (name) => {
    // Controlled transactions came with Kysely 0.28, and the soak installs 0.27 as `kysely` too.
    const hasControlled = name !== 'Kysely 0.27' && 'startTransaction' in Kysely.prototype;
    const ways = Object.entries(BEGINNINGS[name.split(' ')[0]]).filter(
      ([way]) => hasControlled || !way.startsWith('controlled'),
    );
    // Kysely has a pool of its own here, of which the PostgreSQL guard warns.
    if (name.startsWith('Kysely')) beforeEach(() => void recordWarnings());

    test.each(ways)('check works in a transaction of the kind: %s', async (way, begin) => {
      const { main, send } = await open(sql, name);
      // The manual states this limit: TypeORM leaves the refused transaction open in its pool.
      const staysOpen = isMySql && name === 'TypeORM' && way === 'nested';
      const run = (body) => begin(main, body).finally(() => staysOpen && main.query('ROLLBACK'));
      await expectFencing(run, send);
    });

    test('each attempt of a repeated transaction is checked', async () => {
      const { transaction, send } = await open(sql, name);
      const fence = sql.fence();
      const failing = async (tx) => {
        await fence.check(B, tx);
        await send(tx, charge(9));
        await send(tx, 'SELECT * FROM missing');
      };
      await expectFencing(
        (body) => transaction(failing).catch(() => transaction(body)),
        send,
        fence,
      );
    });

    // postgres.js has no hook that changes a statement.
    if (name.includes('postgres.js')) return;
    test('a successor whose statements have comments ends a stuck transaction', async () => {
      addComments(sql.dialect, name);
      const comments = [() => ({ traceparent: '0'.repeat(200) })];
      const { transaction, send } = await open(sql, name, name === 'Prisma' ? { comments } : {});
      await sql.fence().raise(A);
      const resume = await pausedWrite(sql.fence({ idleTimeoutMs: 0 }), A, 'stuck');
      await expectFencing(transaction, send, sql.fence({ takeoverAfterMs: 300 })).finally(resume);
      expect(await resume()).not.toBe('ok');
    });
  });

  test.each(Object.keys(HOOKS))('a hook of %s can send statements', async (name) => {
    const { main, transaction, send } = await open(sql, name);
    HOOKS[name](main, setting);
    await expectFencing(transaction, send);
  });

  test('an extension of Prisma can send statements', async () => {
    const { main, send } = await open(sql, 'Prisma');
    let current;
    const $queryRawUnsafe = ({ args, query }) => send(current, setting).then(() => query(args));
    const db = main.$extends({ query: { $queryRawUnsafe } });
    await expectFencing((body) => db.$transaction((tx) => body((current = tx))), send);
  });

  test('a listener of Knex can send statements', async () => {
    const { transaction, send } = await open(sql, 'Knex');
    const listen = (tx) =>
      tx.on('query', (it) => it.sql.includes('raftd') && outcome(tx.raw(setting)));
    await expectFencing((body) => transaction((tx) => body(listen(tx))), send);
  });

  test.each(['the driver', 'Drizzle'])(
    'a wrapper of query can send statements: %s',
    async (name) => {
      await prepareCharges(sql);
      const db = await sql.connect();
      const query = db.query.bind(db);
      db.query = async (...args) => {
        if (JSON.stringify(args[0]).includes('raftd')) await db.query(setting);
        return await query(...args);
      };
      const begin = (body) =>
        name === 'Drizzle'
          ? sql.drizzle(db).transaction(body)
          : db.query('BEGIN').then(() => manually(db, body, (how) => db.query(how)));
      await expectFencing(begin, (_, text) => db.query(text));
    },
  );

  test('beside a hook, other statements still wait for a check that is not awaited', async () => {
    const library = await open(sql, 'TypeORM');
    HOOKS.TypeORM(library.main, setting);
    const fence = sql.fence();
    await fence.raise(B);
    let check!: Promise<string>;
    const hasty = { check: (...args) => void (check = outcome(fence.check(...args))) };
    await outcome(library.charge(hasty, A, 1, 100));
    expect([await check, await charges()]).toEqual(['FENCED', []]);
  });

  test("Sequelize's retry option does not repeat the statements of check", async () => {
    const retry = { max: 3, match: [/./], backoffBase: 0 };
    const { transaction, send } = await open(sql, 'Sequelize', { retry });
    await expectFencing(transaction, send);
  });

  test('an extension of Prisma that repeats failed statements admits no stale token', async () => {
    const { main, send } = await open(sql, 'Prisma');
    const $allOperations = ({ args, query }) => query(args).catch(() => query(args));
    const db = main.$extends({ query: { $allOperations } });
    const fence = sql.fence();
    const run = (grant, customer: number) =>
      db.$transaction((tx) =>
        outcome(fence.check(grant, tx)).then(() => send(tx, charge(customer))),
      );
    await run(B, 1);
    await outcome(run(A, 2));
    expect(await charges()).toEqual(['1 100']);
  });

  if (isMySql) {
    test.each(['beginTransaction', 'autocommit'])('check works after %s', async (way) => {
      await prepareCharges(sql);
      const db = await sql.connect();
      const begin = () => (way === 'autocommit' ? db.query('SET autocommit = 0') : db[way]());
      await expectFencing(
        (body) => begin().then(() => manually(db, body)),
        (tx, text) => tx.query(text),
      );
    });
    return;
  }

  test.each(['postgres.js', 'postgres.js 3'])(
    'a reserved connection of %s is refused, even with a protected table',
    async (name) => {
      const { main } = await open(sql, name);
      const db = await main.reserve();
      onTestFinished(() => db.release());
      const begin = (body) => db`BEGIN`.then(() => manually(db, body, (how) => db.unsafe(how)));
      await sql.fence().protect('charges', B.lock);
      await expect(begin(() => sql.fence().check(B, db))).rejects.toThrow('an open transaction');
    },
  );
}
