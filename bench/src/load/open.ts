import { connectPostgres, connectRedis } from './database-drivers.js';
import type { Driver } from './driver.js';
import { connectEtcd } from './etcd-driver.js';
import { connectFloor } from './floor-driver.js';
import type { Target } from './job.js';
import { connectRaftd } from './raftd-driver.js';
import { connectZooKeeper } from './zookeeper-driver.js';

/** Connects to the leader, which is the best case for every system. */
export async function open(target: Target): Promise<Driver> {
  const leader = target.addresses.slice(0, 1);
  switch (target.protocol) {
    case 'raftd':
      return connectRaftd(leader, target);
    case 'etcd':
      return connectEtcd(leader);
    case 'zookeeper':
      return connectZooKeeper(leader);
    case 'floor':
      return connectFloor(leader);
    case 'redis':
      return connectRedis(leader);
    case 'postgres':
      return connectPostgres(leader);
  }
}
