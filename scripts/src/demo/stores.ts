import { createFence as createLevelFence, type GrantSource } from '@raftd/fencing/level';
import { createFence as createPostgresFence } from '@raftd/fencing/postgres';
import { Level } from 'level';
import pg from 'pg';

import type { Charge } from './ledger-api.js';

/** The ledger's database, with its fencing guard. */
export interface Store {
  /** Raises the fence to the grant's token without writing a charge. */
  raise(grant: GrantSource): Promise<void>;
  /** Without a grant, the write bypasses the guard. */
  insert(charge: Charge, grant: GrantSource | undefined): Promise<unknown>;
  charges(): Promise<Charge[]>;
}

export function openLevel(directory: string): Store {
  const db = new Level<string, Charge>(directory, { valueEncoding: 'json' });
  const fence = createLevelFence(db);
  let count = 0;
  return {
    raise: (grant) => fence.raise(grant),
    insert(value, grant) {
      count += 1;
      const batch = [{ type: 'put' as const, key: String(count), value }];
      return grant === undefined ? db.batch(batch, { sync: true }) : fence.write(grant, batch);
    },
    charges: () => db.values({ gte: '0', lt: ':' }).all(),
  };
}

export async function openPostgres(connectionString: string): Promise<Store> {
  const pool = new pg.Pool({ connectionString });
  const fence = createPostgresFence(pool);
  await pool.query(`DROP TABLE IF EXISTS charges;
    CREATE TABLE charges (customer text, cents integer, worker text, token bigint, holder text)`);
  return {
    raise: (grant) => fence.raise(grant),
    insert({ customer, cents, worker, token, holder }, grant) {
      const text = 'INSERT INTO charges VALUES ($1, $2, $3, $4, $5)';
      const query = { text, values: [customer, cents, worker, token, holder] };
      return grant === undefined ? pool.query(query) : fence.write(grant, (db) => db.query(query));
    },
    charges: async () => (await pool.query<Charge>('SELECT * FROM charges')).rows,
  };
}
