import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { type DatabaseServer, startPostgres, startRedis } from '@raftd/scripts';
import { Redis } from 'ioredis';

import type { System } from './system.js';

export const REDIS = 'Redis (unreplicated)';

/** One Redis server with `appendfsync always`. */
export async function startRedisSystem(): Promise<System> {
  const server = await startRedis();
  const redis = new Redis(server.url);
  const pid = Number(/process_id:(\d+)/.exec(await redis.info('server'))?.[1]);
  redis.disconnect();
  return systemOf(REDIS, 'redis', server, () => [pid]);
}

/** One PostgreSQL server, which has a process for each connection. */
export async function startPostgresSystem(): Promise<System> {
  const server = await startPostgres();
  const pid = parseInt(readFileSync(join(server.directory, 'data/postmaster.pid'), 'utf8'), 10);
  return systemOf('PostgreSQL (unreplicated)', 'postgres', server, () => {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
    return [pid, ...children.map(Number)];
  });
}

function systemOf(
  name: string,
  protocol: 'redis' | 'postgres',
  server: DatabaseServer,
  pids: System['pids'],
): System {
  return {
    name,
    clients: ['Node.js'],
    target: () => Promise.resolve({ protocol, addresses: [server.url] }),
    pids,
    [Symbol.asyncDispose]: () => server.stop(),
  };
}
