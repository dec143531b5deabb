import { expect, test } from 'vitest';
import * as mongodb from '../src/mongodb.js';
import * as mysql from '../src/mysql.js';
import * as postgres from '../src/postgres.js';
import * as redis from '../src/redis.js';
import * as s3 from '../src/s3.js';
import * as sqlite from '../src/sqlite.js';

test.each([
  ['pg', postgres],
  ['mysql2', mysql],
  ['ioredis', redis],
  ['mongodb', mongodb],
  ['@aws-sdk/client-s3', s3],
  ['better-sqlite3', sqlite],
])('the guard for %s refuses other drivers and unknown options', (driver, { createFence }) => {
  for (const db of ['db://user:secret@host', { sendCommand() {} }, undefined]) {
    expect(() => createFence(db)).toThrow(new RegExp(`^createFence needs .* ${driver} package$`));
  }
  expect(() => createFence({}, { election: 'billing' })).toThrow('unknown option election');
});
