import { expect, it } from 'vitest';

import { TUNED_ETCD } from '../src/failover.js';
import { RUN_MANY, RUN_ONE } from '../src/one-node.js';
import { tablesOf } from '../src/report/document.js';
import { Figures, type Table } from '../src/report/figures.js';
import { headlineRows, otherLossRows, workloadLossRows } from '../src/report/summaries.js';
import { baselineRows, targetRows } from '../src/report/targets.js';
import { REDIS } from '../src/systems/databases.js';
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

it("lists a loss without a factor if the peer's CPU time was too short to measure", () => {
  const figures = figuresOf(
    ['rate', 'put', { raftd: 15, ZooKeeper: 15 }],
    ['client', 'put', { raftd: 870, ZooKeeper: 0 }],
  );
  expect(workloadLossRows(figures)).toEqual([['put', '', '', '', '', '', 'unknown (ZooKeeper)']]);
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
    ['lockstep', LOCK.title, { baseline: 1.07 }],
    ['lockstep', LOCK.title, { baseline: 0.9 }],
    ['lockstep', LOCK.title, { baseline: 1.2 }],
  );
  expect(baselineRows(figures).map((row) => row.slice(1))).toEqual([['1.07', '≤ 1.05', '**no**']]);
});

it('judges one node by Redis, and an uncaught error by the TTL', () => {
  const figures = figuresOf(
    ['workers', WORKER_FAULTS.throw, { raftd: 100, [WITH_TLS]: 300 }],
    ['rate', RUN_ONE.title, { raftd: 4, etcd: 1, [REDIS]: 10 }],
    ['rate', RUN_MANY.title, { raftd: 4, etcd: 1, [REDIS]: 10 }],
  );
  expect(targetRows(figures).map((row) => row.slice(1))).toEqual([
    ['0.4', '≥ 0.5', '**no**'],
    ['0.4', '≥ 0.3', 'yes'],
    ['0.01', '≤ 0.02', 'yes'],
    ['0.03', '≤ 0.02', '**no**'],
  ]);
});

it('counts more transactions than the baseline as better', () => {
  const figures = figuresOf(
    ['transfers', 'more', { raftd: 20, baseline: 10 }],
    ['transfers', 'fewer', { raftd: 5, baseline: 10 }],
  );
  expect(baselineRows(figures).map((row) => row.at(-1))).toEqual(['yes', '**no**']);
});

it('marks a cell with one sample, but not one with equal samples', () => {
  const figures = figuresOf(['rate', 'row', { once: 1, twice: 2 }], ['rate', 'row', { twice: 2 }]);
  expect(tablesOf(figures)['rate']).toContain('| row | 1† | 2 |');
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
