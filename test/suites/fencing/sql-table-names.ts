// Tables that are named in another spelling than the database has, as for Prisma's models.

import { expect, test } from 'vitest';
import { A } from './guard.js';
import { runAll, type SqlAdapter } from './sql-adapter.js';

export function testTableNames(sql: SqlAdapter) {
  const isMySql = sql.dialect === 'mysql';

  test.each(
    isMySql
      ? [
          ['user', 'User'],
          ['"User"', 'User'],
        ]
      : [
          ['User', '"User"'],
          ['user', '"User"'],
          ['public.User', '"User"'],
          ['a.Invoice', 'a."Invoice"'],
          ['Invoice', 'a."Invoice"'],
        ],
  )('the error for %s gives the spelling %s', async (given, spelling) => {
    await runAll(
      sql,
      isMySql
        ? 'CREATE TABLE User (id int)'
        : 'CREATE TABLE "User" (); CREATE SCHEMA a; CREATE TABLE a."Invoice" ()',
    );
    const [fence, advice] = [sql.fence(), `Did you mean '${spelling}'?`];
    await expect(fence.protect(['log', given], A.lock)).rejects.toThrow(advice);
    await expect(fence.unprotect(given)).rejects.toThrow(advice);
    await fence.protect(spelling, A.lock);
    await expect(fence.protect('missing', A.lock)).rejects.not.toThrow('Did you mean');
  });
}
