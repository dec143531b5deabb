import { expect, it } from 'vitest';

import { Figures, type Table } from '../src/report/figures.js';
import { lossRows } from '../src/report/summaries.js';
import { baselineRows, targetRows } from '../src/report/targets.js';
import { LOCK } from '../src/throughput.js';

function figuresOf(...rows: [Table, string, Record<string, number>][]) {
  const figures = new Figures();
  for (const [table, row, values] of rows) {
    for (const [system, value] of Object.entries(values)) figures.add(table, row, system, value);
  }
  return figures;
}

it('lists a lower rate or a higher cost as a loss, but not against an unreplicated system', () => {
  const figures = figuresOf(
    ['rate', 'slower', { raftd: 10, etcd: 20, ZooKeeper: 30 }],
    ['rate', 'level', { raftd: 10, etcd: 10.5, 'Redis (unreplicated)': 90 }],
    ['resources', 'larger', { raftd: 10, etcd: 5, ZooKeeper: 20 }],
    ['resources', 'alone', { raftd: 10 }],
  );
  expect(lossRows(figures)).toEqual([
    ['slower: rate', 'ZooKeeper', '3.0'],
    ['larger', 'etcd', '2.0'],
  ]);
});

it('judges a target against the better peer, and a baseline within a tenth', () => {
  const figures = figuresOf(
    ['rate', LOCK.title, { raftd: 30, etcd: 10, ZooKeeper: 20, baseline: 32 }],
    ['cpu', LOCK.title, { raftd: 12, baseline: 10 }],
  );
  expect(targetRows(figures).map((row) => row.slice(1))).toEqual([['1.5', '≥ 1.6', '**no**']]);
  expect(baselineRows(figures).map((row) => row.at(-1))).toEqual(['yes', '**no**']);
});
