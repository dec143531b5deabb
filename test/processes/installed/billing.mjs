// node billing.mjs ENDPOINTS DATABASE_URL [CUSTOMER]
// Charges ten customers with Drizzle, and freezes in the transaction of CUSTOMER.

import { eq } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';
import { integer, pgTable } from 'drizzle-orm/pg-core';
import pg from 'pg';
import { connect } from 'raftd';
import { createFence } from 'raftd/fencing/postgres';

const [endpoints, connectionString, freezeAt] = process.argv.slice(2);
const pool = new pg.Pool({ connectionString }).on('error', console.error);
const db = drizzle(pool);
const charges = pgTable('charges', { customer: integer() });
const fence = createFence(pool);
const client = await connect(endpoints);
const stopped = new Promise((resolve) => process.stdin.once('data', resolve));
let mustFreeze = true;

await fence.protect('charges', 'billing');
await client.election('billing').run({ ttlMs: 3_000 }, async (leadership) => {
  for (let customer = 1; customer <= 10; customer += 1) {
    await db.transaction(async (tx) => {
      await fence.check(leadership, tx);
      const found = await tx.select().from(charges).where(eq(charges.customer, customer));
      if (mustFreeze && String(customer) === freezeAt) {
        mustFreeze = false;
        process.kill(process.pid, 'SIGSTOP');
      }
      if (found.length === 0) await tx.insert(charges).values({ customer });
    });
  }
  console.log('billed');
  await stopped;
});
await client.close();
await pool.end();
process.stdin.destroy();
