import { randomUUID } from 'node:crypto';

import { Redis } from 'ioredis';
import pg from 'pg';

import type { Driver } from './driver.js';

const RELEASE = "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0";

const locksOnly = (): Promise<never> => Promise.reject(new Error('this driver has only locks'));

/** `SET NX` with an expiry, and a release that checks the owner. Redis cannot wait for a lock. */
export async function connectRedis([url = '']: readonly string[]): Promise<Driver> {
  const redis = new Redis(url);
  const script = (await redis.script('LOAD', RELEASE)) as string;
  return {
    put: locksOnly,
    get: locksOnly,
    locker: () => async (name) => {
      const owner = randomUUID();
      if ((await redis.set(name, owner, 'PX', 10_000, 'NX')) === null)
        throw new Error(`${name} is held`);
      return async () => {
        if ((await redis.evalsha(script, 1, name, owner)) !== 1)
          throw new Error(`${name} was lost`);
      };
    },
    close: () => Promise.resolve(redis.disconnect()),
  };
}

/** Session-level advisory locks, through prepared statements. */
export async function connectPostgres([url]: readonly string[]): Promise<Driver> {
  const client = new pg.Client(url);
  await client.connect();
  // A connection runs one query at a time.
  let last: Promise<unknown> = Promise.resolve();
  const call = async (name: string, lock: string): Promise<void> => {
    const query = { name, text: `SELECT ${name}(hashtextextended($1, 0))`, values: [lock] };
    last = last.then(() => client.query(query));
    await last;
  };
  return {
    put: locksOnly,
    get: locksOnly,
    locker: () => async (name) => {
      await call('pg_advisory_lock', name);
      return () => call('pg_advisory_unlock', name);
    },
    close: () => client.end(),
  };
}
