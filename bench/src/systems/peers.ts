import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

import { findDatabaseProgram } from '@raftd/scripts';

import { startPostgresSystem, startRedisSystem } from './databases.js';
import { startEtcd } from './etcd.js';
import { startFloor } from './floor.js';
import type { StartCluster, System } from './system.js';
import { CLASS_PATH, startZooKeeper, ZOOKEEPER_JAR } from './zookeeper.js';

/** Another product with which the benchmark compares raftd. */
export interface Peer {
  /** Starts a cluster with elections, on which every part of the benchmark can run. */
  readonly start?: StartCluster;
  /** Starts a system without elections, which runs only some workloads. */
  readonly startWithoutElections?: () => Promise<System>;
  /** Starts one server that syncs each lock to its disk. */
  readonly startSingle?: () => Promise<System>;
  readonly version?: () => string;
}

export const INSTALL_PEERS: string =
  'apt-get install etcd-server zookeeper golang-go golang-etcd-server-dev ' +
  'golang-github-samuel-go-zookeeper-dev redis-server postgresql';

function versionOf(command: string, ...args: string[]): string {
  return /\d+(\.\d+)+/.exec(execFileSync(command, args, { encoding: 'utf8' }))?.[0] ?? 'unknown';
}

export const PEERS: Readonly<Record<string, Peer>> = {
  etcd: {
    start: startEtcd,
    startSingle: () => startEtcd({ isSingle: true }),
    version: () => `etcd ${versionOf('etcd', '--version')}`,
  },
  zookeeper: {
    start: startZooKeeper,
    version: () => {
      const own = versionOf('java', '-cp', CLASS_PATH, 'org.apache.zookeeper.Version');
      return `ZooKeeper ${own} on Java ${versionOf('java', '--version')}`;
    },
  },
  floor: { startWithoutElections: startFloor, startSingle: () => startFloor({ isSingle: true }) },
  redis: {
    startWithoutElections: startRedisSystem,
    startSingle: startRedisSystem,
    version: () => `Redis ${databaseVersion('redis-server')}`,
  },
  postgres: {
    startWithoutElections: startPostgresSystem,
    version: () => `PostgreSQL ${databaseVersion('postgres')}`,
  },
};

function databaseVersion(name: string): string {
  return versionOf(findDatabaseProgram(name) ?? name, '--version');
}

export function arePeersInstalled(): boolean {
  const libraries = ['go.etcd.io/etcd/clientv3', 'github.com/samuel/go-zookeeper'];
  return (
    ['redis-server', 'postgres'].every((name) => findDatabaseProgram(name) !== undefined) &&
    ['etcd', 'java', 'go'].every((name) => spawnSync(name, ['--version']).error === undefined) &&
    [ZOOKEEPER_JAR, ...libraries.map((name) => `/usr/share/gocode/src/${name}`)].every(existsSync)
  );
}
