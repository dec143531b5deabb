import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';

import { DatabaseServer } from './server.js';

const DEBIAN_POSTGRES = '/usr/lib/postgresql';

/** Searches PATH and the directories where Debian installs database servers. */
export function findDatabaseProgram(name: string): string | undefined {
  const versions = existsSync(DEBIAN_POSTGRES) ? readdirSync(DEBIAN_POSTGRES) : [];
  versions.sort((a, b) => Number(b) - Number(a));
  const directories = [
    ...(process.env['PATH'] ?? '').split(delimiter),
    ...versions.map((version) => join(DEBIAN_POSTGRES, version, 'bin')),
    '/usr/sbin',
  ];
  return directories.map((directory) => resolve(directory, name)).find(existsSync);
}

function program(name: string, debianPackage: string): string {
  const path = findDatabaseProgram(name);
  if (path === undefined) throw new Error(`${name} is not on PATH: install ${debianPackage}`);
  return path;
}

/** A temporary PostgreSQL. The user and the database are `postgres`, with no password. */
export function startPostgres(): Promise<DatabaseServer> {
  return DatabaseServer.start({
    initialize: (directory) => [
      program('initdb', 'postgresql'),
      `--pgdata=${directory}/data`,
      '--username=postgres',
      '--auth=trust',
      '--encoding=UTF8',
      '--no-sync',
    ],
    run: (directory, port) => [
      program('postgres', 'postgresql'),
      `-D${directory}/data`,
      '--listen_addresses=127.0.0.1',
      `--port=${port}`,
      `--unix_socket_directories=${directory}`,
    ],
    url: (port) => `postgres://postgres@127.0.0.1:${port}/postgres`,
    ready: /ready to accept connections/,
    killSignal: 'SIGQUIT',
  });
}

/**
 * A temporary PgBouncer in front of `postgres`, in transaction pooling mode. It serves every
 * database and role, with no password.
 */
export function startPgBouncer(postgres: DatabaseServer): Promise<DatabaseServer> {
  return DatabaseServer.start({
    run(directory, port) {
      const settings = [
        '[databases]',
        `* = host=127.0.0.1 port=${postgres.port} auth_user=postgres`,
        '[pgbouncer]',
        'listen_addr = 127.0.0.1',
        `listen_port = ${port}`,
        'unix_socket_dir =',
        'pool_mode = transaction',
        'auth_type = trust',
        `auth_file = ${directory}/users.txt`,
        'admin_users = postgres',
        'ignore_startup_parameters = extra_float_digits',
      ];
      writeFileSync(join(directory, 'users.txt'), '"postgres" ""\n');
      writeFileSync(join(directory, 'pgbouncer.ini'), `${settings.join('\n')}\n`);
      return [program('pgbouncer', 'pgbouncer'), 'pgbouncer.ini'];
    },
    url: (port) => `postgres://postgres@127.0.0.1:${port}/postgres`,
    ready: /process up/,
    killSignal: 'SIGKILL',
  });
}

/** A temporary MariaDB. The user is `root`, with no password, and the database is `test`. */
export function startMariaDb(): Promise<DatabaseServer> {
  const options = (directory: string): string[] => [
    '--no-defaults',
    `--datadir=${directory}/data`,
    `--tmpdir=${directory}`,
    '--innodb-log-file-size=8M',
    '--skip-name-resolve',
  ];
  return DatabaseServer.start({
    initialize: (directory) => [
      program('mariadb-install-db', 'mariadb-server'),
      ...options(directory),
      '--auth-root-authentication-method=normal',
    ],
    run: (directory, port) => [
      program('mariadbd', 'mariadb-server'),
      ...options(directory),
      '--bind-address=127.0.0.1',
      `--port=${port}`,
      `--socket=${directory}/socket`,
    ],
    url: (port) => `mysql://root@127.0.0.1:${port}/test`,
    ready: /ready for connections/,
    killSignal: 'SIGKILL',
  });
}

/** A temporary Redis that syncs every write to disk. */
export function startRedis(): Promise<DatabaseServer> {
  return DatabaseServer.start({
    run: (_directory, port) => [
      program('redis-server', 'redis-server'),
      ...`--bind 127.0.0.1 --port ${port} --appendonly yes --appendfsync always`.split(' '),
    ],
    url: (port) => `redis://127.0.0.1:${port}`,
    ready: /Ready to accept connections/,
    killSignal: 'SIGKILL',
  });
}
