import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

import { startEtcd } from './etcd.js';
import type { Start } from './system.js';
import { startZooKeeper, ZOOKEEPER_JAR } from './zookeeper.js';

export interface Peer {
  readonly start: Start;
  readonly version: () => string;
}

export const INSTALL_PEERS: string =
  'apt-get install etcd-server zookeeper golang-go golang-etcd-server-dev ' +
  'golang-github-samuel-go-zookeeper-dev';

function versionOf(command: string, ...args: string[]): string {
  return /\d+(\.\d+)+/.exec(execFileSync(command, args, { encoding: 'utf8' }))?.[0] ?? 'unknown';
}

export const PEERS: Readonly<Record<string, Peer>> = {
  etcd: { start: startEtcd, version: () => `etcd ${versionOf('etcd', '--version')}` },
  zookeeper: {
    start: startZooKeeper,
    version: () => {
      const own = versionOf('java', '-cp', ZOOKEEPER_JAR, 'org.apache.zookeeper.Version');
      return `ZooKeeper ${own} on Java ${versionOf('java', '--version')}`;
    },
  },
};

export function arePeersInstalled(): boolean {
  const libraries = ['go.etcd.io/etcd/clientv3', 'github.com/samuel/go-zookeeper'];
  return (
    ['etcd', 'java', 'go'].every((name) => spawnSync(name, ['--version']).error === undefined) &&
    [ZOOKEEPER_JAR, ...libraries.map((name) => `/usr/share/gocode/src/${name}`)].every(existsSync)
  );
}
