import type { Entry } from '@raftd/raft';
import { expect, test } from 'vitest';
import { ApplyQueue } from '../src/replica/apply-queue.js';

test.each([
  [10, 1, 2_001, [2_000, 1]],
  [40_000, 1, 15, [7, 7, 1]],
  [1_000_000, 1, 2, [1, 1]],
  [10, 10_000, 3, [1, 1, 1]],
  [10, 2_000, 4, [3, 1]],
])('entries of %i bytes and %i events are applied in steps', (bytes, events, length, expected) => {
  const queue = new ApplyQueue({ monotonicMs: () => 0 });
  queue.add(Array.from({ length }, () => ({ payload: new Uint8Array(bytes) }) as unknown as Entry));
  const counts = [];
  while (!queue.isEmpty) {
    queue.beginTurn();
    let count = 0;
    for (; queue.take() !== undefined; count += 1) queue.countEvents(events);
    counts.push(count);
  }
  expect(counts).toEqual(expected);
});

test('small entries that take long are applied in steps', () => {
  let nowMs = 0;
  const queue = new ApplyQueue({ monotonicMs: () => nowMs });
  queue.add(Array.from({ length: 9 }, () => ({ payload: new Uint8Array(1) }) as unknown as Entry));
  queue.beginTurn();
  while (queue.take() !== undefined) {
    nowMs += 10;
    queue.countEvents(0);
  }
  expect(nowMs).toBe(20);
});
