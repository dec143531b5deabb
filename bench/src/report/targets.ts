import { RESOURCES } from '../resources.js';
import { BASELINE } from '../systems/raftd.js';
import { HANDOVER, LOCK, LOCK_NEW_NAMES, PUT_MANY, PUT_ONE } from '../throughput.js';
import { type Figures, format, type Table } from './figures.js';

type Target = readonly [title: string, measured: number, relation: '≤' | '≥', limit: number];

/** The project's performance targets as table rows. Those without a measurement are left out. */
export function targetRows(figures: Figures): string[][] {
  const own = (table: Table, row: string): number => figures.value(table, row, 'raftd');
  const ratio = (table: Table, row: string, peer: string): [string, number] => [
    `${row}: ${table === 'resources' ? '' : `${table} `}÷ ${peer}`,
    own(table, row) / figures.value(table, row, peer),
  ];
  const overBetter = (row: string): [string, number] => [
    `${row}: rate ÷ the better of etcd and ZooKeeper`,
    Math.min(ratio('rate', row, 'etcd')[1], ratio('rate', row, 'ZooKeeper')[1]),
  ];
  return rowsOf([
    [...overBetter(LOCK.title), '≥', 1.6],
    [...overBetter(LOCK_NEW_NAMES.title), '≥', 1.6],
    [...ratio('cpu', PUT_ONE.title, BASELINE), '≤', 0.85],
    [...ratio('cpu', HANDOVER.title, BASELINE), '≤', 0.85],
    [...ratio('rate', PUT_MANY.title, BASELINE), '≥', 1.15],
    [...ratio('rate', `${PUT_ONE.title}, 2 ms delay`, 'etcd'), '≥', 0.9],
    [...ratio('resources', RESOURCES.restart, BASELINE), '≤', 0.6],
    [...ratio('resources', RESOURCES.idleCpu, 'etcd'), '≤', 2],
    ...figures
      .names('flat', 'row')
      .map((row): Target => [`${row}: last tenth ÷ first`, own('flat', row), '≤', 1.1]),
  ]);
}

/** Compares each figure with the baseline's. None may be more than a tenth worse. */
export function baselineRows(figures: Figures): string[][] {
  return rowsOf(
    figures.all
      .filter(({ system, table }) => system === BASELINE && table !== 'flat')
      .map(({ table, row }): Target => {
        const ratio = figures.value(table, row, 'raftd') / figures.value(table, row, BASELINE);
        const title = `${row}: ${table}`;
        return table === 'rate' ? [title, ratio, '≥', 0.9] : [title, ratio, '≤', 1.1];
      }),
  );
}

function rowsOf(targets: readonly Target[]): string[][] {
  return targets
    .filter(([, measured]) => !Number.isNaN(measured))
    .map(([title, measured, relation, limit]) => {
      const isMet = relation === '≤' ? measured <= limit : measured >= limit;
      return [title, format(measured), `${relation} ${format(limit)}`, isMet ? 'yes' : '**no**'];
    });
}
