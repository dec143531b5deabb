// What the tests of the raise before a body share.

import { randomUUID } from 'node:crypto';
import { createPool } from 'mysql2/promise';
import pg from 'pg';
import { onTestFinished } from 'vitest';
import type { SqlAdapter } from './sql-adapter.js';

/** Each calls `body` under the lock `NAME/0`, and passes its errors to `onError`. */
export const KINDS = {
  election: (client, name, body, options) => client.election(`${name}/0`).run(options, body),
  tick: (client, name, body, options) =>
    client.schedule(`${name}/0`, { cron: '@every 1s', retries: 5, ...options }, body),
  shard: (client, name, body, options) =>
    client.shards(name, { count: 1, ...options }, (_, leadership) => body(leadership)),
  lock: (client, name, body, { onError }) => client.lock(`${name}/0`).run(body).catch(onError),
  locks: (client, name, body, { onError }) =>
    client
      .locks([`${name}/0`, `a/${name}`])
      .run(body)
      .catch(onError),
  campaign: (client, name, body, { onError }) =>
    client.election(`${name}/0`).campaign().then(body, onError),
  acquire: (client, name, body, { onError }) =>
    client.lock(`${name}/0`).acquire().then(body, onError),
  'acquire of several': (client, name, body, { onError }) =>
    client
      .locks([`${name}/0`, `a/${name}`])
      .acquire()
      .then(body, onError),
};

/** Resolves with the first result of the body, or with the first error. */
export function firstResult(client, name, kind, body) {
  const stop = new AbortController();
  return new Promise((resolve) => {
    const options = { signal: stop.signal, onError: resolve };
    KINDS[kind](client, name, async (it) => resolve(await body(it)), options).catch(resolve);
  }).finally(() => stop.abort());
}

/** A pool that the test may close itself. */
export function poolAt(sql: SqlAdapter, url = sql.url(), options = {}) {
  const pool =
    sql.dialect === 'mysql'
      ? createPool({ uri: url, ...options })
      : new pg.Pool({ connectionString: url, ...options }).on('error', () => undefined);
  onTestFinished(() => pool.end().catch(() => undefined));
  return pool;
}

export function poolOfTenant(sql: SqlAdapter, schema: string) {
  return sql.dialect === 'mysql'
    ? poolAt(sql, sql.url().replace(/test$/, schema))
    : poolAt(sql, sql.url(), { options: `-c search_path=${schema}` });
}

/** Other tests of this process have protected the empty prefix, and so every name. */
export function forgetProtectedNames() {
  const { names } = globalThis[Symbol.for('raftd.raisers')];
  for (const place of names.placesOf([''])) names.set(place, []);
}

/** Collects the connections that return to a pool from now on. `acquire` would count as a hook. */
export function connectionsOf(pool) {
  const connections = new Set();
  pool.on('release', (...args) => connections.add(args.at(-1)));
  return connections;
}

/** A guard with a table `log` and a fence table of its own, and the statement that drops both. */
export async function tenantOf(sql: SqlAdapter) {
  const schema = `t${randomUUID().slice(0, 8)}`;
  const isMysql = sql.dialect === 'mysql';
  const drop = `DROP SCHEMA IF EXISTS ${schema} ${isMysql ? '' : 'CASCADE'}`;
  const db = await sql.connect();
  await db.query(`CREATE SCHEMA ${schema}`);
  await db.query(`CREATE TABLE ${schema}.log (id serial, value text)`);
  onTestFinished(() => db.query(drop));
  const fence = isMysql ? sql.fence({}, poolOfTenant(sql, schema)) : sql.fence({ schema });
  return { fence, schema, table: isMysql ? 'log' : `${schema}.log`, drop };
}
