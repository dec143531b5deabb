// node prisma-billing.mjs ENDPOINTS DATABASE_URL
// Bills 30 customers in one nested write, with Prisma's defaults. `client.mjs` is Prisma's client.

import { PrismaPg } from '@prisma/adapter-pg';
import pg from 'pg';
import { connect } from 'raftd';
import { createFence } from 'raftd/fencing/postgres';
import { PrismaClient } from './client.mjs';

const [endpoints, connectionString] = process.argv.slice(2);
const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString }) });
const pool = new pg.Pool({ connectionString }).on('error', console.error);
const fence = createFence(pool, { takeoverAfterMs: 60_000 });
const client = await connect(endpoints);
await fence.protect('entries', 'billing', { users: ['worker'] });

await client.election('billing').run({ ttlMs: 30_000 }, async (leadership) => {
  await fence.raise(leadership);
  const billed = new Set((await prisma.entry.findMany()).map(({ writer }) => writer));
  const due = Array.from({ length: 30 }, (_, at) => at + 1).filter((it) => !billed.has(it));
  // The entries of two workers have different ids, so no key prevents a second charge.
  const create = due.map((writer) => ({ id: (process.pid % 1e6) * 100 + writer, writer }));
  const upsert = create.map((entry) => ({ where: { id: entry.id }, create: entry, update: {} }));
  await prisma
    .$transaction(async (tx) => {
      // This timer fires after Prisma's, which started earlier.
      const timer = setTimeout(() => console.log('timed out'), 5_000);
      await fence.check(leadership, tx);
      await tx.account.update({ where: { id: 1 }, data: { entries: { upsert } } });
      clearTimeout(timer);
    })
    .then(
      () => console.log('billed'),
      (error) => console.log(/TOKEN_REQUIRED|$/.exec(error.message)[0] || error.code),
    );
});
await Promise.all([client.close(), pool.end(), prisma.$disconnect()]);
