import { expect, test, vi } from 'vitest';

import { tryMachineLock } from '../src/cluster/machine-lock.js';
import { allocatePorts } from '../src/cluster/ports.js';

test('allocators that start at the same port and share no memory never return the same one', async () => {
  vi.resetModules();
  const other = await import('../src/cluster/ports.js');
  const ports = await allocatePorts(60);
  ports.push(...(await Promise.all([other.allocatePorts(60), other.allocatePorts(60)])).flat());
  expect(new Set(ports).size).toBe(180);
});

test('a machine lock has one holder until it is released', async () => {
  // The first port of a range is the range's own lock, and is even.
  const port = (await allocatePorts(10)).find((it) => it % 2 === 1);
  {
    using first = await tryMachineLock(port);
    expect(first).toBeDefined();
    expect(await tryMachineLock(port)).toBeUndefined();
  }
  using second = await tryMachineLock(port);
  expect(second).toBeDefined();
});
