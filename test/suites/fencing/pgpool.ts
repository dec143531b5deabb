// PostgreSQL behind Pgpool-II, with a standby that applies changes only when a test asks for them.

import { startPgpool, startPostgres, startStandby } from '@raftd/scripts';
import pg from 'pg';
import { expect } from 'vitest';
import { startFaultyProxy } from './faulty-proxy.js';

async function ask(url: string, sql: string) {
  const db = new pg.Client(url);
  await db.connect();
  return (await db.query(sql).finally(() => db.end())).rows[0]?.value;
}

/** The tests of the PostgreSQL suite that cannot pass behind Pgpool, by a part of their names. */
const SKIPPED = {
  "it uses the guard's schema": "Pgpool's own queries fail for a schema name with a quote",
  'a naive guard': 'its read goes to the standby',
  'a TypeORM subscriber can use the manager': 'its read after the commit goes to the standby',
  'names a session that does not end': 'it needs the process id of its session on the primary',
  "the guard's idle connection": 'it needs the process id of its session on the primary',
  'may open no further connection': "Pgpool replaces the server's message",
  'a full lock table': "Pgpool's own queries can meet the full table first",
  'the schema option gives writers': "Pgpool's own queries fail for a schema name with a quote",
  'postgres.js 3 > check works in a transaction of the kind: isolation':
    'behind Pgpool, it needs raise() first',
};

export function reasonToSkip(test: string) {
  return Object.entries(SKIPPED).find(([part]) => test.includes(part))?.[1];
}

/** With `hasLink`, Pgpool reaches the primary through a proxy that runs in this process. */
export async function startBehindPgpool({ connections = 8, hasLink = false, settings = {} }) {
  const primary = await startPostgres();
  const standby = await startStandby(primary);
  const link = hasLink ? await startFaultyProxy(primary.url) : undefined;
  const pgpool = await startPgpool(
    Number(new URL((link ?? primary).url).port),
    standby.port,
    connections,
    settings,
  );
  const reaches = (sql: string) => expect.poll(() => ask(standby.url, sql)).toBe(true);
  return {
    primary,
    link,
    url: pgpool.url,
    port: pgpool.port,
    directory: pgpool.directory,
    /** Lets the standby apply what is committed, and then pauses it. */
    async catchUp() {
      const lsn = await ask(primary.url, 'SELECT pg_current_wal_flush_lsn() AS value');
      await ask(standby.url, 'SELECT pg_wal_replay_resume()');
      await reaches(`SELECT pg_last_wal_replay_lsn() >= '${lsn}' AS value`);
      await ask(standby.url, 'SELECT pg_wal_replay_pause()');
      await reaches("SELECT pg_get_wal_replay_pause_state() = 'paused' AS value");
    },
    restart: () => primary.restart(),
    async stop() {
      link?.close();
      for (const server of [pgpool, standby, primary]) await server.stop();
    },
  };
}
