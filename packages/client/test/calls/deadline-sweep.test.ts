import { beforeEach, describe, expect, it } from 'vitest';
import { DeadlineSweep, timeoutOfAnswer } from '../../src/calls/deadline-sweep.js';
import { World } from '../harness/world.js';

let world;
let sweep;
let live;

beforeEach(async () => {
  world = new World();
  await world.advance(50_000);
  live = new Set();
  const expire = (call) => {
    call.expiredAfterMs = world.nowMs - call.startedAtMs;
    settle(call);
  };
  sweep = new DeadlineSweep(world.ports(), { live: () => [...live], expire, ref: true });
});

function start(timeoutMs) {
  const call = { timeoutMs, startedAtMs: world.nowMs, deadlineMs: world.nowMs + timeoutMs };
  live.add(call);
  sweep.watch(call);
  return call;
}

function settle(call) {
  live.delete(call);
  sweep.settled();
}

describe('a call', () => {
  it('expires at its own deadline, whatever the order of the calls', async () => {
    const calls = [start(3_100), start(200), start(700)];
    await world.advance(10);
    calls.push(start(50));
    await world.advance(4_000);
    expect(calls.map((call) => call.expiredAfterMs)).toEqual([3_100, 200, 700, 50]);
  });

  it('starts its timeout at the end of its event-loop turn', async () => {
    const call = start(200);
    world.block(600);
    await world.advance(1_000);
    expect(call.expiredAfterMs).toBe(800);
  });

  it.each([
    [900, 3_000],
    [1_000, 3_000],
    [1_001, 3_001],
    [10_000, 12_000],
  ])('with a timeout of 3 s and a block of %d ms expires after %d ms', async (blockMs, afterMs) => {
    const call = start(3_000);
    await world.settle();
    world.block(blockMs);
    await world.advance(4_000);
    expect(call.expiredAfterMs).toBe(afterMs);
  });

  it('leaves no timer once it has settled, even in the turn in which it began', async () => {
    const first = start(200);
    await world.settle();
    settle(first);
    await world.settle();
    expect(world.liveTimers.all).toBe(0);
    settle(start(200));
    await world.settle();
    expect(world.liveTimers.all).toBe(0);
  });
});

it('the running time leaves out most of a block, but not the time between calls', async () => {
  const startMs = sweep.runningMs();
  await world.advance(5_000);
  expect(sweep.runningMs() - startMs).toBe(5_000);
  start(3_000);
  world.block(10_000);
  expect(sweep.runningMs() - startMs).toBe(6_000);
});

describe('a single timeout', () => {
  it('keeps the process alive until it fires, and fires once', async () => {
    const startMs = world.nowMs;
    const firedAfterMs = [];
    timeoutOfAnswer(world.ports(), 1_200, () => firedAfterMs.push(world.nowMs - startMs));
    await world.advance(1_199);
    expect(world.liveTimers.ref).toBe(1);
    await world.advance(3_000);
    expect([firedAfterMs, world.liveTimers.all]).toEqual([[1_200], 0]);
  });

  it.each([1, 2])('leaves no timer if it is cancelled %d times', async (times) => {
    const cancel = timeoutOfAnswer(world.ports(), 1_200, () => expect.unreachable());
    await world.settle();
    for (let count = 0; count < times; count += 1) cancel();
    await world.settle();
    expect(world.liveTimers.all).toBe(0);
  });
});
