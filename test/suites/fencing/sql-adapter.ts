import type { GrantSource, SqlFenceOptions, WriteOptions } from '@raftd/fencing/postgres';
import { expect } from 'vitest';
import type { Guard } from './guard.js';
import { type Adapter, outcome } from './store-contract.js';

export interface Connection {
  query(sql: string): Promise<unknown>;
}

export interface SqlFence extends Omit<Guard, 'write'> {
  write(
    grant: GrantSource,
    work: (connection: Connection) => unknown,
    options?: WriteOptions,
  ): Promise<unknown>;
  check(grant: GrantSource, connection: Connection): Promise<void>;
  precheck(grant: GrantSource): Promise<void>;
  install(): Promise<void>;
}

export interface SqlAdapter extends Omit<Adapter, 'guard' | 'log'> {
  readonly dialect: 'postgres' | 'mysql';
  url(): string;
  /** Creates a fence on the pool, or on `connection` if it is given. */
  fence(options?: SqlFenceOptions, connection?: Connection): SqlFence;
  connect(): Promise<Connection>;
  /** Connects as a user that can write, but cannot end the connections of `connect`. */
  connectUnprivileged(): Promise<Connection>;
  /** Runs a query and returns its `value` column. */
  values(sql: string, connection?: Connection): Promise<string[]>;
  drizzle(connection: Connection): {
    transaction(work: (transaction: never) => Promise<unknown>): Promise<unknown>;
  };
  setDefaultIsolation(level: string): string;
  readonly killSelf: string;
  /** Returns one row per transaction that waits for a lock. */
  readonly lockWaits: string;
}

export const LOG = 'SELECT value FROM log ORDER BY id';
export const insert = (value: unknown) => (connection: Connection) =>
  connection.query(`INSERT INTO log (value) VALUES ('${value}')`);

/** Starts a write that stops after its check until it is resumed. */
export function pausedWrite(fence: SqlFence, grant: GrantSource, value: string) {
  return new Promise<() => Promise<string>>((paused) => {
    const done: Promise<string> = outcome(
      fence.write(grant, async (connection) => {
        await new Promise<void>((resume) => paused(() => (resume(), done)));
        await insert(value)(connection);
      }),
    );
  });
}

/** InnoDB refreshes its list of transactions only when it was not read for 100 ms. */
export function waiting(sql: SqlAdapter, count: number) {
  const options = { interval: 200, timeout: 30_000 };
  return expect.poll(() => sql.values(sql.lockWaits), options).toHaveLength(count);
}
