import type { Entry } from '@raftd/raft';
import { expect, test } from 'vitest';
import { ApplyQueue } from '../src/replica/apply-queue.js';

test.each([
  [10, 2_001, [2_000, 1]],
  [40_000, 15, [7, 7, 1]],
  [1_000_000, 2, [1, 1]],
])('entries of %i bytes are applied in bounded steps', (bytes, length, expected) => {
  const queue = new ApplyQueue();
  queue.add(Array.from({ length }, () => ({ payload: new Uint8Array(bytes) }) as unknown as Entry));
  for (const count of expected) {
    queue.beginTurn();
    expect(queue.take()).toHaveLength(count);
    expect(queue.take()).toBeUndefined();
  }
  expect(queue.isEmpty).toBe(true);
});
