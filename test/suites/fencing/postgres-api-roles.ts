// Roles that get access to the fence table through default privileges.

import { SCHEMA_SQL } from '@raftd/fencing/postgres';
import { beforeEach, describe, expect, test } from 'vitest';
import { BUILD_MS, buildRelease, LAST_RELEASE } from '../../src/releases.js';
import { A, B } from './guard.js';
import { insert, runAll, type SqlAdapter } from './sql-adapter.js';
import { outcome } from './store-contract.js';

const GRANTEES = 'anon, signed_in, direct, writers, assumed, future';
const ROLES = `${GRANTEES}, gateway, authenticator, joined, switching, deployer, late`;
const ATTEMPTS = [
  "SELECT raftd_fence_check('billing', 99999, 'visitor')",
  'UPDATE raftd_fence SET token = 99999',
  'DELETE FROM raftd_fence',
  'TRUNCATE raftd_fence',
  'SELECT raftd_fence_override()',
  "SELECT raftd_fence_protect('log', 'visitor')",
];

export function testApiRoles(sql: SqlAdapter) {
  const run = (...statements: string[]) => runAll(sql, ...statements);
  const connectAs = async (login: string, role = 'NONE') => {
    const db = await sql.connect(login);
    await db.query(`SET ROLE ${role}`);
    return db;
  };

  beforeEach(async () => {
    const admin = await sql.connect();
    await admin.query(`CREATE ROLE anon; CREATE ROLE signed_in; CREATE ROLE writers;
      CREATE ROLE assumed; CREATE ROLE future; CREATE ROLE direct LOGIN; CREATE ROLE late LOGIN;
      CREATE ROLE gateway LOGIN NOINHERIT IN ROLE signed_in, writers;
      CREATE ROLE authenticator LOGIN NOINHERIT IN ROLE anon;
      CREATE ROLE joined LOGIN IN ROLE writers;
      CREATE ROLE switching LOGIN NOINHERIT IN ROLE assumed;
      CREATE ROLE deployer LOGIN NOINHERIT IN ROLE assumed, postgres;
      GRANT USAGE ON SCHEMA public TO ${GRANTEES}; GRANT ALL ON log, log_id_seq TO ${GRANTEES};
      ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT ALL ON TABLES TO ${GRANTEES}`);
    return async () => {
      await admin.query(`DROP OWNED BY ${ROLES}; DROP ROLE ${ROLES}`);
    };
  });

  describe.each(['guard', 'script', 'upgrade'])('after the %s', { timeout: BUILD_MS }, (kind) => {
    beforeEach(async (context) => {
      if (kind === 'upgrade') {
        const built = await buildRelease(context, LAST_RELEASE);
        await run((await built.load('@raftd/fencing/postgres')).SCHEMA_SQL);
      }
      await (kind === 'script' ? run(SCHEMA_SQL) : sql.fence().install());
      await sql.fence().protect('log', A.lock);
    }, BUILD_MS);

    test('an API role cannot change the fence', async () => {
      for (const db of [
        await connectAs('authenticator', 'anon'),
        await connectAs('gateway', 'signed_in'),
      ]) {
        for (const text of ATTEMPTS) expect(await outcome(db.query(text)), text).toBe('42501');
      }
    });

    test('workers keep what they get by default privileges or as members', async () => {
      await run('GRANT future TO late');
      for (const [login, role] of [['direct'], ['joined'], ['late'], ['switching', 'assumed']]) {
        const fence = sql.fence({}, await connectAs(login, role));
        await fence.protect('log', `lock of ${login}`);
        expect(await outcome(fence.write(B, insert(login))), login).toBe('ok');
      }
    });

    test('a grant to an API role stays', async () => {
      const fence = sql.fence({}, await connectAs('gateway', 'signed_in'));
      await expect(fence.raise(B)).rejects.toThrow('grant SELECT, INSERT and UPDATE');
      await run('GRANT SELECT, INSERT, UPDATE ON raftd_fence TO signed_in', SCHEMA_SQL);
      await fence.protect('log', B.lock);
      await fence.write(B, insert('granted'));
    });
  });

  test('an upgrade keeps a grant that is not from default privileges', {
    timeout: BUILD_MS,
  }, async (context) => {
    const built = await buildRelease(context, LAST_RELEASE);
    await run(
      (await built.load('@raftd/fencing/postgres')).SCHEMA_SQL,
      'REVOKE ALL ON raftd_fence FROM anon; GRANT SELECT, INSERT, UPDATE ON raftd_fence TO anon',
      SCHEMA_SQL,
    );
    const fence = sql.fence({}, await connectAs('authenticator', 'anon'));
    expect(await outcome(fence.raise(B))).toBe('ok');
  });
}
