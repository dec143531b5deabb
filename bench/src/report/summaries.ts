import { KILL, KILL_CLIENT, STOP, STOP_CLIENT } from '../failover.js';
import { RESOURCES } from '../resources.js';
import { HANDOVER, LOCK, PUT_CONNECTIONS, PUT_MANY, PUT_ONE, RENEW } from '../throughput.js';
import { type Figures, format, type Table } from './figures.js';

export const COMPARED: readonly string[] = ['etcd', 'ZooKeeper'];

/** A smaller difference is within the noise of one run. */
const LOSS_MIN = 1.1;

/** The README's table. It shows raftd's failover as a connected client sees it. */
export function headlineRows(figures: Figures): string[][] {
  const row = (title: string, table: Table, own: string, theirs = own): string[] => [
    title,
    format(figures.value(table, own, 'raftd')),
    ...COMPARED.map((peer) => format(figures.value(table, theirs, peer))),
  ];
  return [
    row(
      'Write outage after `kill -9` of the leader, ms',
      'failover',
      KILL_CLIENT.title,
      KILL.title,
    ),
    row('Write outage after the leader freezes, ms', 'failover', STOP_CLIENT.title, STOP.title),
    row('Uncontended locks per second, 64 workers', 'rate', LOCK.title),
    row('Handovers of one lock per second', 'rate', HANDOVER.title),
    row('Puts per second, 1,000 in flight on one connection', 'rate', PUT_MANY.title),
    row('Puts per second, 256 connections', 'rate', PUT_CONNECTIONS.title),
    row('Median latency of one put, ms', 'p50', PUT_ONE.title),
    row('Idle memory per node, MB', 'resources', RESOURCES.idleMemory),
  ];
}

/** The measurements in which etcd or ZooKeeper is better, with the better one's advantage. */
export function lossRows(figures: Figures): string[][] {
  const all = (table: Table, suffix: string): [Table, string, string][] =>
    figures.names(table, 'row').map((row) => [table, row, row + suffix]);
  const compared: [table: Table, row: string, title: string][] = [
    ...all('rate', ': rate'),
    ['cpu', RENEW.title, `${RENEW.title}: server CPU`],
    ...all('failover', ': write outage'),
    ...all('resources', ''),
  ];
  return compared.flatMap(([table, row, title]) => {
    const own = figures.value(table, row, 'raftd');
    const [best] = COMPARED.map((peer) => {
      const theirs = figures.value(table, row, peer);
      return { peer, factor: table === 'rate' ? theirs / own : own / theirs };
    })
      .filter(({ factor }) => factor >= LOSS_MIN)
      .sort((one, other) => other.factor - one.factor);
    return best === undefined ? [] : [[title, best.peer, best.factor.toFixed(1)]];
  });
}
