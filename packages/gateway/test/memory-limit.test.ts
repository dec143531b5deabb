import { once } from 'node:events';
import { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { MemoryLimit } from '../src/memory-limit.js';

function holder(bytesMax: number) {
  const limit = new MemoryLimit(bytesMax, { warn: () => undefined });
  return (user, bytes) => {
    const memory = limit.open(new Socket());
    memory.connection.user = user;
    memory.add(bytes);
    return memory;
  };
}

test('many small connections of one user do not displace a large one of another', () => {
  const hold = holder(100);
  const calls = [hold('app', 30), ...[15, 20, 10, 12, 14].map((bytes) => hold(undefined, bytes))];
  expect(calls.map(({ isClosed }) => isClosed)).toEqual([false, true, true, false, false, false]);
});

test('finished calls and closed connections are subtracted exactly once', async () => {
  const hold = holder(100);
  const [finished, closed] = [hold('a', 50), hold('a', 50)];
  await once(closed.connection.socket.destroy(), 'close');
  for (const call of [finished, closed]) {
    call.release();
    call.add(-50);
  }
  const full = hold('a', 100);
  expect(full.isClosed).toBe(false);
  full.add(1);
  expect(full.isClosed).toBe(true);
});
