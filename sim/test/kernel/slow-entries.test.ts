// Applying takes no time in a storm, so these tests stall the nodes themselves.

import { describeMessage, Raft } from '@raftd/raft';
import { expect, test } from 'vitest';
import { collect, followersOf, leaderOf, ledWorld } from './worlds.js';

const STALL_MS = 220;

function start() {
  const cores = new Map();
  const createCore = (options, loaded, nowMs) =>
    cores.set(options.id, new Raft(options, loaded, nowMs)).get(options.id);
  const world = ledWorld({ leaseReads: true }, { createCore });
  const leader = leaderOf(world);
  const stall = (nodes, reportedMs = STALL_MS) => {
    for (const node of nodes) node.freeze();
    world.advance(STALL_MS);
    for (const node of nodes) {
      const core = cores.get(node.id);
      core.applyTook(reportedMs, core.state.nowMs + STALL_MS);
      node.thaw({ timersFirst: true });
    }
  };
  return { world, leader, others: followersOf(world), stall };
}

test.each([
  [STALL_MS, true],
  [0, false],
])('the leader and then the others stall and report %i ms; it stays: %s', (reportedMs, stays) => {
  const { world, leader, others, stall } = start();
  const { term } = leader.view;
  stall([leader], reportedMs);
  stall(others, reportedMs);
  world.advance(3_000);
  expect(leaderOf(world).view.term === term).toBe(stays);
});

test('a slow entry does not extend the lease of a leader that is cut off', () => {
  const { world, leader, stall } = start();
  world.partition((node) => node === leader, 'drop');
  stall([leader]);
  world.advance(200);
  expect([leader.view.role, leader.leaseHeld()]).toEqual(['leader', false]);
  world.advance(2_000);
  expect(leader.view.role).not.toBe('leader');
  expect(leaderOf(world)).not.toBe(leader);
});

test('a slow entry does not delay a transfer of the leadership', () => {
  const { world, leader, others, stall } = start();
  const [next] = others;
  stall([leader]);
  stall(others);
  const sent = collect(world, 'sent');
  world.transfer(leader, next.id);
  world.advance(100);
  expect(leaderOf(world)).toBe(next);
  expect(sent.map(({ message }) => describeMessage(message)).join()).toContain('the leader asked');
});
