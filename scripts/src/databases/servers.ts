import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { DatabaseServer } from './server.js';

const DEBIAN_POSTGRES = '/usr/lib/postgresql';

/** The directory in which .ci/run installs, from conda-forge, the servers that Debian lacks. */
const CONDA_SERVERS = join(homedir(), '.cache/raftd/servers/bin');

/** Searches PATH and the directories where Debian and .ci/run install database servers. */
export function findDatabaseProgram(name: string): string | undefined {
  const versions = existsSync(DEBIAN_POSTGRES) ? readdirSync(DEBIAN_POSTGRES) : [];
  versions.sort((a, b) => Number(b) - Number(a));
  const directories = [
    ...(process.env['PATH'] ?? '').split(delimiter),
    ...versions.map((version) => join(DEBIAN_POSTGRES, version, 'bin')),
    '/usr/sbin',
    CONDA_SERVERS,
  ];
  return directories.map((directory) => resolve(directory, name)).find(existsSync);
}

export function program(name: string, packageName: string): string {
  const path = findDatabaseProgram(name);
  if (path === undefined) throw new Error(`${name} is not on PATH: install ${packageName}`);
  return path;
}

/** A temporary PostgreSQL. The user and the database are `postgres`, with no password. */
export function startPostgres(settings: readonly string[] = []): Promise<DatabaseServer> {
  return DatabaseServer.start({
    initialize: (directory) => [
      program('initdb', 'postgresql'),
      `--pgdata=${directory}/data`,
      '--username=postgres',
      '--auth=trust',
      '--encoding=UTF8',
      '--no-sync',
    ],
    template: 'postgres',
    mayBeInMemory: true,
    run: (directory, port) => [
      program('postgres', 'postgresql'),
      `-D${directory}/data`,
      '--listen_addresses=127.0.0.1',
      `--port=${port}`,
      `--unix_socket_directories=${directory}`,
      ...settings,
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
export function startMariaDb(settings: readonly string[] = []): Promise<DatabaseServer> {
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
    template: 'mariadb',
    mayBeInMemory: true,
    run: (directory, port) => [
      program('mariadbd', 'mariadb-server'),
      ...options(directory),
      '--bind-address=127.0.0.1',
      `--port=${port}`,
      `--socket=${directory}/socket`,
      ...settings,
    ],
    url: (port) => `mysql://root@127.0.0.1:${port}/test`,
    ready: /ready for connections/,
    killSignal: 'SIGKILL',
  });
}

/** A temporary MySQL from the program `mysqld`, with the same user and database as MariaDB. */
export function startMySql(
  mysqld: string,
  settings: readonly string[] = [],
): Promise<DatabaseServer> {
  const options = (directory: string): string[] => ['--no-defaults', `--datadir=${directory}/data`];
  return DatabaseServer.start({
    initialize: (directory) => [mysqld, ...options(directory), '--initialize-insecure'],
    run(directory, port) {
      writeFileSync(join(directory, 'init.sql'), 'CREATE DATABASE IF NOT EXISTS test;\n');
      return [
        mysqld,
        ...options(directory),
        ...`--bind-address=127.0.0.1 --port=${port} --mysqlx=off`.split(' '),
        `--socket=${directory}/socket`,
        `--init-file=${directory}/init.sql`,
        ...settings,
      ];
    },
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

/** A temporary MongoDB without authentication: a replica set of one, or a standalone server. */
export function startMongoDb({
  standalone = false,
}: {
  standalone?: boolean;
} = {}): Promise<DatabaseServer> {
  return DatabaseServer.start({
    run: (directory, port) => [
      program('mongod', 'mongodb from conda-forge'),
      `--dbpath=${directory}`,
      ...`--bind_ip=127.0.0.1 --port=${port} --nounixsocket --quiet`.split(' '),
      ...(standalone ? [] : ['--replSet=test']),
      '--wiredTigerCacheSizeGB=0.25',
      '--setParameter=diagnosticDataCollectionEnabled=false',
    ],
    keepsUser: true,
    ...(!standalone && { prepare: becomePrimary }),
    url: (port) => `mongodb://127.0.0.1:${port}/test?directConnection=true`,
    ready: /Waiting for connections/,
    killSignal: 'SIGKILL',
  });
}

/** Creates the replica set on the first start, and waits until its member accepts writes. */
async function becomePrimary(url: string): Promise<void> {
  // Loaded on demand, because most users of this module need no MongoDB.
  const { MongoClient } = await import('mongodb');
  const client = new MongoClient(url);
  try {
    const admin = client.db('admin');
    if ((await client.db('local').collection('system.replset').findOne()) === null) {
      const members = [{ _id: 0, host: new URL(url).host }];
      await admin.command({ replSetInitiate: { _id: 'test', members } });
    }
    const giveUpAt = Date.now() + 60_000;
    while (!(await admin.command({ hello: 1 }))['isWritablePrimary']) {
      if (Date.now() > giveUpAt) throw new Error('MongoDB did not elect a primary');
      await sleep(50);
    }
  } finally {
    await client.close();
  }
}

/** The settings of an AWS SDK client for `startS3`. With these, it contacts no other address. */
export function s3Settings(endpoint: string): {
  endpoint: string;
  region: string;
  credentials: { accessKeyId: string; secretAccessKey: string };
  forcePathStyle: true;
  defaultsMode: 'standard';
} {
  const credentials = { accessKeyId: S3_USER, secretAccessKey: S3_PASSWORD };
  return {
    endpoint,
    region: 'us-east-1',
    credentials,
    forcePathStyle: true,
    defaultsMode: 'standard',
  };
}

const S3_USER = 'raftd';
const S3_PASSWORD = 'raftd-test';

/** A temporary S3 server (MinIO) with no buckets. */
export function startS3(): Promise<DatabaseServer> {
  return DatabaseServer.start({
    run: (directory, port) => [
      program('minio', 'minio-server from conda-forge'),
      ...`server --address=127.0.0.1:${port} --certs-dir=certs`.split(' '),
      `${directory}/data`,
    ],
    environment: {
      MINIO_ROOT_USER: S3_USER,
      MINIO_ROOT_PASSWORD: S3_PASSWORD,
      MINIO_KMS_SECRET_KEY: `test:${Buffer.alloc(32).toString('base64')}`,
      MINIO_UPDATE: 'off',
      MINIO_BROWSER: 'off',
      MINIO_CALLHOME_ENABLE: 'off',
    },
    keepsUser: true,
    url: (port) => `http://127.0.0.1:${port}`,
    ready: /API: http/,
    killSignal: 'SIGKILL',
  });
}
