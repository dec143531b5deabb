import { ELECTIONS } from '../elections.js';
import { KILL, withClient } from '../failover.js';
import { RESOURCES } from '../resources.js';
import {
  LOCK,
  LOCK_NEW_LEASE,
  type NamedWorkload,
  PUT_CONNECTIONS,
  PUT_MANY,
  PUT_ONE,
} from '../throughput.js';
import { type Figures, format, type Table } from './figures.js';

type Target = readonly [title: string, measured: number, relation: '≤' | '≥', limit: number];

/** The project's performance targets as table rows. Those without a measurement are left out. */
export function targetRows(figures: Figures): string[][] {
  const own = (table: Table, row: string): number => figures.value(table, row, 'raftd');
  const ratio = (table: Table, row: string, peer: string): number =>
    own(table, row) / figures.value(table, row, peer);
  const overBetter = (ours: NamedWorkload, { title } = ours): number =>
    own('rate', ours.title) /
    Math.max(figures.value('rate', title, 'etcd'), figures.value('rate', title, 'ZooKeeper'));
  const outage = Math.max(own('failover', KILL.title), own('failover', withClient(KILL).title));
  const etcdOutage = figures.value('failover', KILL.title, 'etcd');
  const lost = Math.max(own('elections', ELECTIONS.lost), own('elections', ELECTIONS.ended));
  const growth = own('resources', RESOURCES.largeCost) / own('resources', RESOURCES.smallCost);
  const targets: readonly Target[] = [
    ['Put latency, 1 in flight, ÷ etcd', ratio('p50', PUT_ONE.title, 'etcd'), '≤', 0.6],
    ['Put latency, 1 in flight, ÷ ZooKeeper', ratio('p50', PUT_ONE.title, 'ZooKeeper'), '≤', 1],
    ['Put rate, 1,000 in flight, ÷ etcd', ratio('rate', PUT_MANY.title, 'etcd'), '≥', 8],
    ['Put rate, 1,000 in flight, ÷ ZooKeeper', ratio('rate', PUT_MANY.title, 'ZooKeeper'), '≥', 5],
    ['Put rate, 256 connections, ÷ the better peer', overBetter(PUT_CONNECTIONS), '≥', 3],
    ['Outage after kill -9 (the longer row), ÷ etcd', outage / etcdOutage, '≤', 0.15],
    ['Lock handover rate with `onLease`, ÷ the better peer', overBetter(LOCK), '≥', 2],
    ['Lock handover rate by default, ÷ the better peer', overBetter(LOCK_NEW_LEASE, LOCK), '≥', 2],
    ['Elections lost in a failover', lost, '≤', 0],
    [RESOURCES.idleMemory, own('resources', RESOURCES.idleMemory), '≤', 80],
    [RESOURCES.loadedMemory, own('resources', RESOURCES.loadedMemory), '≤', 200],
    [RESOURCES.largeMemory, own('resources', RESOURCES.largeMemory), '≤', 800],
    ['Idle CPU, ÷ etcd', ratio('resources', RESOURCES.idleCpu, 'etcd'), '≤', 1],
    ['CPU per put, 1,000,000 keys ÷ 1,000 keys', growth, '≤', 1.5],
  ];
  return targets
    .filter(([, measured]) => !Number.isNaN(measured))
    .map(([title, measured, relation, limit]) => {
      const isMet = relation === '≤' ? measured <= limit : measured >= limit;
      return [title, format(measured), `${relation} ${limit}`, isMet ? 'yes' : '**no**'];
    });
}
