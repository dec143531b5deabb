import { expect, it } from 'vitest';

import { TUNED_ETCD } from '../src/failover.js';
import { Figures, type Table } from '../src/report/figures.js';
import { headlineRows, otherLossRows, workloadLossRows } from '../src/report/summaries.js';
import { baselineRows, REFERENCE, targetRows } from '../src/report/targets.js';
import { RESOURCES } from '../src/resources.js';
import { LOCK } from '../src/throughput.js';
import { WITH_TLS, WORKER_FAULTS } from '../src/worker-failover/worker-failover.js';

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
    ['p99', 'slower', { raftd: 10, etcd: 5 }],
    ['failover', 'SIGSTOP', { raftd: 500, etcd: 1_000, [TUNED_ETCD]: 400 }],
    ['resources', 'larger', { raftd: 10, etcd: 5, ZooKeeper: 20 }],
    ['resources', 'alone', { raftd: 10 }],
  );
  expect(workloadLossRows(figures)).toEqual([
    ['slower', '3.0 (ZooKeeper)', '', '2.0 (etcd)', '', '', ''],
  ]);
  expect(otherLossRows(figures)).toEqual([
    ['Write outage, SIGSTOP', '1.3 (etcd, raftd timeouts)'],
    ['larger', '2.0 (etcd)'],
  ]);
});

it('judges a target against the better peer, and a baseline within a tenth', () => {
  const figures = figuresOf(
    ['rate', LOCK.title, { raftd: 24, etcd: 10, ZooKeeper: 20, baseline: 26 }],
    ['p50', LOCK.title, { raftd: 12, baseline: 10 }],
  );
  expect(targetRows(figures).map((row) => row.slice(1))).toEqual([['1.2', '≥ 1.3', '**no**']]);
  expect(baselineRows(figures).map((row) => row.at(-1))).toEqual(['yes', '**no**']);
});

it('judges server CPU by the median in lock step, not by the turns', () => {
  const figures = figuresOf(
    ['cpu', LOCK.title, { raftd: 20, baseline: 10 }],
    ['lockstep', LOCK.title, { baseline: 1.07, [REFERENCE]: 1.2 }],
    ['lockstep', LOCK.title, { [REFERENCE]: 0.9 }],
    ['lockstep', LOCK.title, { [REFERENCE]: 0.94 }],
  );
  expect(targetRows(figures).map((row) => row.slice(1))).toEqual([['0.94', '≤ 1.05', 'yes']]);
  expect(baselineRows(figures).map((row) => row.slice(1))).toEqual([['1.07', '≤ 1.05', '**no**']]);
});

it('judges an uncaught error by the TTL, and the restart by the reference', () => {
  const figures = figuresOf(
    ['workers', WORKER_FAULTS.throw, { raftd: 100, [WITH_TLS]: 300 }],
    ['resources', RESOURCES.restart, { raftd: 12, [REFERENCE]: 16 }],
  );
  expect(targetRows(figures).map((row) => row.slice(1))).toEqual([
    ['0.01', '≤ 0.02', 'yes'],
    ['0.03', '≤ 0.02', '**no**'],
    ['0.75', '≤ 0.7', '**no**'],
  ]);
});

it("starts the README's table with the worker, and gives etcd with equal timeouts", () => {
  const figures = figuresOf(
    ['failover', 'kill -9', { raftd: 8, etcd: 9, ZooKeeper: 10, [TUNED_ETCD]: 11 }],
    ['failover', 'SIGSTOP', { raftd: 4, etcd: 5, ZooKeeper: 6, [TUNED_ETCD]: 7 }],
    ['workers', WORKER_FAULTS.throw, { raftd: 1, etcd: 2, ZooKeeper: 3 }],
  );
  expect(headlineRows(figures).map((row) => row.slice(1))).toEqual([
    ['1', '2', '3'],
    ['8', "9 (11 with raftd's timeouts)", '10'],
  ]);
});
